# Stands in for apicurio/apicurio-registry-kafkasql: the same program, with its schemas in a file instead of a Kafka topic.
ARG BASE
FROM ${BASE}
COPY registry /deployments
RUN useradd --uid 1000 --create-home registry && mkdir /data && chown registry /data
ENV QUARKUS_DATASOURCE_JDBC_URL=jdbc:h2:file:/data/registry
USER registry
VOLUME ["/data"]
EXPOSE 8080
CMD ["/bin/sh", "-c", "exec java -Xmx256m -XX:TieredStopAtLevel=1 -jar /deployments/*-runner.jar"]

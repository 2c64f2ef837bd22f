# Stands in for apache/kafka, with the same entry point, user id and configuration (KAFKA_*, /mnt/shared/config).
ARG BASE
FROM ${BASE}
COPY libs /opt/kafka/libs
COPY run /etc/kafka/docker/run
RUN useradd --uid 1000 --create-home appuser \
    && mkdir -p /opt/kafka/config /opt/kafka/logs /mnt/shared/config /etc/kafka/secrets /var/lib/kafka/data \
    && touch /etc/kafka/docker/server.properties \
    && chown -R appuser /opt/kafka/config /opt/kafka/logs /mnt/shared/config /etc/kafka /var/lib/kafka
USER appuser
EXPOSE 9092
VOLUME ["/etc/kafka/secrets", "/var/lib/kafka/data", "/mnt/shared/config"]
CMD ["/etc/kafka/docker/run"]

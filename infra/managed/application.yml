# Replaces the kit when using a managed Kafka service (docs/hosting.md). Each party has its own user.
asyndgan:
  link:
    brokers: kafka.example.org:9092
    registry: https://registry.example.org
    kafka:
      security.protocol: SASL_SSL
      # For SCRAM: SCRAM-SHA-512 and org.apache.kafka.common.security.scram.ScramLoginModule.
      sasl.mechanism: PLAIN
      sasl.jaas.config: >-
        org.apache.kafka.common.security.plain.PlainLoginModule required
        username="${KAFKA_USER}" password="${KAFKA_PASSWORD}";
    registry-client:
      basic.auth.credentials.source: USER_INFO
      basic.auth.user.info: "${REGISTRY_USER}:${REGISTRY_PASSWORD}"

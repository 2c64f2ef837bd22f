# Three Strimzi brokers for a federation; see docs/hosting.md. Replace the host names and the centre's network.
# Do not add a userOperator: it would delete the users and ACLs that provision creates.
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: brokers, labels: {strimzi.io/cluster: asyndgan}}
spec:
  replicas: 3
  roles: [controller, broker]
  storage: {type: jbod, volumes: [{id: 0, type: persistent-claim, size: 200Gi, kraftMetadata: shared}]}
---
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: asyndgan}
spec:
  kafka:
    authorization: {type: simple, superUsers: [operator]}
    # Strimzi ignores ssl.*, sasl.* and super.users here.
    config:
      auto.create.topics.enable: false
      connections.max.reauth.ms: 600000
      socket.send.buffer.bytes: -1
      socket.receive.buffer.bytes: -1
      add.partitions.to.txn.retry.backoff.ms: 1
      default.replication.factor: 3
      min.insync.replicas: 2
    listeners:
      # Workers need a certificate and a password. Only the type "custom" can require both.
      - name: sites
        port: 9093
        type: loadbalancer
        tls: true
        authentication:
          type: custom
          sasl: true
          listenerConfig:
            sasl.enabled.mechanisms: SCRAM-SHA-512
            scram-sha-512.sasl.jaas.config: org.apache.kafka.common.security.scram.ScramLoginModule required;
            ssl.client.auth: required
            ssl.truststore.type: PEM
            ssl.truststore.location: /mnt/authority/certificate.pem
        configuration:
          brokerCertChainAndKey: {secretName: broker, certificate: certificate.pem, key: key.pem}
          advertisedHostTemplate: kafka-{nodeId}.example.org
      # For provision. Only the operator's certificate has permissions here.
      - name: admin
        port: 9094
        type: loadbalancer
        tls: true
        authentication:
          type: custom
          sasl: false
          listenerConfig:
            ssl.client.auth: required
            ssl.principal.mapping.rules: RULE:^CN=operator$/operator/,RULE:^.+$/nobody/
            ssl.truststore.type: PEM
            ssl.truststore.location: /mnt/authority/certificate.pem
        configuration:
          brokerCertChainAndKey: {secretName: broker, certificate: certificate.pem, key: key.pem}
          advertisedHostTemplate: admin-{nodeId}.example.org
          loadBalancerSourceRanges: [10.0.0.0/24]
    template:
      pod: {volumes: [{name: authority, secret: {secretName: authority}}]}
      kafkaContainer: {volumeMounts: [{name: authority, mountPath: /mnt/authority}]}

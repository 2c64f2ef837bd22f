# The whole pipeline on one machine, on the images that come along:
#   docker compose -f infra/docker-compose.yml up          (or docker-compose, version 1.29)
# It ends with a scored segmentation model in the volume "segmenter". Everything else survives down and up in volumes too.
# JAVA_OPTS gives options to the Java of every worker, SEGMENTATION_STEPS and STEPS shorten the run, LOG_FORMAT=text is
# for people. A run's settings never change: with other steps, give another RUN_NAME.
# The sites approve each run within their policy automatically. With APPROVAL=manual each waits, as a hospital does, for
#   docker compose -f infra/docker-compose.yml exec site-tissue /app/asyndgan runs show demo     (it prints the command to approve)
#
# Nothing leaves the network of this file but the ports published on 127.0.0.1 below, and inside it nothing is encrypted:
# the setting DANGEROUSLY_ALLOW_PLAIN_TEXT says so. For more than one machine, with encryption, certificates and access
# rights, see docs/deploy.md.
#
# -f infra/docker-compose.apicurio.yml after it takes Apicurio Registry in place of Confluent's.

x-security: &security
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-worker: &worker
  image: ${WORKER_IMAGE:-asyndgan/worker:local}
  <<: *security
  # Workers wait for the broker by themselves. One that a newer worker has replaced must not return for ever.
  restart: "on-failure:3"
  # Time to save a snapshot.
  stop_grace_period: 1m
  # "down" stops the workers before these.
  depends_on:
    kafka:
      condition: service_healthy
    registry:
      condition: service_healthy
  mem_limit: 3g
  pids_limit: 300
  # Kafka's and a few of the engine's native libraries are unpacked here, 30 MB; all 440 MB where the image lacks the
  # engine's for this processor.
  tmpfs: ["/tmp:exec,mode=1777,size=800m"]
  healthcheck: &worker-health
    test: ["CMD", "/app/healthy"]
    interval: 10s
    timeout: 8s
    retries: 6
    start_period: 60s

x-run: &run
  ASYNDGAN_RUN: ${RUN_NAME:-demo}
  ASYNDGAN_STATE: /state
  ASYNDGAN_LINK_BROKERS: kafka:9092
  ASYNDGAN_LINK_REGISTRY: "http://registry:8081"
  ASYNDGAN_LINK_DANGEROUSLY_ALLOW_PLAIN_TEXT: "true"
  ASYNDGAN_HTTP_HOST: 0.0.0.0
  ASYNDGAN_HTTP_PORT: "8080"
  # Prometheus asks for these names; a browser is answered under localhost and IP addresses.
  ASYNDGAN_HTTP_ALLOWED_HOSTS: generator,site-cytology,site-fluorescence-a,site-fluorescence-b,site-tissue,segmenter
  # Three times as long as Prometheus takes to come by: the score is told at the very end.
  ASYNDGAN_HTTP_LINGER: 15s
  ASYNDGAN_THREADS: "1"
  ASYNDGAN_LOG_FORMAT: ${LOG_FORMAT:-json}
  JDK_JAVA_OPTIONS: "${JAVA_OPTS:-}"
  OMP_NUM_THREADS: "1"

x-site: &site-settings
  <<: *run
  ASYNDGAN_SITE_DATA: /data
  # These images are public; the dashboard shows losses on them.
  ASYNDGAN_SITE_SEND_REAL_SCORES: "true"
  ASYNDGAN_SITE_POLICY_APPROVAL: ${APPROVAL:-automatic}

services:
  kafka:
    image: ${KAFKA_IMAGE:-apache/kafka:4.3.1}
    <<: *security
    restart: on-failure
    mem_limit: 2g
    tmpfs: ["/tmp:exec,mode=1777", "/opt/kafka/config:uid=1000", "/opt/kafka/logs:uid=1000"]
    environment: &kafka-settings
      KAFKA_HEAP_OPTS: "-Xmx1g"
      KAFKA_NODE_ID: "1"
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: "PLAINTEXT://0.0.0.0:9092,CONTROLLER://127.0.0.1:9099"
      KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT"
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: "1@127.0.0.1:9099"
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: "1"
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: "0"
      KAFKA_ADD_PARTITIONS_TO_TXN_RETRY_BACKOFF_MS: "1"
      KAFKA_SOCKET_SEND_BUFFER_BYTES: "-1"
      KAFKA_SOCKET_RECEIVE_BUFFER_BYTES: "-1"
    volumes: ["kafka:/var/lib/kafka/data"]
    healthcheck:
      test: ["CMD", "bash", "-c", "</dev/tcp/127.0.0.1/9092"]
      interval: 3s
      timeout: 3s
      retries: 30

  registry:
    image: ${REGISTRY_IMAGE:-confluentinc/cp-schema-registry:7.9.0}
    # This image writes its settings beside its program at every start, so it cannot be read-only.
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: on-failure
    mem_limit: 768m
    environment:
      SCHEMA_REGISTRY_HOST_NAME: registry
      SCHEMA_REGISTRY_LISTENERS: "http://0.0.0.0:8081"
      SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: "PLAINTEXT://kafka:9092"
      SCHEMA_REGISTRY_SCHEMA_COMPATIBILITY_LEVEL: full_transitive
    depends_on:
      kafka:
        condition: service_healthy
    healthcheck:
      test: ["CMD", "bash", "-c", "</dev/tcp/127.0.0.1/8081"]
      interval: 3s
      timeout: 3s
      retries: 40

  # Makes the run's topics and publishes its settings, which all other workers read.
  generator:
    <<: *worker
    build:
      context: ..
      dockerfile: infra/image/Dockerfile
      target: worker
    command:
      - generator
      - --sites=cytology,fluorescence-a,fluorescence-b,tissue
      - --steps=${STEPS:-800}
      - --segmentation-steps=${SEGMENTATION_STEPS:-1000}
      - --image-channels=3
      - --discriminator-kind=segmenting_patch
      # On one machine no site is slower than another. Leave it out where sites are in other places.
      - --mode=sync
      # Cells have no up and down; bodies have, and need no such line.
      - --image-symmetry=dihedral
    environment: *run
    volumes: ["generator:/state"]

  site-cytology:
    <<: *worker
    command: [site]
    environment:
      <<: *site-settings
      ASYNDGAN_SITE_NAME: cytology
    volumes: ["site-cytology:/state", "../samples/nuclei/cytology:/data:ro"]

  site-fluorescence-a:
    <<: *worker
    command: [site]
    environment:
      <<: *site-settings
      ASYNDGAN_SITE_NAME: fluorescence-a
    volumes: ["site-fluorescence-a:/state", "../samples/nuclei/fluorescence-a:/data:ro"]

  site-fluorescence-b:
    <<: *worker
    command: [site]
    environment:
      <<: *site-settings
      ASYNDGAN_SITE_NAME: fluorescence-b
    volumes: ["site-fluorescence-b:/state", "../samples/nuclei/fluorescence-b:/data:ro"]

  site-tissue:
    <<: *worker
    command: [site]
    environment:
      <<: *site-settings
      ASYNDGAN_SITE_NAME: tissue
    volumes: ["site-tissue:/state", "../samples/nuclei/tissue:/data:ro"]

  segmenter:
    <<: *worker
    command: [segment, --test=/data]
    environment: *run
    volumes: ["segmenter:/state", "../samples/nuclei:/data:ro"]

  # The page of the run while it trains, at http://127.0.0.1:8088; it only reads.
  live:
    <<: *worker
    mem_limit: 1g
    command: [live]
    environment:
      <<: *run
      JDK_JAVA_OPTIONS: "-Xmx512m"
    ports: ["127.0.0.1:${LIVE_PORT:-8088}:8080"]

  prometheus:
    image: ${PROMETHEUS_IMAGE:-prom/prometheus:v3.5.0}
    <<: *security
    restart: on-failure
    mem_limit: 512m
    command:
      - --config.file=/etc/prometheus/prometheus.yml
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=30d
    volumes: ["./prometheus:/etc/prometheus:ro", "prometheus:/prometheus"]
    ports: ["127.0.0.1:${PROMETHEUS_PORT:-9090}:9090"]

  grafana:
    image: ${GRAFANA_IMAGE:-grafana/grafana:12.1.1}
    <<: *security
    restart: on-failure
    mem_limit: 512m
    tmpfs: ["/tmp:mode=1777"]
    environment:
      # No password stands here: whoever reaches the port on 127.0.0.1 may look, and nobody may change anything.
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_ANONYMOUS_ORG_ROLE: Viewer
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: "true"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /var/lib/dashboards/run.json
    volumes:
      - "./grafana/provisioning:/etc/grafana/provisioning:ro"
      - "./grafana/dashboards:/var/lib/dashboards:ro"
      - "grafana:/var/lib/grafana"
    ports: ["127.0.0.1:${GRAFANA_PORT:-3000}:3000"]
    depends_on: [prometheus]

volumes:
  kafka:
  generator:
  site-cytology:
  site-fluorescence-a:
  site-fluorescence-b:
  site-tissue:
  segmenter:
  prometheus:
  grafana:

package org.asyndgan.federation;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import org.asyndgan.base.Sha256;

/**
 * Writes the Compose file that runs a federation's servers on one machine: a broker, the schema registry and its proxy.
 *
 * <p>The containers run as the folder's owner, because only that user can read the keys. The file holds no secret.
 */
final class ComposeFile {

    static final String NAME = "compose.yml";

    private static final String DATA = "servers";
    private static final int CLUSTER_ID_BYTES = 16;
    private static final String TEMPLATE = """
            # The servers of federation {name}; see docs/deploy.md. In this folder:
            #   docker compose up --detach
            # provision rewrites this file, so put your own changes into compose.override.yml.

            x-server: &server
              user: "{uid}:{gid}"
              read_only: true
              cap_drop: [ALL]
              security_opt: ["no-new-privileges:true"]
              restart: unless-stopped
              tmpfs: ["/tmp:exec,mode=1777"]

            x-program: &program
              <<: *server
              image: ${WORKER_IMAGE:-asyndgan/worker:local}
              # You build this image yourself. It reads your keys, so it must not come from a public registry.
              pull_policy: never
              mem_limit: 768m

            services:
              # The listeners are in broker/server.properties.
              broker:
                <<: *server
                image: ${KAFKA_IMAGE:-apache/kafka:4.4.0}
                network_mode: host
                stop_grace_period: 1m
                tmpfs: ["/tmp:exec,mode=1777", "/opt/kafka/config:uid={uid}", "/opt/kafka/logs:uid={uid},size=16m"]
                environment:
                  CLUSTER_ID: "{cluster}"
                  # Logs only to the console. Kafka never deletes its log files, which would fill the memory.
                  KAFKA_LOG4J_OPTS: -Dlog4j2.level=INFO
                  KAFKA_GC_LOG_OPTS: -Xlog:gc=off
                  KAFKA_LOG_DIRS: /var/lib/kafka/data
                  KAFKA_SSL_KEYSTORE_LOCATION: /mnt/shared/config/identity.p12
                  KAFKA_SSL_TRUSTSTORE_LOCATION: /mnt/shared/config/trust.p12
                volumes: ["./broker:/mnt/shared/config:ro", "./servers/broker:/var/lib/kafka/data"]
                healthcheck: &health
                  test: ["CMD", "bash", "-c", "</dev/tcp/127.0.0.1/{broker-port}"]
                  interval: 5s
                  start_period: 5m

              # The registry has no access control, so it publishes no port.
              registry:
                <<: *server
                image: ${REGISTRY_IMAGE:-apicurio/apicurio-registry-mem:2.6.13.Final}
                # In this image, only the owner and group 0 may run the start script.
                group_add: ["0"]
                mem_limit: 768m
                environment:
                  # Keeps the schemas in a file instead of in memory.
                  QUARKUS_DATASOURCE_JDBC_URL: "jdbc:h2:file:/data/registry"
                  # With the default of 5 seconds, the registry fails to start on a busy machine.
                  QUARKUS_DATASOURCE_JDBC_ACQUISITION_TIMEOUT: 60s
                  REGISTRY_CCOMPAT_USE_CANONICAL_HASH: "true"
                volumes: ["./servers/registry:/data"]
                healthcheck:
                  <<: *health
                  test: ["CMD", "bash", "-c", "</dev/tcp/127.0.0.1/8080"]

              proxy:
                <<: *program
                command: [registry-proxy, --kit=/kit, "--registry=http://registry:8080/apis/ccompat/v7", "--listen=0.0.0.0:8443"]
                volumes: ["./registry-proxy:/kit:ro"]
                ports: ["{proxy-port}:8443"]
                healthcheck:
                  <<: *health
                  test: ["CMD", "bash", "-c", "</dev/tcp/127.0.0.1/8443"]

              # Creates the users, their ACLs and the schemas, and exits.
              provision:
                <<: *program
                command: [provision, --out=/federation]
                network_mode: host
                restart: "no"
                volumes: [".:/federation"]
                depends_on:
                  broker: {condition: service_healthy}
                  registry: {condition: service_healthy}
                  proxy: {condition: service_healthy}
            """;

    private ComposeFile() {}

    /** Writes the file, and creates the servers' data folders, which Docker would create with root as their owner. */
    static void write(Path folder, FederationAddresses addresses, Authority authority) {
        String text = TEMPLATE.replace("{name}", addresses.name())
                .replace("{uid}", Secrets.owner(folder.resolve(FederationFile.FILE), "uid"))
                .replace("{gid}", Secrets.owner(folder.resolve(FederationFile.FILE), "gid"))
                .replace("{cluster}", clusterId(authority))
                .replace("{broker-port}", Integer.toString(addresses.brokerPort()))
                .replace("{proxy-port}", Integer.toString(addresses.proxyPort()));
        Secrets.write(folder.resolve(NAME), text.getBytes(StandardCharsets.UTF_8));
        Path data = folder.resolve(DATA);
        // A link to another disk leads nowhere inside the provision container.
        if (Files.exists(data) || Files.notExists(data, LinkOption.NOFOLLOW_LINKS)) {
            Secrets.createFolder(data.resolve("broker"));
            Secrets.createFolder(data.resolve("registry"));
        }
    }

    /** Derives the id from the CA's certificate, which never changes: a broker refuses the data of another cluster. */
    private static String clusterId(Authority authority) {
        byte[] id = Arrays.copyOf(Sha256.newDigest().digest(authority.certificatePem()), CLUSTER_ID_BYTES);
        // An id that starts with a hyphen would be read as a flag.
        id[0] = (byte) (id[0] & 0x7f);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(id);
    }
}

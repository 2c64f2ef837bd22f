package org.asyndgan.cli.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.BindMode;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.startupcheck.OneShotStartupCheckStrategy;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.MountableFile;

/**
 * Trains in containers against Kafka and the schema registry, and checks the Prometheus configuration.
 * {@link ComposeStackIT} covers the rest of the pipeline.
 */
@Tag("long")
@Tag("container")
@Testcontainers(disabledWithoutDocker = true)
class ContainersIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final String BROKERS = "kafka:19092";
    private static final String DATA =
            Images.ROOT.resolve("samples/nuclei/fluorescence-b").toString();

    @Container
    private static final KafkaContainer KAFKA = new KafkaContainer(Images.KAFKA)
            .withNetwork(Network.SHARED)
            .withListener(BROKERS)
            .withEnv("KAFKA_HEAP_OPTS", "-Xmx512m")
            .withEnv("KAFKA_TRANSACTION_STATE_LOG_NUM_PARTITIONS", "1")
            .withStartupTimeout(TIMEOUT);

    @Container
    static final GenericContainer<?> REGISTRY = new GenericContainer<>(Images.REGISTRY)
            .dependsOn(KAFKA)
            .withNetwork(Network.SHARED)
            .withNetworkAliases("registry")
            .withEnv("KAFKA_BOOTSTRAP_SERVERS", BROKERS)
            .withEnv("REGISTRY_CCOMPAT_USE_CANONICAL_HASH", "true")
            .withExposedPorts(8080)
            .waitingFor(Wait.forHttp("/apis/ccompat/v7/subjects").withStartupTimeout(TIMEOUT));

    @Test
    void aGeneratorAndASiteFinishARunAndServeMetrics() throws IOException, InterruptedException {
        Images.buildWorker();
        try (GenericContainer<?> generator = worker(
                        "generator",
                        "--sites=a",
                        "--steps=12",
                        "--segmentation-rounds=0",
                        "--image-size=16",
                        "--draft-unchecked",
                        "--generator-samples=4");
                GenericContainer<?> site =
                        worker("site", "--name=a", "--data=/data", "--approval=DANGEROUSLY_UNCHECKED")) {
            generator
                    .withExposedPorts(8080)
                    .waitingFor(Wait.forHttp("/health").forStatusCode(200).withStartupTimeout(TIMEOUT))
                    .start();
            assertThat(generator.execInContainer("id", "-u").getStdout()).isEqualToIgnoringNewLines("1000");
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(metrics(generator))
                            .contains("asyndgan_process_memory_bytes", "asyndgan_kafka_consumer_lag_records"));

            site.withFileSystemBind(DATA, "/data", BindMode.READ_ONLY).start();

            await().atMost(TIMEOUT).untilAsserted(() -> {
                assertThat(generator.getLogs()).contains("Finished step=12");
                assertThat(site.getLogs()).containsPattern("Finished .*site=a");
            });
        }
    }

    @Test
    void thePrometheusConfigurationIsValid() {
        assertThat(promtool("check", "config", "/settings/prometheus.yml"))
                .contains("valid prometheus config")
                .doesNotContain("FAILED");
    }

    @Test
    void theAlertRulesPassTheirTests() {
        assertThat(promtool("test", "rules", "/settings/rules-test.yml"))
                .contains("SUCCESS")
                .doesNotContain("FAILED");
    }

    private static String promtool(String... arguments) {
        try (GenericContainer<?> promtool = new GenericContainer<>(Images.PROMETHEUS)) {
            promtool.withCopyToContainer(
                            MountableFile.forHostPath(Images.ROOT.resolve("infra/prometheus")), "/settings")
                    .withCreateContainerCmdModifier(create -> create.withEntrypoint("/bin/promtool"))
                    .withCommand(arguments)
                    .withStartupCheckStrategy(new OneShotStartupCheckStrategy().withTimeout(TIMEOUT))
                    .start();
            return promtool.getLogs();
        }
    }

    /** Creates a worker with a read-only root file system, as in the Compose file. */
    private static GenericContainer<?> worker(String... command) {
        return new GenericContainer<>(Images.WORKER)
                .withNetwork(Network.SHARED)
                .withCommand(command)
                .withTmpFs(Map.of("/tmp", "exec,mode=1777"))
                .withCreateContainerCmdModifier(create ->
                        create.getHostConfig().withReadonlyRootfs(true).withMemory(2L << 30))
                .withEnv(Map.of(
                        "ASYNDGAN_RUN", "try",
                        "ASYNDGAN_STATE", "/state",
                        "ASYNDGAN_LINK_BROKERS", BROKERS,
                        "ASYNDGAN_LINK_REGISTRY", "http://registry:8080/apis/ccompat/v7",
                        "ASYNDGAN_LINK_DANGEROUSLY_ALLOW_PLAIN_TEXT", "true",
                        "ASYNDGAN_HTTP_HOST", "0.0.0.0",
                        "ASYNDGAN_HTTP_PORT", "8080",
                        "ASYNDGAN_THREADS", "1",
                        "JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1",
                        "OMP_NUM_THREADS", "1"));
    }

    private static String metrics(GenericContainer<?> worker) throws IOException {
        URI uri = URI.create("http://" + worker.getHost() + ":" + worker.getMappedPort(8080) + "/prometheus");
        try (InputStream body = uri.toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

package org.asyndgan.cli.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.asyndgan.base.format.Json;
import org.asyndgan.federation.Federation;
import org.asyndgan.federation.FederationAddresses;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;

/** Checks what the Compose files and the image's build owe to the public images, which tests may be unable to pull. */
class ContainerFilesTest {

    private static JsonNode demo;
    private static JsonNode federation;

    @BeforeAll
    static void readTheServices(@TempDir Path folder) throws IOException {
        var addresses = new FederationAddresses("f", "k.org:9093", "127.0.0.1:9094", "https://k.org:8443", List.of());
        // As after an upgrade, there is a file already.
        Files.writeString(folder.resolve("compose.yml"), "services: {}");
        demo = services(Images.ROOT.resolve("infra/docker-compose.yml"));
        federation = services(new Federation(folder, addresses, List.of(new SiteId("mercy")), Duration.ofDays(2))
                .composeFile()
                .orElseThrow());
    }

    @Test
    void theFederationsRegistryIsInTheGroupThatMayStartIt() {
        assertThat(federation.at("/registry/group_add")).map(JsonNode::asString).containsExactly("0");
    }

    @Test
    void noServicePullsTheWorkersImage() {
        for (JsonNode services : List.of(demo, federation)) {
            assertThat(services)
                    .filteredOn(service -> service.path("image").asString().contains("asyndgan/worker"))
                    .map(service -> service.path("pull_policy").asString())
                    .containsOnly("never");
        }
    }

    @Test
    void noBrokerFillsTheMemoryWithLogFiles() {
        for (JsonNode broker : List.of(demo.get("kafka"), federation.get("broker"))) {
            // Kafka's scripts choose their log files only if these variables are empty.
            assertThat(broker.at("/environment/KAFKA_LOG4J_OPTS").asString()).isEqualTo("-Dlog4j2.level=INFO");
            assertThat(broker.at("/environment/KAFKA_GC_LOG_OPTS").asString()).isEqualTo("-Xlog:gc=off");
            assertThat(broker.get("tmpfs"))
                    .map(JsonNode::asString)
                    .anyMatch(mount -> mount.matches("/opt/kafka/logs:.*size=16m"));
        }
    }

    @Test
    void theImagesBuildGetsEveryModuleThatMavenReads() throws IOException {
        List<String> rules = Files.readAllLines(Images.ROOT.resolve(".dockerignore"));
        List<String> modules = Pattern.compile("<module>(.+)</module>")
                .matcher(Files.readString(Images.ROOT.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .toList();

        assertThat(rules).filteredOn(rule -> !rule.matches("[#!].*")).containsExactly("*");
        assertThat(modules).isNotEmpty().allSatisfy(module -> {
            assertThat(rules).contains("!" + module + "/pom.xml");
            assertThat(rules.contains("!" + module + "/src/main")).isEqualTo(!module.startsWith("tools/"));
        });
    }

    private static JsonNode services(Path file) throws IOException {
        JsonNode tree = Json.MAPPER.valueToTree(new Yaml().load(Files.readString(file)));
        return tree.get("services");
    }
}

package org.asyndgan.cli.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.asyndgan.base.format.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Runs the Compose stack: up, down during training, up until the U-Net is trained, down, and up once more.
 *
 * <p>The images are those of {@link Images}. Grafana is included if {@code GRAFANA_IMAGE} is set.
 */
@Tag("long")
@Tag("container")
@Tag("deployment")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class ComposeStackIT {

    private static final Path INFRA = Images.ROOT.resolve("infra");
    private static final String SKIPPED = "SKIPPED: the Compose tests, because ";
    private static final Duration LONG = Duration.ofMinutes(40);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int STEPS = 60;
    private static final String[] ALL = {
        "kafka",
        "registry",
        "generator",
        "site-cytology",
        "site-fluorescence-a",
        "site-fluorescence-b",
        "site-tissue",
        "segmenter",
        "prometheus"
    };
    private static final Pattern NAME = Pattern.compile("\\basyndgan_[a-z_0-9]+");

    /** Counters that exist only after an error. */
    private static final Set<String> ERROR_METRICS = Set.of(
            "asyndgan_generator_drops_total",
            "asyndgan_generator_refused_total",
            "asyndgan_generator_snapshot_failures_total",
            "asyndgan_generator_stalled",
            "asyndgan_site_refused_total",
            "asyndgan_site_snapshot_failures_total");

    private static List<String> compose;

    @TempDir
    Path folder;

    private final String project =
            "stack" + Long.toHexString(ProcessHandle.current().pid());
    private final int prometheusPort = freePort();

    @BeforeAll
    static void requireDockerCompose() {
        Optional<String> reason = reasonToSkip();
        reason.ifPresent(why -> System.out.println(SKIPPED + why));
        org.junit.jupiter.api.Assumptions.assumeTrue(reason.isEmpty(), () -> SKIPPED + reason.orElse(""));
    }

    private static Optional<String> reasonToSkip() {
        if (!succeeds(List.of("docker", "info"))) {
            return Optional.of("no Docker engine can be reached");
        }
        Optional<List<String>> found = List.of(List.of("docker", "compose"), List.of("docker-compose")).stream()
                .filter(words -> succeeds(with(words, "version")))
                .findFirst();
        found.ifPresent(words -> compose = words);
        return found.isPresent() ? Optional.empty() : Optional.of("there is no docker compose");
    }

    @AfterEach
    void removeTheStack() {
        if (compose != null) {
            stack("down", "--volumes", "--remove-orphans");
        }
    }

    @Test
    void everyCombinationOfTheFilesIsValid() {
        for (List<String> files : List.of(
                List.of("docker-compose.yml"),
                List.of("docker-compose.yml", "docker-compose.apicurio.yml"),
                List.of("docker-compose.yml", "docker-compose.gpu.yml"),
                List.of("docker-compose.yml", "docker-compose.apicurio.yml", "docker-compose.gpu.yml"))) {
            String config = compose(files, "config");

            assertThat(config).contains("dihedral");
            if (files.contains("docker-compose.gpu.yml")) {
                assertThat(config)
                        .contains("driver: nvidia", "/native:exec", "asyndgan/worker:cuda")
                        .contains("-Dasyndgan.engine.backend=torch", "-Dasyndgan.engine.device=cuda", "-Ptorch-gpu")
                        .doesNotContain("asyndgan/worker:local");
            }
        }
    }

    @Test
    void trainingSurvivesDownAndUp() throws IOException, InterruptedException {
        Images.buildWorker();
        up(ALL);
        await("third step", () -> sample("asyndgan_generator_step") >= 3);
        stack("down");

        up(ALL);
        await("the U-Net", () -> state("segmenter").equals("exited 0"));
        awaitEnd(
                "segmenter", "generator", "site-cytology", "site-fluorescence-a", "site-fluorescence-b", "site-tissue");
        assertThat(startedAt()).as("step at which the generator resumed").isBetween(3, STEPS - 1);
        assertThat(log("generator")).contains("Finished step=" + STEPS);
        byte[] uNet = uNet();
        assertThat(uNet).isNotEmpty();
        assertThatPrometheusKnowsWhatTheDashboardsShow();
        stack("down");

        up("generator", "segmenter");
        awaitEnd("generator", "segmenter");
        assertThat(log("generator")).contains("Finished step=" + STEPS).doesNotContain("Stepped", "Published");
        assertThat(uNet()).isEqualTo(uNet);
    }

    private void awaitEnd(String... workers) {
        // Once the run is over, the workers exit in any order.
        for (String worker : workers) {
            await("end of " + worker, () -> state(worker).equals("exited 0"));
        }
    }

    private void assertThatPrometheusKnowsWhatTheDashboardsShow() throws IOException {
        JsonNode answer = prometheus("series?match[]=" + encoded("{job=\"asyndgan\"}"));
        Set<String> scraped = new TreeSet<>();
        answer.get("data").forEach(series -> scraped.add(series.get("__name__").asString()));

        JsonNode dashboard = Json.MAPPER.readTree(
                INFRA.resolve("grafana/dashboards/run.json").toFile());
        List<String> queries = StreamSupport.stream(dashboard.findValues("expr").spliterator(), false)
                .map(JsonNode::asString)
                .toList();
        assertThat(queries).isNotEmpty();
        for (String query : queries) {
            assertThat(prometheus("query?query=" + encoded(query)).get("status").asString())
                    .as(query)
                    .isEqualTo("success");
        }
        Set<String> shown = new TreeSet<>();
        queries.forEach(query -> addNames(query, shown));
        addNames(Files.readString(INFRA.resolve("prometheus/rules.yml")), shown);
        shown.removeAll(ERROR_METRICS);
        // This stack has no certificates.
        shown.remove("asyndgan_certificate_left_days");
        assertThat(scraped).containsAll(shown);
    }

    /** The latest value of a metric; -1 if there is none yet. */
    private double sample(String metric) {
        try {
            JsonNode result =
                    prometheus("query?query=" + encoded(metric)).get("data").get("result");
            return result.isEmpty() ? -1 : result.get(0).get("value").get(1).asDouble();
        } catch (IOException e) {
            return -1;
        }
    }

    private static void addNames(String text, Set<String> names) {
        Matcher name = NAME.matcher(text);
        while (name.find()) {
            names.add(name.group());
        }
    }

    private JsonNode prometheus(String question) throws IOException {
        URI at = URI.create("http://127.0.0.1:" + prometheusPort + "/api/v1/" + question);
        try {
            return Json.MAPPER.readTree(HttpClient.newHttpClient()
                    .send(HttpRequest.newBuilder(at).build(), HttpResponse.BodyHandlers.ofString())
                    .body());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static String encoded(String query) {
        return URLEncoder.encode(query, StandardCharsets.UTF_8);
    }

    /** Starts the services and their dependencies. */
    private void up(String... services) {
        List<String> words = new ArrayList<>(List.of("up", "--detach", "--no-build"));
        words.addAll(List.of(services));
        if (Arrays.equals(services, ALL) && System.getenv("GRAFANA_IMAGE") != null) {
            words.add("grafana");
        }
        stack(words.toArray(String[]::new));
    }

    /** Returns the step at which the generator's current container started. */
    private int startedAt() {
        Matcher started = Pattern.compile("Started step=(\\d+)").matcher(log("generator"));
        assertThat(started.find()).isTrue();
        return Integer.parseInt(started.group(1));
    }

    private String log(String service) {
        return run(List.of("docker", "logs", id(service)));
    }

    /** Returns status and exit code, such as {@code exited 0}; empty if the container does not exist yet. */
    private String state(String service) {
        String id = id(service);
        return id.isEmpty()
                ? ""
                : run(List.of("docker", "inspect", "--format", "{{.State.Status}} {{.State.ExitCode}}", id))
                        .strip();
    }

    private byte[] uNet() throws IOException {
        Path copy = folder.resolve("network.safetensors");
        run(List.of("docker", "cp", id("segmenter") + ":/state/demo/segmenter/network.safetensors", copy.toString()));
        return Files.readAllBytes(copy);
    }

    private String id(String service) {
        return run(List.of(
                        "docker",
                        "ps",
                        "--all",
                        "--quiet",
                        "--filter",
                        "label=com.docker.compose.project=" + project,
                        "--filter",
                        "label=com.docker.compose.service=" + service))
                .strip();
    }

    private void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + LONG.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("Within " + LONG.toMinutes() + " minutes there was no " + what + ":\n"
                        + stack("ps") + stack("logs", "--no-color", "--tail", "15"));
            }
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        }
    }

    private String stack(String... words) {
        return compose(List.of("docker-compose.yml", "docker-compose.apicurio.yml"), words);
    }

    private String compose(List<String> files, String... words) {
        List<String> command = with(compose, "--project-name", project);
        files.forEach(
                file -> command.addAll(List.of("--file", INFRA.resolve(file).toString())));
        command.addAll(List.of(words));
        return run(command);
    }

    private static List<String> with(List<String> words, String... more) {
        List<String> all = new ArrayList<>(words);
        all.addAll(List.of(more));
        return all;
    }

    private static boolean succeeds(List<String> command) {
        try {
            return new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private String run(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("STEPS", Integer.toString(STEPS));
        builder.environment().put("SITE_STEPS", "10");
        builder.environment().put("SAMPLES", "20");
        builder.environment().put("LOG_FORMAT", "text");
        builder.environment().put("UNCHECKED", "true");
        builder.environment().put("SEGMENTATION_STEPS", "10");
        builder.environment().put("ROUNDS", "1");
        // Ten Java processes start three times on a few cores, and none of them runs for long.
        builder.environment().put("JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        builder.environment().put("PROMETHEUS_PORT", Integer.toString(prometheusPort));
        try {
            Process process = builder.start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor())
                    .as("%s%n%s", String.join(" ", command), output)
                    .isZero();
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static int freePort() {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

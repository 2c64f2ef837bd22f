package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.asyndgan.base.format.Json;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Checks that the metrics in the documentation, dashboards and alerts exist. */
class MetricsPageTest {

    private static final Pattern METER = Pattern.compile(
            "\\.(?:counter|gauge|age|summary|stepHistogram|timer|builder)\\(\\s*\"(asyndgan\\.[a-z.]+)\"");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (asyndgan_[a-z_]+) \\|");
    private static final Pattern NAME = Pattern.compile("\\basyndgan_[a-z_]+");
    private static final Pattern SUFFIX = Pattern.compile("_(count|sum|max|bucket)$");
    private static final Pattern UNIT = Pattern.compile("_(total|seconds|steps|records|bytes|days)$");

    private final Path root = Path.of("..").toAbsolutePath().normalize();

    @Test
    void thePageHasEveryMeterAndNoOther() {
        Set<String> meters = new TreeSet<>();
        try (Stream<Path> files = Files.walk(root, 14)) {
            files.filter(file -> root.relativize(file).toString().matches("(libs/|tools/)?[a-z-]+/src/main/.*\\.java"))
                    .flatMap(file -> METER.matcher(read(file)).results())
                    .forEach(meter -> meters.add(meter.group(1)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }

        assertThat(meters).contains("asyndgan.generator.step", "asyndgan.site.answers", "asyndgan.kafka.consumer.lag");
        assertThat(onPage())
                .map(name -> UNIT.matcher(name).replaceFirst("").replace('_', '.'))
                .containsExactlyInAnyOrderElementsOf(meters);
    }

    @Test
    void everyNameInAnAlertIsOnThePage() {
        assertThat(onPage()).containsAll(namesIn(read(root.resolve("infra/prometheus/rules.yml"))));
    }

    @Test
    void everyAlertSaysWhatToDo() {
        String rules = read(root.resolve("infra/prometheus/rules.yml"));
        String deploy = read(root.resolve("docs/deploy.md"));
        Matcher action =
                Pattern.compile("action: \"docs/deploy\\.md, ([^\"]+)\"").matcher(rules);

        while (action.find()) {
            assertThat(deploy).containsPattern("(?m)^#+ " + Pattern.quote(action.group(1)) + "$");
        }
        assertThat(rules.split("- alert:", -1)).hasSameSizeAs(rules.split("action:", -1));
    }

    @Test
    void everyNameOnADashboardIsOnThePage() throws IOException {
        try (Stream<Path> files = Files.list(root.resolve("infra/grafana/dashboards"))) {
            for (Path file : files.toList()) {
                JsonNode dashboard = Json.MAPPER.readTree(file.toFile());
                Set<String> names = new TreeSet<>();
                dashboard.findValuesAsString("expr").forEach(query -> names.addAll(namesIn(query)));

                assertThat(names).isNotEmpty();
                assertThat(onPage()).containsAll(names);
                assertThat(dashboard.findValuesAsString("uid")).containsOnly("prometheus", "asyndgan-run");
            }
        }
    }

    /** A worker refuses requests for other names. */
    @Test
    void theComposeFileAllowsEveryNameThatItsPrometheusAsksFor() {
        Matcher allowed = Pattern.compile("ASYNDGAN_HTTP_ALLOWED_HOSTS: (\\S+)")
                .matcher(read(root.resolve("infra/docker-compose.yml")));
        assertThat(allowed.find()).isTrue();

        List<String> asked = Pattern.compile("targets: \\[\"([^:\"]+):")
                .matcher(read(root.resolve("infra/prometheus/prometheus.yml")))
                .results()
                .map(target -> target.group(1))
                .toList();

        assertThat(asked).hasSizeGreaterThan(2).isSubsetOf(allowed.group(1).split(",", -1));
    }

    private Set<String> onPage() {
        Set<String> names = new TreeSet<>();
        Matcher row = ROW.matcher(read(root.resolve("docs/monitoring.md")));
        while (row.find()) {
            names.add(row.group(1));
        }
        return names;
    }

    private static Set<String> namesIn(String text) {
        Set<String> names = new TreeSet<>();
        Matcher name = NAME.matcher(text);
        while (name.find()) {
            names.add(SUFFIX.matcher(name.group()).replaceFirst(""));
        }
        return names;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

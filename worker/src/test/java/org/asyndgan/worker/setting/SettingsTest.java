package org.asyndgan.worker.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.asyndgan.core.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsTest {

    @Test
    void flagsWinOverAFileAndThatOverTheKit(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("own.properties"), "asyndgan.link.brokers=file\nasyndgan.link.registry=file");
        var arguments = new WorkerArguments(
                Map.of("asyndgan.link.brokers", "flag"),
                Map.of(
                        "asyndgan.link.brokers",
                        "kit",
                        "asyndgan.link.registry",
                        "kit",
                        "asyndgan.link.federation",
                        "kit"),
                run -> run);

        System.setProperty("micronaut.config.files", file.toString());
        try (Settings settings = Settings.open("site", arguments)) {
            assertThat(settings.bind(LinkProperties.class))
                    .extracting(LinkProperties::brokers, LinkProperties::registry, LinkProperties::federation)
                    .containsExactly("flag", "file", "kit");
        } finally {
            System.clearProperty("micronaut.config.files");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"micronaut.router.static-resources.x.paths", "endpoints.env.enabled", "logger.config"})
    void aKitCannotConfigureTheFramework(String name) {
        var arguments = new WorkerArguments(Map.of(), Map.of(name, "file:/data"), run -> run);

        assertThatThrownBy(() -> Settings.open("site", arguments))
                .hasMessage("A flag or the kit sets " + name
                        + ", but only names that begin with \"asyndgan.\" are allowed; remove it. (ADG-503)");
    }

    @Test
    void refusesAnUnknownName() {
        assertThatThrownBy(() -> Settings.bind(Map.of("asyndgan.home", "x"), WorkerProperties.class))
                .hasMessage(
                        "There is no setting asyndgan.home. Those under its prefix are exit-with-parent, run, state, threads. (ADG-504)");
    }

    @Test
    void keepsStateByRunAndWorker() {
        WorkerProperties worker = Settings.bind(Map.of("asyndgan.site.name", "a"), WorkerProperties.class);

        assertThat(worker.stateOf(RunSettings.DEFAULT.with("name", "nuclei"), "site-a"))
                .isEqualTo(Path.of("state/nuclei/site-a").toAbsolutePath());
    }
}

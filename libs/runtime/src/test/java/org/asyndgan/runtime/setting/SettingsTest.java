package org.asyndgan.runtime.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micronaut.context.env.PropertySource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsTest {

    @Test
    void checksAFileThatMicronautLoadsItself(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("own.properties"), "link.brokers=file");

        System.setProperty("micronaut.config.files", file.toString());
        try {
            assertThatThrownBy(() -> Settings.bind(arguments(Map.of()), LinkProperties.class))
                    .hasMessageContainingAll("ADG-504", "asyndgan.link.brokers");
        } finally {
            System.clearProperty("micronaut.config.files");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ASYNDGAN_LINK_BROKER, x, ADG-504, ASYNDGAN_LINK_BROKERS",
        "ASYNGAN_LINK_BROKERS, x, ADG-504, ASYNDGAN_LINK_BROKERS",
        "ASYNDGANLINK_BROKERS, x, ADG-504, ASYNDGAN_LINK_BROKERS",
        "asyndgan_link_brokers, x, ADG-504, ASYNDGAN_LINK_BROKERS",
        "HTTP_ALLOWED_HOSTS, x, ADG-504, ASYNDGAN_HTTP_ALLOWED_HOSTS",
        "ASYNDGAN_LINK_KAFAK_SECURITY_PROTOCOL, x, ADG-504, ASYNDGAN_LINK_KAFKA_*",
        "ASYNDGAN_LOG_FROMAT, x, ADG-504, ASYNDGAN_LOG_FORMAT",
        "ASYNDGAN_THREADS, '', ADG-503, ASYNDGAN_THREADS"
    })
    void refusesAVariable(String name, String value, String code, String named) {
        assertThatThrownBy(() -> KnownSettings.require(environment(name, value)))
                .hasMessageContainingAll(code, name, named);
    }

    @ParameterizedTest
    @CsvSource({
        "ASYNDGAN_LOG, DEBUG",
        "ASYNDGAN_LOG_FORMAT, json",
        "ASYNDGAN_EXIT_WITH_PARENT, true",
        "ASYNDGAN_LINK_REGISTRY_CLIENT_BASIC_AUTH_USER_INFO, u:p",
        "ASYNDGAN_LINK_KAFKA_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM, ''",
        "HTTP_PORT, ''"
    })
    void acceptsAVariable(String name, String value) {
        assertThatCode(() -> KnownSettings.require(environment(name, value))).doesNotThrowAnyException();
    }

    private static PropertySource environment(String name, String value) {
        return PropertySource.of(
                "env",
                Map.of(name, value),
                PropertySource.PropertyConvention.ENVIRONMENT_VARIABLE,
                PropertySource.Origin.of("test"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"asyndgan.thread", "asyndagn.threads"})
    void refusesASystemProperty(String name) {
        System.setProperty(name, "1");
        try {
            assertThatThrownBy(() -> Settings.requireKnown(Map.of()))
                    .hasMessageContainingAll("ADG-504", name, "asyndgan.threads");
        } finally {
            System.clearProperty(name);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"micronaut.router.static-resources.x.paths", "endpoints.env.enabled", "logger.config"})
    void aKitCannotConfigureTheFramework(String name) {
        var arguments = new WorkerArguments(Map.of(), Map.of(name, "file:/data"), run -> run);

        assertThatThrownBy(() -> Settings.bind(arguments, WorkerProperties.class))
                .hasMessageContainingAll("ADG-504", name);
    }

    @ParameterizedTest
    @CsvSource({"asyndgan.http.port, 65536, 65535", "asyndgan.http.port, -1, 0", "asyndgan.http.linger, -1s, negative"})
    void namesASettingThatIsOutOfRange(String name, String value, String bound) {
        assertThatThrownBy(() -> Settings.bind(arguments(Map.of(name, value)), HttpProperties.class))
                .isInstanceOf(SettingsException.class)
                .hasMessageContainingAll("ADG-503", name, bound);
    }

    @Test
    void anUnresolvedPlaceholderStopsOnlyTheWorkersThatUseIt() {
        Map<String, Object> flags = Map.of("asyndgan.link.brokers", "${NO_SUCH_VARIABLE}");

        assertThat(Settings.bind(arguments(flags), HttpProperties.class).port()).isZero();
        assertThatThrownBy(() -> Settings.bind(arguments(flags), LinkProperties.class))
                .hasMessageContaining("NO_SUCH_VARIABLE");
    }

    @Test
    void readsNoFileThatItCannotCheck(@TempDir Path folder) throws IOException {
        Path imported = Files.writeString(folder.resolve("imported.yml"), "asyndgan.http.port: 1234");
        Path file = Files.writeString(folder.resolve("named.yml"), "micronaut.config.import: " + imported.toUri());
        System.setProperty("micronaut.config.files", file.toString());
        try {
            assertThat(Settings.bind(arguments(Map.of()), HttpProperties.class).port())
                    .isZero();
        } finally {
            System.clearProperty("micronaut.config.files");
        }
    }

    @Test
    void keepsStateByRunAndWorker() {
        WorkerProperties worker = Settings.bind(arguments(Map.of()), WorkerProperties.class);

        assertThat(worker.stateOf(RunSettings.DEFAULT.with("name", "nuclei"), "site-a"))
                .isEqualTo(Path.of("state/nuclei/site-a").toAbsolutePath());
    }

    private static WorkerArguments arguments(Map<String, Object> flags) {
        return new WorkerArguments(flags, Map.of(), UnaryOperator.identity());
    }
}

package org.asyndgan.runtime.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsTest {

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
        assertThatThrownBy(() -> KnownSettings.ofVariables(Map.of(name, value)))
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
        assertThatCode(() -> KnownSettings.ofVariables(Map.of(name, value))).doesNotThrowAnyException();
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
    void aFlagOverridesASystemPropertyAVariableAndAFileInThatOrder() {
        String brokers = "asyndgan.link.brokers";
        String registry = "asyndgan.link.registry";
        String protocol = "asyndgan.link.kafka.security.protocol";
        var arguments = new WorkerArguments(
                Map.of(brokers, "flag"),
                Map.of(brokers, "file", registry, "file", protocol, "file", "asyndgan.link.federation", "file"),
                run -> run);
        Map<String, String> environment = Map.of(
                "ASYNDGAN_LINK_BROKERS", "variable",
                "ASYNDGAN_LINK_REGISTRY", "variable",
                "ASYNDGAN_LINK_KAFKA_SECURITY_PROTOCOL", "variable");

        var given = new GivenSettings(arguments, environment, Map.of(brokers, "property", registry, "property"));

        assertThat(given.bind(LinkProperties.class))
                .isEqualTo(new LinkProperties(
                        "file", "flag", "property", Map.of("security.protocol", "variable"), Map.of(), false));
    }

    @Test
    void fillsInVariablesOnce() {
        Map<String, Object> flags = Map.of("asyndgan.link.registry-client.user.info", "${USER}:${PASSWORD}${END:!}");

        var given = new GivenSettings(arguments(flags), Map.of("USER", "me", "PASSWORD", "$1\\${USER}"), Map.of());

        assertThat(given.bind(LinkProperties.class).registryClient()).isEqualTo(Map.of("user.info", "me:$1\\${USER}!"));
    }

    @ParameterizedTest
    @CsvSource({"250ms, PT0.25S", "45s, PT45S", "2m, PT2M", "1h, PT1H", "1d, P1D"})
    void readsADurationAndAList(String text, Duration expected) {
        Map<String, Object> flags = Map.of("asyndgan.http.linger", text, "asyndgan.http.allowed-hosts", "a,b");

        assertThat(Settings.bind(arguments(flags), HttpProperties.class))
                .isEqualTo(new HttpProperties("127.0.0.1", 0, List.of("a", "b"), expected));
    }

    @ParameterizedTest
    @CsvSource({
        "asyndgan.threads, 1.5, an integer",
        "asyndgan.threads, null, an integer",
        "asyndgan.threads, 99999999999, an integer",
        "asyndgan.exit-with-parent, 1, true or false",
        "asyndgan.exit-with-parent, yes, true or false",
        "asyndgan.exit-with-parent, null, true or false"
    })
    void refusesAValueOfAnotherTypeAlsoInAGroupThatIsNotBound(String name, String value, String expected) {
        assertThatThrownBy(() -> Settings.bind(arguments(Map.of(name, value)), HttpProperties.class))
                .hasMessageContainingAll("ADG-503", name, value, expected);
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

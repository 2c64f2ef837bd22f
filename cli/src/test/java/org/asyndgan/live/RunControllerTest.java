package org.asyndgan.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.micronaut.context.annotation.Property;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.client.HttpClient;
import io.micronaut.http.client.annotation.Client;
import io.micronaut.http.client.exceptions.HttpClientResponseException;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import jakarta.inject.Inject;
import java.util.List;
import org.asyndgan.live.view.RunView;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@MicronautTest(environments = "live")
@Property(name = "asyndgan.http.allowed-hosts", value = "generator,live.hospital.example")
@Property(name = "micronaut.http.client.read-timeout", value = "5m")
class RunControllerTest {

    private static final List<String> PATHS = List.of("/", "/api/run", "/page/live.js", "/health", "/prometheus");

    @Inject
    @Client("/")
    HttpClient client;

    @Inject
    ShownRun shown;

    @BeforeEach
    void showARun() {
        shown.show(new RunView(RunSettings.DEFAULT, List.of(new SiteId("mercy"))));
    }

    @Test
    void servesNullsAndEmptyListsAsJson() {
        HttpResponse<?> run = send(HttpRequest.GET("/api/run"));

        assertThat(run.header("Content-Type")).isEqualTo("application/json");
        assertThat(run.getBody(String.class).orElseThrow()).contains("\"stepsPerSecond\":null", "\"alerts\":[]");
        assertThat(client.toBlocking().retrieve("/api/series?names=loss")).contains("\"steps\":[]", "\"series\":{}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"evil.example:8088", "127.0.0.1.evil.example", "evil.generator"})
    void preventsDnsRebinding(String host) {
        for (String path : PATHS) {
            assertThat(send(HttpRequest.GET(path).header("Host", host)).code())
                    .as(path)
                    .isEqualTo(403);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:8088", "10.1.2.3", "[::1]:8088", "localhost", "Generator:80"})
    void acceptsAddressesLocalhostAndConfiguredNames(String host) {
        for (String path : PATHS) {
            assertThat(send(HttpRequest.GET(path).header("Host", host)).code())
                    .as(path)
                    .isEqualTo(200);
        }
    }

    private HttpResponse<?> send(HttpRequest<?> request) {
        try {
            return client.toBlocking().exchange(request, String.class);
        } catch (HttpClientResponseException e) {
            return e.getResponse();
        }
    }
}

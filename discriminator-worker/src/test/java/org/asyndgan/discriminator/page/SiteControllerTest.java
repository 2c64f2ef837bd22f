package org.asyndgan.discriminator.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micronaut.context.DefaultApplicationContextBuilder;
import io.micronaut.context.annotation.Property;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MutableHttpRequest;
import io.micronaut.http.client.HttpClient;
import io.micronaut.http.client.annotation.Client;
import io.micronaut.http.client.exceptions.HttpClientResponseException;
import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import io.micronaut.web.router.Router;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.algorithm.denoiser.SmallSite;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.stage.Pause;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.setting.Settings;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.runtime.telemetry.ConnectionHealth;
import org.asyndgan.runtime.telemetry.WorkerHealth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@MicronautTest(environments = "site", contextBuilder = SiteControllerTest.Mercy.class)
@Property(name = "micronaut.http.client.read-timeout", value = "5m")
class SiteControllerTest {

    @Introspected
    public static final class Mercy extends DefaultApplicationContextBuilder {

        public Mercy() {
            Map<String, Object> flags = Map.of(
                    "asyndgan.state", "target/site-controller-" + UUID.randomUUID(),
                    "asyndgan.site.name", "mercy",
                    "asyndgan.site.data", "data",
                    "asyndgan.http.allowed-hosts", "mercy,site.hospital.example");
            singletons(Settings.beansOf("site", new WorkerArguments(flags, Map.of(), run -> run)));
        }
    }

    private static final List<String> PATHS = List.of("/", "/api/site", "/page/site.js", "/health", "/prometheus");

    @Inject
    @Client("/")
    HttpClient client;

    @Inject
    PageSecret secret;

    @Inject
    SiteDecisions decisions;

    @Inject
    Router router;

    @Test
    void everyRouteOfTheApiNeedsTheSecret() {
        List<HttpRequest<?>> requests = router.uriRoutes()
                .filter(route -> route.getUriMatchTemplate().toString().startsWith("/api/"))
                .<HttpRequest<?>>map(route -> HttpRequest.create(
                        route.getHttpMethod(),
                        route.getUriMatchTemplate().toString().replaceAll("\\{\\w+}", "1")))
                .toList();
        long entries = decisions.log().size();

        assertThat(requests).hasSizeGreaterThanOrEqualTo(11);
        for (HttpRequest<?> request : requests) {
            assertThat(exchange(request).code()).as("%s", request).isEqualTo(403);
        }
        for (String path : List.of("/api/site?token=", "/api/site?token=" + "0".repeat(64), "/page/../api/site")) {
            assertThat(exchange(HttpRequest.GET(path)).code()).as(path).isEqualTo(403);
        }
        assertThat(exchange(HttpRequest.GET("/api/site?token=" + secret())).code())
                .isEqualTo(200);
        assertThat(exchange(HttpRequest.POST("/api/participation/pause?token=" + secret(), ""))
                        .code())
                .isEqualTo(403);
        assertThat(decisions.log().size()).isEqualTo(entries);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/page/site.js", "/health", "/health/liveness", "/health/readiness", "/prometheus"})
    void whatIsOpenNeitherNeedsNorRevealsTheSecret(String path) {
        HttpResponse<?> response = exchange(HttpRequest.GET(path));

        assertThat(response.code()).isEqualTo(200);
        assertThat(response.getBody(String.class).orElseThrow()).doesNotContain(secret());
    }

    @Test
    void onlyTheAcknowledgementOfTheAlarmThatWasShownEndsIt() {
        AuditEntry alarm = AuditEntry.of(RunSettings.DEFAULT, Pause.COPY_ALARM);
        decisions.log().append(alarm.about("copied", "abc"));

        assertThat(retrieve("/api/audit", String.class)).contains("of run copied was very close", alarm.at());
        assertThat(post("/api/participation/take-part").code()).isEqualTo(409);
        assertThat(post("/api/alarms/acknowledge?latestAlarm=2020").code()).isEqualTo(409);
        assertThat(decisions.pause()).isPresent();

        assertThat(post("/api/alarms/acknowledge?by=ada&latestAlarm=" + alarm.at())
                        .code())
                .isEqualTo(200);
        assertThat(decisions.pause()).isEmpty();
        assertThat(decisions.log().entries().getLast().by()).isEqualTo("ada (page)");
    }

    @Test
    void linksRelativelySoThatItWorksBelowAProxysPath() {
        for (String file : List.of("/", "/page/site.js", "/page/audit.js", "/page/page.css")) {
            assertThat(client.toBlocking().retrieve(file)).as(file).doesNotContainPattern("[\"'`(]/(page|api)/");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"evil.example:8080", "127.0.0.1.evil.example", "evil.mercy"})
    void preventsDnsRebinding(String host) {
        for (String path : PATHS) {
            assertThat(send(HttpRequest.GET(path).header("Host", host)).code())
                    .as(path)
                    .isEqualTo(403);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:8080", "10.1.2.3", "[::1]:8080", "localhost", "Mercy:80"})
    void acceptsAddressesLocalhostAndConfiguredNames(String host) {
        for (String path : PATHS) {
            assertThat(send(HttpRequest.GET(path).header("Host", host)).code())
                    .as(path)
                    .isEqualTo(200);
        }
    }

    @Test
    void servesItsStatusUncached() {
        HttpResponse<?> status = send(HttpRequest.GET("/api/site"));

        assertThat(status.header("Cache-Control")).isEqualTo("no-store");
        assertThat(status.header("Content-Security-Policy")).contains("default-src 'none'");
        assertThat(status.getBody(String.class).orElseThrow()).contains("\"facts\":null", "\"gallery\":[]");
        assertThat(send(HttpRequest.GET("/api/images/1/0/real.png")).code()).isEqualTo(404);
    }

    @Test
    void showsTheDenoisersReconstructionsUntilTheImagesAreReleased() {
        DenoiserPlan plan = SmallSite.plan(SmallSite.ONE_STEP, SmallSite.patients(10));
        var shown = new SiteView();
        var controller = new SiteController(
                shown, decisions, new WorkerHealth(), new ConnectionHealth(new SimpleMeterRegistry()));
        shown.opened(plan.run(), plan.masks(), 1, false, "");
        shown.denoiser(DenoiserTraining.completed(plan));

        SiteView.Summary summary = controller.site().site();
        assertThat(summary.correlations()).hasSize(4).isSortedAccordingTo(Collections.reverseOrder());
        assertThat(summary.gallery()).isEmpty();
        assertThat(controller.reconstruction(3, "real").orElseThrow())
                .isNotEqualTo(controller.reconstruction(3, "reconstruction").orElseThrow());
        assertThat(controller.reconstruction(4, "real")).isEmpty();

        shown.releaseImages();

        assertThat(controller.reconstruction(3, "real")).isEmpty();
    }

    @Test
    void servesThePictureOfACopyAlarmFromTheStateFolder() throws IOException {
        decisions
                .log()
                .append(AuditEntry.of(AuditEvent.SEEN, AuditEntry.WORKER, "").about("alarmed", "def"));
        String address = "/api/runs/alarmed/copy-alarm.png";
        assertThat(send(HttpRequest.GET(address)).code()).isEqualTo(404);

        PrivateFiles.write(decisions.log().layout().copyAlarmPicture("alarmed"), new byte[] {1, 2});

        assertThat(retrieve("/api/audit", String.class)).contains("\"copyAlarms\":{\"alarmed\":");
        assertThat(retrieve(address, byte[].class)).containsExactly(1, 2);
    }

    @Test
    void pausesOnlyFromItsOwnPage() {
        assertThat(send(HttpRequest.POST("/api/participation/pause", "").header("Origin", "http://localhost:1"))
                        .code())
                .isEqualTo(403);
        assertThat(decisions.pause()).isEmpty();

        assertThat(post("/api/participation/pause?by=ada").code()).isEqualTo(200);
        assertThat(decisions.pause()).map(AuditEntry::by).hasValue("ada (page)");

        assertThat(post("/api/participation/take-part").code()).isEqualTo(200);
        assertThat(decisions.pause()).isEmpty();
    }

    @Test
    void approvesOnlyWithTheHashOfTheReview() {
        Map<String, String> terms = Map.of("data.images", "12");
        decisions
                .log()
                .append(AuditEntry.of(AuditEvent.SEEN, AuditEntry.WORKER, "")
                        .about("nuclei", "abc")
                        .withDetails(terms));
        assertThat(retrieve("/api/site", String.class)).contains("\"isApprovable\":true");

        HttpResponse<?> refused = post("/api/runs/nuclei/approve?sha256=abc");
        assertThat(refused.code()).isEqualTo(409);
        assertThat(refused.getBody(String.class).orElseThrow()).contains("ADG-437");

        String sha256 = decisions.review("nuclei").sha256();
        decisions
                .examples()
                .replace(RunSettings.DEFAULT.with("name", "nuclei"), List.of(LabelMap.generate(2, 2, 2, p -> 1)));
        assertThat(retrieve("/api/runs/nuclei/masks.png?sha256=" + sha256, byte[].class))
                .isEqualTo(decisions.examples().png("nuclei").orElseThrow());
        assertThat(send(HttpRequest.GET("/api/runs/nuclei/masks.png?sha256=abc"))
                        .code())
                .isEqualTo(404);

        assertThat(post("/api/runs/nuclei/approve?sha256=" + sha256).code()).isEqualTo(200);
        assertThat(decisions.log().history().approval("nuclei", "abc", terms)).isPresent();
    }

    private HttpResponse<?> post(String path) {
        return send(HttpRequest.POST(path, ""));
    }

    private <T> T retrieve(String path, Class<T> type) {
        return client.toBlocking().retrieve(HttpRequest.GET(path).header(AccessFilter.TOKEN, secret()), type);
    }

    private HttpResponse<?> send(MutableHttpRequest<?> request) {
        return exchange(request.header(AccessFilter.TOKEN, secret()));
    }

    private String secret() {
        try {
            return Files.readString(secret.file()).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private HttpResponse<?> exchange(HttpRequest<?> request) {
        try {
            return client.toBlocking().exchange(request, String.class);
        } catch (HttpClientResponseException e) {
            return e.getResponse();
        }
    }
}

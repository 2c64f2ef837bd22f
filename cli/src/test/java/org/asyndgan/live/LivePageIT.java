package org.asyndgan.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micronaut.context.ApplicationContext;
import io.micronaut.context.env.PropertySource;
import io.micronaut.runtime.server.EmbeddedServer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.asyndgan.live.view.RunView;
import org.asyndgan.protocol.EventData;
import org.asyndgan.protocol.EventData.Published;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the page in Chromium. The assertions are in src/test/node/page.mjs. */
@Tag("long")
class LivePageIT {

    private static final String HOSTILE = "<img src=x onerror=\"document.title='hacked'\">";

    private final List<ApplicationContext> open = new ArrayList<>();

    @BeforeAll
    static void installOrSkip() throws Exception {
        Browser.installOrSkip();
    }

    @AfterEach
    void close() {
        open.forEach(ApplicationContext::close);
    }

    @Test
    void showsFourSitesOneLeavingAndSurvivesADisconnect() throws Exception {
        List<String> sites = List.of("charite", "lariboisiere", "mercy", "st-mary");
        EmbeddedServer server = serve(Browser.lastingPort());
        FilledRun run = run(server, sites, 1000);
        run.begin(1000);
        for (long step = 1; step <= 400; step++) {
            run.step(step, step > 100 ? "st-mary" : "");
            if (step % 50 == 0) {
                run.previews(step, 4, 1000);
            }
        }
        run.event("generator", 400, "refused at step 400, reason " + HOSTILE + ", site " + HOSTILE, EventData.NONE);
        run.segmentation(300);
        int port = server.getPort();

        Browser.Script script = Browser.script("page.mjs", "run", "http://127.0.0.1:" + port);
        script.await("ready for activity");
        run.event("generator", 401, "published at step 401", new Published(1, 1));
        script.say("done");
        script.await("ready to be cut off");
        close();
        script.say("done");
        script.await("ready to be connected");
        // A closed server frees its port after a short delay.
        await().atMost(Duration.ofMinutes(1)).until(() -> Browser.isFree(port));
        EmbeddedServer again = serve(port);
        FilledRun second = run(again, sites, 1000);
        second.begin(1000);
        for (long step = 1; step <= 450; step++) {
            second.step(step, step > 100 ? "st-mary" : "");
            if (step % 50 == 0) {
                second.previews(step, 4, 1000);
            }
        }
        second.event("generator", 400, "refused at step 400, reason " + HOSTILE + ", site " + HOSTILE, EventData.NONE);
        second.left("st-mary", 450);
        second.segmentation(300);
        script.say("done");
        script.finish();
    }

    @Test
    void isUsableWithTwentyThousandStepsOfThreeHundredSites() throws Exception {
        List<String> sites = IntStream.range(0, 300).mapToObj(i -> "site-" + i).toList();
        EmbeddedServer server = serve(0);
        FilledRun run = run(server, sites, 20_000);
        run.begin(20_000);
        long began = System.nanoTime();
        for (long step = 1; step <= 20_000; step++) {
            run.step(step, "");
        }
        System.out.println("20,000 steps of 300 sites taken in within "
                + Duration.ofNanos(System.nanoTime() - began).toMillis() + " ms");
        for (long step = 400; step <= 20_000; step += 400) {
            run.previews(step, 8, 20_000);
        }

        System.out.print(Browser.script("page.mjs", "large", "http://127.0.0.1:" + server.getPort())
                .finish());
    }

    @Test
    void smoothingAndAddressesAreRight() throws Exception {
        Path page = Path.of("src/main/resources/org/asyndgan/live/page").toAbsolutePath();
        Path shared = Path.of("../libs/runtime/src/main/resources/org/asyndgan/runtime/page")
                .toAbsolutePath()
                .normalize();
        Process tests = Browser.node(
                List.of("node", "--test", "parts.test.mjs"),
                Map.of("PAGE", page.toString(), "SHARED", shared.toString()));
        String output = new String(tests.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(tests.waitFor()).as(output).isZero();
    }

    private EmbeddedServer serve(int port) {
        ApplicationContext context = ApplicationContext.builder()
                .deduceEnvironment(false)
                .environments("live")
                .banner(false)
                .propertySources(PropertySource.of(
                        "test",
                        Map.of(
                                "asyndgan.link.brokers",
                                "127.0.0.1:1",
                                "asyndgan.link.registry",
                                "http://127.0.0.1:1",
                                "asyndgan.http.port",
                                port)))
                .start();
        open.add(context);
        return context.getBean(EmbeddedServer.class).start();
    }

    private static FilledRun run(EmbeddedServer server, List<String> sites, long steps) {
        RunSettings run = RunSettings.DEFAULT.with("name", "nuclei").with("steps", steps);
        RunView view = new RunView(run, sites.stream().map(SiteId::new).toList());
        server.getApplicationContext().getBean(ShownRun.class).show(view);
        return new FilledRun(view, sites, Instant.now());
    }
}

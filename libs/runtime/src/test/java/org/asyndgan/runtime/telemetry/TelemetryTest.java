package org.asyndgan.runtime.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micronaut.health.HealthStatus;
import java.util.ArrayList;
import java.util.List;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.RunEvent.Published;
import org.asyndgan.protocol.RunEvent.Stepped;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class TelemetryTest {

    private static final EventType ANSWERED = EventType.info("answered")
            .logEvery(3)
            .counter("answers", "site")
            .gauge("score", "real", "site", "of=real")
            .age("silence")
            .health("answered", "the batch after step {step}");

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final Meters meters = new Meters(registry);
    private final WorkerHealth health = new WorkerHealth();
    private final List<RunEvent> published = new ArrayList<>();
    private final Telemetry telemetry = new Telemetry(published::add, meters, health);
    private final Logger root = (Logger) LoggerFactory.getLogger("ROOT");
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void listen() {
        log.start();
        root.addAppender(log);
    }

    @AfterEach
    void stopListening() {
        root.detachAppender(log);
    }

    @Test
    void oneEventGivesLogLineMeterHealthAndProgress() {
        telemetry
                .event(ANSWERED)
                .step(7)
                .publishing(new Published(1, 2))
                .with("site", "mercy")
                .with("real", 0.25)
                .emit();

        assertThat(lines()).containsExactly("Answered [step=\"7\", site=\"mercy\", real=\"0.2500\"]");
        assertThat(registry.get("score")
                        .tags("site", "mercy", "of", "real")
                        .gauge()
                        .value())
                .isEqualTo(0.25);
        assertThat(health.waitingFor()).isEqualTo("the batch after step 7");
        assertThat(published).containsExactly(new Published(1, 2));
    }

    @Test
    void aLocalFieldReachesNeitherTheListenerNorAMeter() {
        telemetry.event(ANSWERED).local("real", 0.25).emit();

        assertThat(lines().get(0)).contains("0.25");
        assertThat(published).isEmpty();
        assertThat(registry.find("score").gauges()).isEmpty();
    }

    @Test
    void countsTheEventsThatItDoesNotLog() {
        for (int step = 1; step <= 7; step++) {
            telemetry.event(ANSWERED).publishing(new Stepped(step, 0)).emit();
        }

        assertThat(published).hasSize(7);
        assertThat(lines()).hasSize(3);
        assertThat(registry.get("answers").counter().count()).isEqualTo(7);
    }

    @Test
    void registersNoMeterTwiceAfterAReconnection() {
        telemetry.event(ANSWERED).with("real", 0.25).emit();

        new Telemetry(published::add, meters, health)
                .event(ANSWERED)
                .with("real", 0.75)
                .emit();

        assertThat(registry.get("score").gauge().value()).isEqualTo(0.75);
        assertThat(lines()).allMatch(line -> line.startsWith("Answered"));
    }

    @Test
    void aTextCannotForgeALogLine() {
        telemetry.event(EventType.warn("refused")).with("reason", "x\nFinished").emit();

        assertThat(lines()).containsExactly("Refused [reason=\"x Finished\"]");
        assertThat(published).isEmpty();
    }

    @Test
    void aProbeOutlivesAnyExceptionAndLogsAnOutageOnce() {
        var probe = new ConnectionHealth.Probe("registry");

        for (int i = 0; i < 3; i++) {
            probe.ask(() -> {
                throw new IllegalStateException("odd");
            });
        }
        assertThat(probe.result.getStatus()).isEqualTo(HealthStatus.DOWN);
        probe.ask(() -> {});

        assertThat(probe.result.getStatus()).isEqualTo(HealthStatus.UP);
        assertThat(log.list).extracting(ILoggingEvent::getMessage).containsExactly("Unreachable", "Reconnected");
    }

    private List<String> lines() {
        return log.list.stream()
                .map(line -> line.getMessage() + " " + line.getKeyValuePairs())
                .toList();
    }
}

package org.asyndgan.generator.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandles;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import org.asyndgan.imaging.dataset.Warning;
import org.asyndgan.imaging.dataset.WarningCode;
import org.asyndgan.kafka.Decoded;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.live.view.RunView;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.telemetry.Meters;
import org.asyndgan.runtime.telemetry.Telemetry;
import org.asyndgan.runtime.telemetry.WorkerHealth;
import org.asyndgan.schemas.EventMessage;
import org.junit.jupiter.api.Test;

/** Connects the generator's telemetry to the live view through Avro. Only this module depends on both. */
class JoinWarningTest {

    private final RunSettings run = RunSettings.DEFAULT;
    private final RunView view = new RunView(run, List.of());

    @Test
    void theLiveViewShowsAWarningUntilTheSitesMatch() throws IllegalAccessException {
        MethodHandles.lookup().ensureInitialized(SchemaRegistry.class); // allows Avro to instantiate our messages
        var telemetry =
                new Telemetry("generator", this::deliver, new Meters(new SimpleMeterRegistry()), new WorkerHealth());
        var generator = new GeneratorTelemetry(run, telemetry, preview -> {}, () -> {});
        var warning = new Warning(WarningCode.BROKEN_LINKS, "Site mercy differs from the others.");

        generator.sitesCompared(List.of(warning));
        assertThat(view.summary(Instant.EPOCH).alerts()).containsExactly(warning.toString());

        generator.sitesCompared(List.of());
        assertThat(view.summary(Instant.EPOCH).alerts()).isEmpty();
        assertThat(view.summary(Instant.EPOCH).activities().toString()).contains(warning.text());
    }

    private void deliver(RunEvent event) {
        Topic<RunEvent> topic = new Topics("test", run).events();
        try {
            ByteBuffer bytes = ((EventMessage) topic.encode(event)).toByteBuffer();
            view.event(((Decoded.Valid<RunEvent>) topic.decode(EventMessage.fromByteBuffer(bytes))).value());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

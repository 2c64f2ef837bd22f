package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.discriminator.page.SiteView;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.runtime.telemetry.Meters;
import org.asyndgan.runtime.telemetry.Telemetry;
import org.asyndgan.runtime.telemetry.WorkerHealth;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SiteTelemetryTest {

    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final List<RunEvent> events = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void showsScoresOfRealImagesOnlyIfTheSiteSendsThem(boolean sends) {
        BatchId batch = new BatchId(new SiteId("mercy"), 0);
        FloatTensor image = FloatTensor.of(new float[] {0.5f}, 1, 1, 1, 1);

        telemetry(sends)
                .answered(
                        new SyntheticBatch(batch, GeneratorVersion.INITIAL, List.of(new MaskUse("mask", 0)), image),
                        new SiteCorrection(batch, GeneratorVersion.INITIAL, image, new SiteReport(0.25, 0.5)),
                        new SiteDiscriminator.Scores(0.75, 0.125, 1),
                        Duration.ofMillis(3));

        assertThat(meters.get("asyndgan.site.score").tag("of", "fake").gauge().value())
                .isEqualTo(0.125);
        assertThat(meters.find("asyndgan.site.score").tag("of", "real").meters())
                .hasSize(sends ? 1 : 0);
        assertThat(meters.find("asyndgan.site.discriminator.loss").meters()).hasSize(sends ? 1 : 0);
        assertThat(meters.find("asyndgan.site.compute").meters()).hasSize(sends ? 1 : 0);
        assertThat(events).isEmpty();
    }

    private SiteTelemetry telemetry(boolean sends) {
        return new SiteTelemetry(
                new SiteProperties(
                        "mercy", "data", null, List.of(), false, false, false, sends, false, CopyCheck.Mode.PAUSE),
                new Telemetry(events::add, new Meters(meters), new WorkerHealth()),
                new SiteView(),
                _ -> {},
                RunSettings.DEFAULT,
                alarm -> "");
    }
}

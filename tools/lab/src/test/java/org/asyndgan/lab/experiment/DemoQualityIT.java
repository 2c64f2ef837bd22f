package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.LocalSettings;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.plan.RunPlanner;
import org.asyndgan.runs.plan.Scoring;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TestSet;
import org.asyndgan.unet.TrainingSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Trains the demo's GAN and U-Net with the demo's settings, but without Kafka, copy checks and baselines. */
@Tag("long")
@Tag("quality")
@Timeout(value = 2, unit = TimeUnit.HOURS)
class DemoQualityIT {

    /** The demo prints about 0.85. Another processor rounds differently, which acts like another seed. */
    private static final double MIN_DICE = 0.82;

    @Test
    void aUNetLearnsFromTheSyntheticImages(@TempDir Path runs) {
        Engine.useThreads(1);
        RunFolder folder = RunFolder.create(runs, "demo");
        var planner = new RunPlanner(Preset.QUICK, Map.of());
        var local = new LocalSettings("../../samples/nuclei", List.of(), Scoring.SYNTHETIC_ONLY, Map.of());
        LocalData data = LocalData.of(local, folder, planner.requested().image().reading());
        RunSettings run = planner.plan(data.summary().profile());
        List<SiteFolder> sites = DatasetFolder.open(folder.data()).sites();
        List<SiteDataset> images = sites.stream()
                .map(site ->
                        Preparation.of(site, run.classTable(), run.dataset()).onHeap())
                .toList();

        try (var gan = new InProcessTraining(run, images);
                var uNet = new SegmentationTraining(run, List.of())) {
            uNet.learnFrom(gan.finish());
            while (!uNet.isFinished()) {
                uNet.step();
            }
            double dice =
                    uNet.score(TrainingSet.ASYNDGAN, new TestSet(run, sites)).dice();

            System.out.println("Dice of the demo: " + dice);
            assertThat(dice).isGreaterThan(MIN_DICE);
        }
    }
}

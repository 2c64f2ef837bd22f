package org.asyndgan.runs.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.cli.TinyTraining;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.scan.ScanReading;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.evaluation.Comparison;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.SegmentationData;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalDataTest {

    private static final RunSettings RUN =
            RunSettings.DEFAULT.with(Map.of("image.size", 32, "segmentation.width", 2, "segmentation.depth", 1));

    @TempDir
    private Path folder;

    @Test
    void scoresTheTrainersUNetsExactlyLikeTheBaselines() throws IOException {
        TinyTraining.in(folder);
        var local = new LocalSettings(folder.resolve("data").toString(), List.of(), Scoring.ALL_REAL, Map.of());
        LocalData data = LocalData.of(local, RunFolder.create(folder, "first"), ScanReading.in(Plane.NONE));
        Comparison baselines = data.baselines(RUN, folder.resolve("baselines"));
        List<TrainingSample> samples = SegmentationData.of(
                        RUN, data.sites(), data.siteNames(), site -> data.loadLabelled(site, RUN))
                .training();

        UNetScore synthetic = save(TrainingSet.ASYNDGAN, ModelFiles.NETWORK, 1, baselines, samples);
        assertThat(data.scoresIn(folder)).as("without rounds").containsExactly(synthetic);

        UNetScore ofFinal = save(TrainingSet.FINAL, ModelFiles.FINAL, 2, baselines, samples);
        assertThat(ofFinal.score()).isNotEqualTo(synthetic.score());
        assertThat(data.scoresIn(folder)).containsExactly(synthetic, ofFinal);
    }

    private UNetScore save(TrainingSet set, String name, int seed, Comparison baselines, List<TrainingSample> samples)
            throws IOException {
        try (var uNet = SegmentationTraining.finished(
                RUN, SegmentationTraining.initialWeights(RUN.with("seed", seed)), samples)) {
            uNet.file(set.kind(), Map.of(ModelFiles.SAMPLES, Integer.toString(samples.size())))
                    .writeTo(folder.resolve(name));
            return baselines.evaluate(set, uNet);
        }
    }
}

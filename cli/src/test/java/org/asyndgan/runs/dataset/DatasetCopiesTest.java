package org.asyndgan.runs.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatasetCopiesTest {

    @Test
    void givesNoAllClearIfTheRealImagesAreTooEmptyToBeCompared(@TempDir Path folder) {
        RunSettings run = RunSettings.DEFAULT;
        var speck = new TrainingSample(
                FloatTensor.generate(p -> p == 650 ? 1 : -1, 1, 64, 64), LabelMap.generate(64, 64, 2, p -> 0));
        SiteDataset site = SiteDataset.of("mercy", run.dataset(), List.of(speck));

        try (Screen screen = Screen.open()) {
            DatasetCopies copies =
                    DatasetCopies.find(run, List.of(speck), List.of(), List.of(site), folder.resolve("copies"), screen);

            assertThat(copies.alarms())
                    .singleElement()
                    .asString()
                    .contains("incomplete", "too empty")
                    .doesNotContain("no copy was found");
        }
    }

    @Test
    void givesNoAllClearIfTheRunCropsTheRealImages(@TempDir Path folder) {
        RunSettings run = RunSettings.DEFAULT.with("image.fit", "CROP");
        PngFile.write(
                folder.resolve("site/images/a.png"),
                new Random(1).ints(96 * 96, 0, 256).toArray(),
                1,
                96,
                96);
        PngFile.write(folder.resolve("site/labels/a.png"), new int[96 * 96], 1, 96, 96);
        SiteDataset site = Preparation.of(SiteFolder.open(folder.resolve("site")), run.classTable(), run.dataset())
                .onHeap();

        try (Screen screen = Screen.open()) {
            assertThat(DatasetCopies.find(run, List.of(), List.of(), List.of(site), folder.resolve("copies"), screen)
                            .description())
                    .contains("incomplete", "crops");
        }
    }
}

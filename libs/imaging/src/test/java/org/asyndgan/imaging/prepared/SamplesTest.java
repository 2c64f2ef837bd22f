package org.asyndgan.imaging.prepared;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.imaging.inspect.DataProfile;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.Fit;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.volume.Plane;
import org.junit.jupiter.api.Test;

/** Reads the images that ship with the repository. */
public class SamplesTest {

    public static final Path SAMPLES = Path.of("..", "..", "samples", "nuclei");

    @Test
    void holdFourSitesOfNucleiThatDiffer() {
        DatasetSummary summary = DatasetSummary.of(DatasetFolder.open(SAMPLES));

        assertThat(summary.sites())
                .extracting(DatasetSummary.Site::name)
                .containsExactly("cytology", "fluorescence-a", "fluorescence-b", "tissue");
        assertThat(summary.sites()).extracting(site -> site.cases(Split.TRAIN)).containsExactly(39, 40, 28, 40);
        assertThat(summary.sites()).extracting(site -> site.cases(Split.TEST)).containsExactly(9, 10, 10, 10);
        assertThat(summary.sites())
                .extracting(site -> new DataProfile(Map.of(site.name(), site.profile()))
                        .channels()
                        .size())
                .containsExactly(1, 1, 1, 3);
        assertThat(summary.classes().values()).isEqualTo(List.of(0, 255));
    }

    @Test
    void loadThroughTheSharedManifestFromASitesOwnFolder() {
        SiteFolder folder = SiteFolder.open(SAMPLES.resolve("fluorescence-b"));
        SiteDataset site = Preparation.of(
                        folder,
                        new ClassTable(List.of(0, 255)),
                        DatasetSettings.of(64, Fit.CROP, 128, List.of(Modality.parse("grey")), 0, Plane.NONE))
                .onHeap();

        assertThat(site.trainSize()).isEqualTo(28);
        // The 10 test images of 128 x 128 pixels take 2 x 2 windows each.
        assertThat(site.testSamples()).hasSize(40);
        assertThat(site.sample(0, 1).image().shape()).containsExactly(1, 64, 64);
    }
}

package org.asyndgan.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.unet.SegmentationData;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SegmentationDataTest {

    @Test
    void realBaselinesTrainOnTheCropsThatTheDiscriminatorSees(@TempDir Path root) {
        RunSettings run = RunSettings.DEFAULT.with(Map.of(
                "image.size",
                8,
                "segmentation.depth",
                1,
                "image.fit",
                "crop",
                "image.loadSize",
                32,
                "image.views",
                4,
                "image.channels",
                List.of("grey:none")));
        SiteFolder site = SiteFolder.open(TinySites.in(root, "mercy").get(0));
        SiteDataset images =
                Preparation.of(site, run.classTable(), run.dataset()).onHeap();
        byte[] secret = SimulatedSecret.of(run.seed(), new SiteId("mercy"));
        List<LabelMap> shared = SharedMasks.of(run, images, secret).all().stream()
                .map(SharedMask::labels)
                .toList();

        List<TrainingSample> baseline = SegmentationData.of(run, List.of(site), List.of("mercy"), _ -> images)
                .training();

        assertThat(shared.stream().distinct()).hasSizeGreaterThan(images.trainSize());
        assertThat(baseline).map(TrainingSample::labels).containsExactlyInAnyOrderElementsOf(shared);
    }
}

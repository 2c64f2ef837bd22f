package org.asyndgan.discriminator.algorithm.gradient;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserGuard;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserVerdict;
import org.asyndgan.discriminator.algorithm.denoiser.SmallSite;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.layout.DatasetJson;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SyntheticBatch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A site that has T1 and FLAIR, in a run that also has T2. */
class MissingChannelTest {

    private static final int SIDE = 16;
    private static final int PLANE = SIDE * SIDE;
    private static final RunSettings RUN = TinySite.RUN.with(Map.of(
            "image.size",
            SIDE,
            "image.channels",
            List.of("T1", "T2", "FLAIR"),
            "batchSize",
            2,
            "discriminator.width",
            2,
            "discriminator.layers",
            1));

    @TempDir
    Path folder;

    @BeforeEach
    void writeSite() throws IOException {
        for (int i = 0; i < 4; i++) {
            int top = 2 + i;
            for (int channel = 0; channel < 2; channel++) {
                TinySites.write(
                        folder.resolve("images/" + i + "_000" + channel + ".png"),
                        SIDE,
                        SIDE,
                        (y, x) -> y >= top && y < 13 && x > 2 && x < 13 ? 100 + 5 * x + y : 0);
            }
            TinySites.write(
                    folder.resolve("labels/" + i + ".png"), SIDE, SIDE, (y, x) -> y / 2 == 4 && x / 4 == 2 ? 255 : 0);
        }
        new DatasetJson(Map.of(0, "T1", 1, "FLAIR"), Map.of("background", List.of(0), "lesion", List.of(255)))
                .writeTo(folder, 4, ".png", List.of());
    }

    @ParameterizedTest
    @CsvSource({"PATCH, false", "PATCH, true", "MULTI_SCALE, true", "MULTI_SCALE, false"})
    void ignoresTheChannelAndAnswersWithAZeroGradientThere(String kind, boolean augmentation) {
        RunSettings run = RUN.with(Map.of("discriminator.kind", kind, "discriminator.augmented", augmentation));

        List<FloatTensor> gradients = answers(run, -1);

        assertThat(answers(run, 1)).isEqualTo(gradients);
        assertThat(answers(run, 2)).isNotEqualTo(gradients);
        for (FloatTensor gradient : gradients) {
            for (int map = 0; map < 6; map++) {
                int from = map * PLANE;
                assertThat(IntStream.range(from, from + PLANE).allMatch(i -> gradient.at(i) == 0))
                        .as("channel %d is zero", map % 3)
                        .isEqualTo(map % 3 == 1);
            }
        }
    }

    @Test
    void sharesTheBody() {
        try (LocalSite site = open(RUN.with("image.body", true))) {
            for (String id : site.masks().ids()) {
                var pixels = site.masks().labels(new MaskUse(id, 0)).histogram();
                assertThat(pixels[1]).isPositive();
                assertThat(pixels[2]).isEqualTo(8);
            }
        }
    }

    /** Returns the gradients of three batches, in which one channel (or none, for -1) is replaced by other noise. */
    private List<FloatTensor> answers(RunSettings run, int replaced) {
        List<FloatTensor> gradients = new ArrayList<>();
        try (LocalSite site = open(run)) {
            for (int step = 0; step < 3; step++) {
                SplittableRandom random = new SplittableRandom(step);
                float[] pixels = new float[6 * PLANE];
                for (int i = 0; i < pixels.length; i++) {
                    pixels[i] = (float) random.nextDouble(-1, 1) * (i / PLANE % 3 == replaced ? -0.5f : 1);
                }
                var batch = new SyntheticBatch(
                        new BatchId(TinySite.MERCY, step),
                        new GeneratorVersion(1, step),
                        Collections.nCopies(2, new MaskUse(site.masks().ids().get(0), 0)),
                        FloatTensor.adopt(pixels, 2, 3, SIDE, SIDE));
                gradients.add(((SiteCorrection) site.discriminator().answer(batch)).values());
            }
        }
        return gradients;
    }

    @Test
    void theDenoiserIgnoresTheMissingChannelAndFixesABlackOutside() {
        RunSettings run = RUN.with(Map.of("image.body", true, "draft.unchecked", true, "draft.siteSteps", 3));
        try (LocalSite opened = open(run)) {
            LocalSite site = opened.with(opened.denoiserPlan().with(new DenoiserGuard(2, true)));
            DenoiserTraining training = DenoiserTraining.completed(site.denoiserPlan());
            site.denoiser().load(training);
            assertThat(training.verdict()).isEqualTo(DenoiserVerdict.PASSED);
            SyntheticBatch batch = SmallSite.draft(run, site.masks(), 0);
            LabelMap mask =
                    site.masks().draftSample(batch.masks().get(0).mask()).labels();

            FloatTensor answer = ((SiteCorrection) site.denoiser().answer(batch)).values();
            SyntheticBatch other = batch.withImages(site.masks().blanked(batch.images(), 0.5f));

            assertThat(((SiteCorrection) site.denoiser().answer(other)).values())
                    .isEqualTo(answer);
            for (int i = 0; i < answer.size(); i++) {
                if (i / PLANE % 3 == 1) {
                    assertThat(answer.at(i)).isNaN();
                } else if (mask.at(i % PLANE) == 0) {
                    assertThat(answer.at(i)).isEqualTo(-1);
                } else {
                    assertThat(answer.at(i)).isBetween(-1f, 1f);
                }
            }
        }
    }

    private LocalSite open(RunSettings run) {
        SiteDataset dataset = Preparation.of(SiteFolder.open(folder).named("mercy"), run.classTable(), run.dataset())
                .onHeap();
        assertThat(dataset.missingChannels()).containsExactly("T2");
        return LocalSite.of(run, dataset, new byte[16]);
    }
}

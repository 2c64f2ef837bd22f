package org.asyndgan.generator.algorithm.draft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.fixture.UnpaddedMasks;
import org.asyndgan.generator.algorithm.image.DraftStyle;
import org.asyndgan.generator.algorithm.mask.MaskLibrary;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.SliceContext;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.Guidance;
import org.asyndgan.nn.diffusion.NoisyBatch;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.NoiseLevel;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One answer of a site with two channels. The expected values are computed from whatever the pre-trained weights are. */
class DraftTrainingTest {

    private static final int SIDE = 16;
    private static final SiteId SITE = new SiteId("mercy");
    private static final LabelMap MASK = LabelMap.generate(SIDE, SIDE, 2, p -> p % SIDE / 8);
    private static final RunSettings RUN = RunSettings.DEFAULT.with(
            Map.of("image.size", SIDE, "image.symmetry", "NONE", "image.channels", List.of("T1", "T2")));
    private static final int[] SHAPE = RUN.draftBatchShape();
    private static final int ROWS = SHAPE[0];

    @ParameterizedTest
    @ValueSource(doubles = {-0.2, Double.NaN})
    void learnsTheAnswerGuidedAwayFromWhatThePretrainedNetworkMakesOfTheSitesInput(double secondChannel) {
        var masks = new MaskLibrary(RUN);
        masks.addAll(SITE, List.of(UnpaddedMasks.of(SITE, "m", MASK)));
        var batch = new BatchId(SITE, 0);
        FloatTensor answer = FloatTensor.generate(
                i -> i / MASK.size() % 2 == 0 ? 0.3 * MASK.at(i % MASK.size()) : secondChannel, SHAPE);
        try (DenoisingNetwork network = DraftStyle.network(RUN).orElseThrow();
                DenoisingNetwork pretrained = DraftStyle.network(RUN).orElseThrow()) {
            var training = new DraftTraining(RUN, masks, network, pretrained);
            training.open(batch);

            training.fold(batch, answer, Map.of(SITE, 1.0), 0);

            FloatTensor sent = buffered(training, "images");
            NoisyBatch conditions = conditions(training.styles().own(SITE, Set.of(SITE)));
            FloatTensor atSite = FloatTensor.generate(
                    i -> Float.isNaN(answer.at(i)) ? conditions.means().at(i) : sent.at(i), SHAPE);
            float[] sigmas =
                    FloatTensor.generate(row -> new NoiseLevel(0).sigma(), ROWS).toArray();
            FloatTensor expected =
                    Guidance.DEFAULT.apply(answer, () -> pretrained.denoise(conditions.with(atSite, sigmas)));
            assertThat(buffered(training, "denoised")).isEqualTo(expected).isNotEqualTo(answer);
            assertThat(training.snapshot().tensor("draft.images.mercy"))
                    .as("the chains")
                    .doesNotContain(Float.NaN);
            assertThat(training.loss().orElseThrow()).isFinite();
        }
    }

    private static NoisyBatch conditions(DraftStyle style) {
        return NoisyBatch.ofMeans(
                FloatTensor.stack(Collections.nCopies(ROWS, MASK.oneHot())),
                FloatTensor.stack(Collections.nCopies(ROWS, SliceContext.none(SIDE))),
                new int[ROWS],
                style.bodyMeans());
    }

    /** A snapshot ends with the buffer, from which the draft network learns. */
    private static FloatTensor buffered(DraftTraining training, String tensor) {
        float[] all = training.snapshot().tensor("draft." + tensor + ".mercy");
        return FloatTensor.adopt(
                Arrays.copyOfRange(all, all.length - ROWS * RUN.channels() * MASK.size(), all.length), SHAPE);
    }
}

package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.NoiseLevel;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticBatch;

/** Sites of 16 x 16 pictures. Each patient has a rectangle of its own, and a texture that the mask does not explain. */
public final class SmallSite {

    public static final int SIDE = 16;
    public static final RunSettings RUN = RunSettings.DEFAULT.with(Map.of(
            "steps",
            20,
            "image.size",
            SIDE,
            "discriminator.kind",
            "PATCH",
            "discriminator.width",
            2,
            "draft.unchecked",
            true,
            "draft.steps",
            10,
            "draft.siteSteps",
            5));

    /** For tests that need a denoiser that has passed its check, but nothing that it learns. */
    public static final RunSettings ONE_STEP = RUN.with("draft.siteSteps", 1);

    private SmallSite() {}

    public static TrainingSample patient(int number) {
        var random = new SplittableRandom(number);
        int top = random.nextInt(8);
        int left = random.nextInt(8);
        LabelMap labels = LabelMap.generate(SIDE, SIDE, 2, p -> {
            int y = p / SIDE - top;
            int x = p % SIDE - left;
            return y >= 0 && y < 7 && x >= 0 && x < 7 ? 1 : 0;
        });
        double[] cells = random.doubles(8 * 8, -0.4, 0.4).toArray();
        FloatTensor image = FloatTensor.generate(
                p -> 0.8 * labels.at(p) - 0.4 + cells[p / SIDE / 2 * 8 + p % SIDE / 2], 1, SIDE, SIDE);
        return new TrainingSample(image, labels);
    }

    public static List<TrainingSample> patients(int count) {
        return IntStream.range(0, count).mapToObj(SmallSite::patient).toList();
    }

    public static LocalSite open(RunSettings run, List<TrainingSample> samples) {
        return LocalSite.of(run, SiteDataset.of("mercy", run.dataset(), samples), new byte[16]);
    }

    public static DenoiserPlan plan(RunSettings run, List<TrainingSample> samples) {
        SiteDataset dataset = SiteDataset.of("mercy", run.dataset(), samples);
        return LocalSite.denoiserPlan(run, SharedMasks.of(run, dataset, new byte[16]), new byte[16]);
    }

    /** A draft batch of uniform noise, under the first patient's mask. */
    public static SyntheticBatch draft(RunSettings run, SharedMasks masks, int step) {
        var random = new SplittableRandom(step);
        FloatTensor images = FloatTensor.generate(
                i -> random.nextDouble(-0.3, 0.3), run.geometry().draftBatchShape());
        return new SyntheticBatch(
                new BatchId(masks.site(), step),
                new GeneratorVersion(1, step),
                Collections.nCopies(
                        images.dim(0), new MaskUse(masks.idsOfCases().get(0).get(0), 0)),
                images,
                Collections.nCopies(images.dim(0), new NoiseLevel(step % NoiseLevel.COUNT)));
    }
}

package org.asyndgan.core.site;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.imaging.dataset.TrainingSample;

/** Pairs of mask and image as the tensors that D and its loss take. */
public final class DiscriminatorInput {

    private final FloatTensor masks;
    private final FloatTensor tensor;
    private final int channels;
    private final List<DiscriminatorAugmentation> changes;

    private DiscriminatorInput(RunSettings run, List<TrainingSample> pairs, List<DiscriminatorAugmentation> changes) {
        FloatTensor images = stack(pairs.stream().map(TrainingSample::image));
        this.masks = stack(pairs.stream().map(pair -> pair.labels().oneHot()));
        this.tensor = run.discriminator().kind().segments() ? images : FloatTensor.concatChannels(masks, images);
        this.channels = images.dim(1);
        this.changes = changes;
    }

    /** Real pairs as they are: {@link RealSamples} has augmented them. */
    public static DiscriminatorInput real(RunSettings run, List<TrainingSample> pairs) {
        return new DiscriminatorInput(run, pairs, List.of());
    }

    /** Synthetic pairs, augmented if the run says so. The changes follow from D's step alone, so a replay repeats them. */
    public static DiscriminatorInput synthetic(RunSettings run, List<TrainingSample> pairs, long step) {
        if (!run.discriminator().augmented()) {
            return new DiscriminatorInput(run, pairs, List.of());
        }
        SplittableRandom random = new Seed(step).at("synthetic").random();
        List<DiscriminatorAugmentation> changes = new ArrayList<>();
        List<TrainingSample> changed = new ArrayList<>();
        for (TrainingSample pair : pairs) {
            var change = DiscriminatorAugmentation.sample(random, run.image().size());
            changes.add(change);
            changed.add(change.pair(pair));
        }
        return new DiscriminatorInput(run, changed, changes);
    }

    /** x, one-hot, [B, K, H, W]. */
    public FloatTensor masks() {
        return masks;
    }

    /** Masks and images, [B, K + C, H, W]; for a D that segments the images alone, [B, C, H, W]. */
    public FloatTensor tensor() {
        return tensor;
    }

    /** Carries a gradient of {@link #tensor} back to the images as they were before augmentation, [B, C, H, W]. */
    public FloatTensor toImages(FloatTensor gradient) {
        FloatTensor ofImages = gradient.channels(gradient.dim(1) - channels, gradient.dim(1));
        return changes.isEmpty()
                ? ofImages
                : stack(IntStream.range(0, changes.size())
                        .mapToObj(i -> changes.get(i).carriedBack(row(ofImages, i))));
    }

    /** [C, H, W] out of [B, C, H, W]. */
    public static FloatTensor row(FloatTensor batch, int row) {
        return batch.rows(row, row + 1).reshape(batch.dim(1), batch.dim(2), batch.dim(3));
    }

    private static FloatTensor stack(Stream<FloatTensor> rows) {
        return FloatTensor.concatRows(rows.map(one -> one.reshape(1, one.dim(0), one.dim(1), one.dim(2)))
                .toList());
    }
}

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

/** Masks and images as the input tensors of D and its loss. */
public final class DiscriminatorInput {

    private final FloatTensor masks;
    private final FloatTensor tensor;
    private final int channels;
    private final List<DiscriminatorAugmentation> changes;

    private DiscriminatorInput(RunSettings run, List<TrainingSample> samples, List<DiscriminatorAugmentation> changes) {
        FloatTensor images = stack(samples.stream().map(TrainingSample::image));
        this.masks = stack(samples.stream().map(sample -> sample.labels().oneHot()));
        this.tensor = run.discriminator().kind().segments() ? images : FloatTensor.concatChannels(masks, images);
        this.channels = images.dim(1);
        this.changes = changes;
    }

    /** Wraps real samples unchanged, because {@link RealSamples} has already augmented them. */
    public static DiscriminatorInput real(RunSettings run, List<TrainingSample> samples) {
        return new DiscriminatorInput(run, samples, List.of());
    }

    /** Wraps synthetic samples, augmented if enabled. The transforms depend only on D's step, so replays match. */
    public static DiscriminatorInput synthetic(RunSettings run, List<TrainingSample> samples, long step) {
        if (!run.discriminator().augmented()) {
            return new DiscriminatorInput(run, samples, List.of());
        }
        SplittableRandom random = new Seed(step).at("synthetic").random();
        List<DiscriminatorAugmentation> changes = new ArrayList<>();
        List<TrainingSample> changed = new ArrayList<>();
        for (TrainingSample sample : samples) {
            var change = DiscriminatorAugmentation.sample(random, run.image().size());
            changes.add(change);
            changed.add(change.apply(sample));
        }
        return new DiscriminatorInput(run, changed, changes);
    }

    /** Returns the one-hot masks x, with shape [B, K, H, W]. */
    public FloatTensor masks() {
        return masks;
    }

    /** Returns D's input: masks and images, [B, K + C, H, W], or only images, [B, C, H, W], if D is a segmenter. */
    public FloatTensor tensor() {
        return tensor;
    }

    /** Backpropagates a gradient of {@link #tensor} to the images before augmentation, [B, C, H, W]. */
    public FloatTensor toImages(FloatTensor gradient) {
        FloatTensor ofImages = gradient.channels(gradient.dim(1) - channels, gradient.dim(1));
        return changes.isEmpty()
                ? ofImages
                : stack(IntStream.range(0, changes.size())
                        .mapToObj(i -> changes.get(i).backward(ofImages.row(i))));
    }

    private static FloatTensor stack(Stream<FloatTensor> rows) {
        return FloatTensor.stack(rows.toList());
    }
}

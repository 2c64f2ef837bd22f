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
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.nn.architecture.DiscriminatorArchitecture;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.network.Network;

/** Masks and images as the input tensors of D and its loss. An unknown pixel is blank, has no class, and gets no gradient. */
public final class DiscriminatorInput {

    private final FloatTensor masks;
    private final NamedTensors tensors;
    private final DiscriminatorArchitecture architecture;
    private final List<DiscriminatorAugmentation> changes;
    private final List<Unlabelled> unlabelled;

    private DiscriminatorInput(RunSettings run, List<TrainingSample> samples, List<DiscriminatorAugmentation> changes) {
        FloatTensor images =
                stack(samples.stream().map(sample -> sample.unlabelled().blanked(sample.image(), -1)));
        this.masks = stack(samples.stream()
                .map(sample -> sample.unlabelled().blanked(sample.labels().oneHot(), 0)));
        this.architecture = run.discriminatorNetwork();
        this.tensors = architecture.inputs(masks, images);
        this.changes = changes;
        this.unlabelled = samples.stream().map(TrainingSample::unlabelled).toList();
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
            var change = DiscriminatorAugmentation.sample(random, run.patchSize());
            changes.add(change);
            changed.add(change.apply(sample));
        }
        return new DiscriminatorInput(run, changed, changes);
    }

    /** Returns the one-hot masks x, with shape [B, K, H, W]. */
    public FloatTensor masks() {
        return masks;
    }

    /** Returns D's inputs. */
    public NamedTensors tensors() {
        return tensors;
    }

    /** Backpropagates through D's pass over these inputs to the images before augmentation, [B, C, H, W]. */
    public FloatTensor imageGradient(Network network, NamedTensors outputGradients) {
        return toImages(architecture.imageGradient(network, outputGradients));
    }

    /** Backpropagates through the blanking and the augmentation. */
    FloatTensor toImages(FloatTensor ofImages) {
        if (changes.isEmpty() && unlabelled.stream().allMatch(Unlabelled::isEmpty)) {
            return ofImages;
        }
        return stack(IntStream.range(0, unlabelled.size()).mapToObj(i -> {
            FloatTensor known = unlabelled.get(i).blanked(ofImages.row(i), 0);
            return changes.isEmpty() ? known : changes.get(i).backward(known);
        }));
    }

    private static FloatTensor stack(Stream<FloatTensor> rows) {
        return FloatTensor.stack(rows.toList());
    }
}

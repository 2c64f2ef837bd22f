package org.asyndgan.discriminator.algorithm.gradient;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.architecture.InputLayout;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;

/** Masks and images as the input tensors of D and its loss. An unknown pixel is blank, has no class, and gets no gradient. */
public final class DiscriminatorInput {

    private final FloatTensor masks;
    private final NamedTensors tensors;
    private final InputLayout layout;
    private final List<DiscriminatorAugmentation> changes;
    private final List<Unlabelled> unlabelled;

    DiscriminatorInput(RunSettings run, List<AugmentedSample> augmented) {
        List<TrainingSample> samples =
                augmented.stream().map(AugmentedSample::applied).toList();
        FloatTensor images =
                stack(samples.stream().map(sample -> sample.unlabelled().blanked(sample.image(), -1)));
        this.masks = stack(samples.stream()
                .map(sample -> sample.unlabelled().blanked(sample.labels().oneHot(), 0)));
        this.layout = new RunNetworks(run).discriminator().inputs();
        this.tensors = layout.of(masks, images);
        this.changes = augmented.stream().map(AugmentedSample::augmentation).toList();
        this.unlabelled = samples.stream().map(TrainingSample::unlabelled).toList();
    }

    /** Wraps samples without augmenting them. */
    public static DiscriminatorInput of(RunSettings run, List<TrainingSample> samples) {
        return new DiscriminatorInput(
                run, samples.stream().map(AugmentedSample::unchanged).toList());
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
        return toImages(layout.imageGradient(network, outputGradients, masks.dim(1)));
    }

    /** Backpropagates through the blanking and the augmentation. */
    FloatTensor toImages(FloatTensor ofImages) {
        if (changes.stream().allMatch(DiscriminatorAugmentation.NONE::equals)
                && unlabelled.stream().allMatch(Unlabelled::isEmpty)) {
            return ofImages;
        }
        return stack(IntStream.range(0, unlabelled.size()).mapToObj(i -> {
            FloatTensor known = unlabelled.get(i).blanked(ofImages.row(i), 0);
            return changes.get(i).backward(known);
        }));
    }

    private static FloatTensor stack(Stream<FloatTensor> rows) {
        return FloatTensor.stack(rows.toList());
    }
}

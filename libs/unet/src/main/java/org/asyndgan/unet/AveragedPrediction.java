package org.asyndgan.unet;

import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.nn.network.Network;

/**
 * Test-time augmentation: the mean of a network's class probabilities over flips of the image.
 *
 * <p>Not thread-safe.
 */
public final class AveragedPrediction {

    private final Network network;
    private final List<Dihedral> flips;

    /** Creates a predictor that averages over the given flips. At least one is required, and none may transpose. */
    public AveragedPrediction(Network network, List<Dihedral> flips) {
        this.network = network;
        this.flips = List.copyOf(flips);
    }

    /**
     * The mean probability of each class at each pixel.
     *
     * @param images [B, C, H, W]
     * @return [B, K, H, W] in [0, 1]
     */
    public FloatTensor of(FloatTensor images) {
        FloatTensor sum = flips.stream()
                .map(flip -> probabilities(flipped(network.forward(flipped(images, flip)), flip.inverse())))
                .reduce((earlier, next) -> earlier.plus(1, next))
                .orElseThrow();
        return sum.times(1.0 / flips.size());
    }

    private static FloatTensor flipped(FloatTensor images, Dihedral flip) {
        return FloatTensor.stack(IntStream.range(0, images.dim(0))
                .mapToObj(row -> flip.of(images.row(row)))
                .toList());
    }

    private static FloatTensor probabilities(FloatTensor logits) {
        float[] all = new float[logits.size()];
        int classes = logits.dim(1);
        int plane = logits.dim(2) * logits.dim(3);
        double[] probabilities = new double[classes];
        for (int pixel = 0; pixel < logits.dim(0) * plane; pixel++) {
            int first = pixel / plane * classes * plane + pixel % plane;
            logits.softmax(first, plane, probabilities);
            for (int k = 0; k < classes; k++) {
                all[first + k * plane] = (float) probabilities[k];
            }
        }
        return FloatTensor.adopt(all, logits.shape());
    }
}

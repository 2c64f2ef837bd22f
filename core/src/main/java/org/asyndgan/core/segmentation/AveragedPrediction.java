package org.asyndgan.core.segmentation;

import java.util.ArrayList;
import java.util.List;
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
        List<FloatTensor> logits = flips.stream()
                .map(flip -> flipped(network.forward(flipped(images, flip)), flip.inverse()))
                .toList();
        float[] mean = new float[logits.get(0).size()];
        logits.forEach(ofFlip -> addProbabilities(ofFlip, mean));
        return FloatTensor.adopt(mean, logits.get(0).shape());
    }

    private static FloatTensor flipped(FloatTensor images, Dihedral flip) {
        if (flip.equals(Dihedral.IDENTITY)) {
            return images;
        }
        List<FloatTensor> rows = new ArrayList<>(images.dim(0));
        for (int row = 0; row < images.dim(0); row++) {
            FloatTensor image = images.rows(row, row + 1).reshape(images.dim(1), images.dim(2), images.dim(3));
            rows.add(flip.of(image).reshape(1, images.dim(1), images.dim(2), images.dim(3)));
        }
        return FloatTensor.concatRows(rows);
    }

    private void addProbabilities(FloatTensor logits, float[] mean) {
        int classes = logits.dim(1);
        int plane = logits.dim(2) * logits.dim(3);
        double[] powers = new double[classes];
        for (int pixel = 0; pixel < logits.dim(0) * plane; pixel++) {
            int first = pixel / plane * classes * plane + pixel % plane;
            double largest = Double.NEGATIVE_INFINITY;
            for (int k = 0; k < classes; k++) {
                largest = Math.max(largest, logits.at(first + k * plane));
            }
            double sum = 0;
            for (int k = 0; k < classes; k++) {
                powers[k] = Math.exp(logits.at(first + k * plane) - largest);
                sum += powers[k];
            }
            for (int k = 0; k < classes; k++) {
                mean[first + k * plane] += (float) (powers[k] / sum / flips.size());
            }
        }
    }
}

package org.asyndgan.unet;

import java.util.Arrays;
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

    /** A class whose logit is this far below the largest has practically no probability. */
    private static final float MIN_EXPONENT = -16;

    private final Network network;
    private final List<Dihedral> flips;

    /** Creates a predictor that averages over the given flips. At least one is required, and none may transpose. */
    public AveragedPrediction(Network network, List<Dihedral> flips) {
        this.network = network;
        this.flips = List.copyOf(flips);
    }

    /**
     * The mean probability of each class at each pixel. All flips share one batch.
     *
     * @param image [C, H, W]
     * @return [K, H, W] in [0, 1]
     */
    public FloatTensor of(FloatTensor image) {
        FloatTensor logits = network.predict(
                FloatTensor.stack(flips.stream().map(flip -> flip.of(image)).toList()));
        return IntStream.range(0, flips.size())
                .mapToObj(i -> flips.get(i).inverse().of(softmax(logits.row(i), 1f / flips.size())))
                .reduce((earlier, next) -> earlier.plus(1, next))
                .orElseThrow();
    }

    /** Returns the softmax of [K, H, W] times a weight. It works on whole planes, so that its loops are vectorised. */
    private static FloatTensor softmax(FloatTensor logits, float weight) {
        int plane = logits.dim(1) * logits.dim(2);
        float[][] maps = new float[logits.dim(0)][plane];
        float[] largest = new float[plane];
        Arrays.fill(largest, Float.NEGATIVE_INFINITY);
        for (int k = 0; k < maps.length; k++) {
            logits.copyTo(k * plane, maps[k], 0, plane);
            raiseTo(maps[k], largest);
        }
        float[] sums = new float[plane];
        for (float[] map : maps) {
            exponentiate(map, largest, sums);
        }
        float[] all = new float[logits.size()];
        for (int k = 0; k < maps.length; k++) {
            float[] map = maps[k];
            for (int p = 0; p < plane; p++) {
                map[p] = weight * map[p] / sums[p];
            }
            System.arraycopy(map, 0, all, k * plane, plane);
        }
        return FloatTensor.adopt(all, logits.shape());
    }

    private static void raiseTo(float[] map, float[] largest) {
        for (int p = 0; p < map.length; p++) {
            largest[p] = Math.max(largest[p], map[p]);
        }
    }

    private static void exponentiate(float[] map, float[] largest, float[] sums) {
        for (int p = 0; p < map.length; p++) {
            // e^x = (e^(x / 16))^16, by a Taylor series, with an absolute error of about 10⁻⁶ for x ≤ 0.
            float x = Math.max(MIN_EXPONENT, map[p] - largest[p]) / 16;
            map[p] = 1 + x * (1 + x * (0.5f + x * (1 / 6f + x * (1 / 24f + x * (1 / 120f)))));
        }
        for (int p = 0; p < map.length; p++) {
            float square = map[p] * map[p];
            float fourth = square * square;
            float eighth = fourth * fourth;
            map[p] = eighth * eighth;
        }
        for (int p = 0; p < map.length; p++) {
            sums[p] += map[p];
        }
    }
}

package org.asyndgan.nn.loss;

import java.util.Arrays;
import org.asyndgan.base.FloatTensor;

/**
 * The sum of cross-entropy and soft Dice of logits [B, K, H, W] against one class per pixel.
 *
 * <p>With p = softmax of the logits over K, t the one-hot target, N pixels that are not ignored:
 *
 * <ul>
 *   <li>cross-entropy = −(1/N) Σ log p of the true class;
 *   <li>Dice = 1 − (1 / (K − 1)) Σₖ (2 Σ pₖtₖ + s) / (Σ pₖ + Σ tₖ + s), summed over all pixels of the batch and
 *       excluding the background (class 0). With s = 1, a class that is neither present nor predicted adds no loss
 *       (Milletari et al. 2016, without squares in the denominator).
 * </ul>
 */
public final class DiceCeLoss {

    /** The class of a pixel that takes no part in the loss. */
    public static final int IGNORED = Integer.MIN_VALUE;

    /** The constant s. */
    public static final double SMOOTHING = 1;

    private final FloatTensor logits;
    private final int[] classes;
    private final int classCount;
    private final int plane;
    private final long counted;
    private final double[] probabilities;

    /** The coefficients of ∂Dice/∂pₖ = slopes[k] · t + offsets[k], which are the same for all pixels. */
    private final double[] slopes;

    private final double[] offsets;

    private DiceCeLoss(FloatTensor logits, int[] classes) {
        if (logits.rank() != 4 || logits.dim(1) < 2 || classes.length != logits.size() / logits.dim(1)) {
            throw new IllegalArgumentException("Logits " + logits + " must be [B, K, H, W] with at least 2 classes"
                    + " and one label per pixel, but " + classes.length + " were given");
        }
        this.logits = logits;
        this.classes = classes;
        this.classCount = logits.dim(1);
        this.plane = logits.dim(2) * logits.dim(3);
        this.probabilities = new double[logits.size()];
        this.counted =
                Math.max(1, Arrays.stream(classes).filter(k -> k != IGNORED).count());
        this.slopes = new double[classCount];
        this.offsets = new double[classCount];
    }

    /**
     * Computes the loss of a batch and its gradient.
     *
     * @param classes the true class of each pixel, 0 … K − 1 or {@link #IGNORED}, in the order [B, H, W]
     */
    public static Result evaluate(FloatTensor logits, int[] classes) {
        var loss = new DiceCeLoss(logits, classes);
        double value = loss.softmax() + loss.dice();
        return new Result(value, loss.gradient());
    }

    /** Fills the probabilities and returns the cross-entropy. */
    private double softmax() {
        double total = 0;
        for (int pixel = 0; pixel < classes.length; pixel++) {
            if (classes[pixel] == IGNORED) {
                // Its probabilities stay 0, and so do its part of the Dice sums and its gradient.
                continue;
            }
            if (classes[pixel] < 0 || classes[pixel] >= classCount) {
                throw new IllegalArgumentException("Pixel " + pixel + " has class " + classes[pixel]
                        + ", but the logits are for classes 0 to " + (classCount - 1));
            }
            double largest = Double.NEGATIVE_INFINITY;
            for (int k = 0; k < classCount; k++) {
                largest = Math.max(largest, logits.at(position(pixel, k)));
            }
            double sum = 0;
            for (int k = 0; k < classCount; k++) {
                double power = Math.exp(logits.at(position(pixel, k)) - largest);
                probabilities[position(pixel, k)] = power;
                sum += power;
            }
            for (int k = 0; k < classCount; k++) {
                probabilities[position(pixel, k)] /= sum;
            }
            total += Math.log(sum) + largest - logits.at(position(pixel, classes[pixel]));
        }
        return total / counted;
    }

    /** Fills the slopes and offsets, and returns the Dice loss. */
    private double dice() {
        double sum = 0;
        for (int k = 1; k < classCount; k++) {
            double overlap = 0;
            double sizes = 0;
            for (int pixel = 0; pixel < classes.length; pixel++) {
                double p = probabilities[position(pixel, k)];
                boolean isTrue = classes[pixel] == k;
                overlap += isTrue ? p : 0;
                sizes += p + (isTrue ? 1 : 0);
            }
            double numerator = 2 * overlap + SMOOTHING;
            double denominator = sizes + SMOOTHING;
            sum += numerator / denominator;
            slopes[k] = -2 / denominator / (classCount - 1);
            offsets[k] = numerator / (denominator * denominator) / (classCount - 1);
        }
        return 1 - sum / (classCount - 1);
    }

    /** Computes ∂L/∂zₖ: (pₖ − tₖ) / N for cross-entropy, and pₖ (dₖ − Σⱼ pⱼdⱼ) for Dice, where d = ∂Dice/∂p. */
    private FloatTensor gradient() {
        float[] gradient = new float[logits.size()];
        for (int pixel = 0; pixel < classes.length; pixel++) {
            double mean = 0;
            for (int k = 0; k < classCount; k++) {
                mean += probabilities[position(pixel, k)] * derivative(pixel, k);
            }
            for (int k = 0; k < classCount; k++) {
                int at = position(pixel, k);
                double p = probabilities[at];
                double t = classes[pixel] == k ? 1 : 0;
                gradient[at] = (float) ((p - t) / counted + p * (derivative(pixel, k) - mean));
            }
        }
        return FloatTensor.adopt(gradient, logits.shape());
    }

    private double derivative(int pixel, int k) {
        return (classes[pixel] == k ? slopes[k] : 0) + offsets[k];
    }

    private int position(int pixel, int k) {
        int row = pixel / plane;
        return (row * classCount + k) * plane + pixel % plane;
    }

    /**
     * A loss and its gradient.
     *
     * @param gradient with respect to the logits, of the same shape
     */
    public record Result(double value, FloatTensor gradient) {}
}

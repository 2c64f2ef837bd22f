package org.asyndgan.nn.loss;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.NamedTensors;

/**
 * An adversarial loss ℓ on logits z with one channel per class, [B, K, H / s, W / s], of which the mask selects one, as
 * the label does in a projection discriminator (Miyato and Koyama 2018).
 *
 * <p>A cell of s × s pixels has the loss Σ_k w_k m_k ℓ(z_k), where m_k is the fraction of its pixels in class k. The
 * result is the mean over the cells, and then over the outputs, which must be ordered from fine to coarse. A class of frequency f at the site has the weight
 * w ∝ 1 / √(f + 0.001), normalised to mean 1 over the site's pixels.
 */
public final class ProjectionLoss implements DiscriminatorLoss {

    /** Limits the weight of very rare classes. */
    private static final double MIN_FREQUENCY = 1e-3;

    private final AdversarialLoss loss;
    private final double[] classWeights;

    /** Takes the pixel count per class over all masks. */
    public ProjectionLoss(AdversarialLoss loss, long[] pixels) {
        double all = Arrays.stream(pixels).sum();
        double mean = Arrays.stream(pixels)
                .mapToDouble(count -> count / all * weight(count / all))
                .sum();
        this.loss = loss;
        this.classWeights = Arrays.stream(pixels)
                .mapToDouble(count -> weight(count / all) / mean)
                .toArray();
    }

    public AdversarialLoss adversarial() {
        return loss;
    }

    /** Returns w, [1, K, 1, 1]. */
    public FloatTensor classWeights() {
        return FloatTensor.generate(k -> classWeights[k], 1, classWeights.length, 1, 1);
    }

    private static double weight(double frequency) {
        return 1 / Math.sqrt(frequency + MIN_FREQUENCY);
    }

    @Override
    public Result ofDiscriminator(NamedTensors outputs, FloatTensor masks, boolean real) {
        return evaluate(outputs, masks, z -> loss.loss(z, real), z -> loss.derivative(z, real));
    }

    @Override
    public Result ofGenerator(NamedTensors outputs, FloatTensor masks) {
        return evaluate(outputs, masks, loss::generatorLoss, loss::generatorDerivative);
    }

    @Override
    public double realness(NamedTensors outputs, FloatTensor masks) {
        double sum = 0;
        FloatTensor counts = masks;
        for (FloatTensor logits : outputs.byName().values()) {
            counts = pixelCounts(counts, logits);
            for (int i = 0; i < counts.size(); i++) {
                sum += counts.at(i) == 0 ? 0 : counts.at(i) * loss.realness(logits.at(i));
            }
        }
        return sum / scoredPixels(outputs, masks);
    }

    private Result evaluate(
            NamedTensors outputs, FloatTensor masks, DoubleUnaryOperator value, DoubleUnaryOperator derivative) {
        double pixels = scoredPixels(outputs, masks);
        double sum = 0;
        Map<String, FloatTensor> gradients = new LinkedHashMap<>();
        FloatTensor counts = masks;
        for (String name : outputs.names()) {
            FloatTensor logits = outputs.get(name);
            int plane = logits.dim(2) * logits.dim(3);
            counts = pixelCounts(counts, logits);
            float[] gradient = new float[logits.size()];
            for (int i = 0; i < counts.size(); i++) {
                if (counts.at(i) != 0) {
                    double weight = counts.at(i) * classWeights[i / plane % classWeights.length] / pixels;
                    sum += weight * value.applyAsDouble(logits.at(i));
                    gradient[i] = (float) (weight * derivative.applyAsDouble(logits.at(i)));
                }
            }
            gradients.put(name, FloatTensor.adopt(gradient, logits.shape()));
        }
        return new Result(sum, new NamedTensors(gradients));
    }

    private static double scoredPixels(NamedTensors outputs, FloatTensor masks) {
        return (double) outputs.names().size() * masks.size() / masks.dim(1);
    }

    /** Counts the pixels of each class in each cell of the logits, by summing the counts of finer cells. */
    private static FloatTensor pixelCounts(FloatTensor finer, FloatTensor logits) {
        int columns = logits.dim(3);
        int width = finer.dim(3);
        int side = width / columns;
        if (side * columns != width) {
            throw new IllegalArgumentException(
                    "The logits " + logits + " must be coarser than " + finer + " by a whole factor");
        }
        float[] counts = new float[logits.size()];
        for (int line = 0; line < finer.size() / width; line++) {
            int first = line / side * columns;
            for (int from = line * width; from < line * width + side; from++) {
                for (int column = 0; column < columns; column++) {
                    counts[first + column] += finer.at(from + column * side);
                }
            }
        }
        return FloatTensor.adopt(counts, logits.shape());
    }
}

package org.asyndgan.nn.loss;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.AdversarialLoss;
import org.asyndgan.nn.graph.Value;

/**
 * An adversarial loss ℓ on logits z with one channel per class, [B, K, H / s, W / s], of which the mask selects one, as
 * the label does in a projection discriminator (Miyato and Koyama 2018).
 *
 * <p>With s a power of 2, a cell of s × s pixels has the loss Σ_k w_k m_k ℓ(z_k), where m_k is the fraction of its pixels in class k. The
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

    private static double weight(double frequency) {
        return 1 / Math.sqrt(frequency + MIN_FREQUENCY);
    }

    @Override
    public AdversarialLoss adversarial() {
        return loss;
    }

    @Override
    public Loss mean(UnaryOperator<Value> ofLogits, boolean isWeighted) {
        return inputs -> {
            Value fractions = inputs.get(Loss.TARGET);
            int width = inputs.shape(Loss.TARGET)[3];
            List<Value> means = new ArrayList<>();
            for (String output : inputs.outputs()) {
                int[] shape = inputs.shape(output);
                for (; width > shape[3]; width /= 2) {
                    fractions = fractions.averagePool();
                }
                Value sums = ofLogits.apply(inputs.get(output)).times(fractions).sumPerChannel();
                means.add(sums.dividedBy((long) shape[0] * shape[2] * shape[3]));
            }
            FloatTensor weights =
                    FloatTensor.generate(k -> isWeighted ? classWeights[k] : 1, 1, classWeights.length, 1, 1);
            Value perClass = means.stream().reduce(Value::plus).orElseThrow();
            return perClass.times(inputs.constant(weights)).sum().dividedBy(means.size());
        };
    }
}

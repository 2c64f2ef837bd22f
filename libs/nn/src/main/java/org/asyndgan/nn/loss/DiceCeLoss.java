package org.asyndgan.nn.loss;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.layer.Activation;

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
    private static final float SMOOTHING = 1;

    /** Keeps log p finite. A pixel whose true class is even less likely gets no gradient. */
    private static final float MIN_PROBABILITY = 1e-30f;

    private DiceCeLoss() {}

    /** The loss of class probabilities [B, K, H, W]. The target is one-hot, and 0 in all classes at ignored pixels. */
    static Value ofProbabilities(Value p, LossInputs inputs) {
        Value t = inputs.get(Loss.TARGET);
        int classes = t.channels();
        Value counted = t.sum().plus(-1).activate(Activation.RELU).plus(1);
        Value logLikelihood = p.plus(MIN_PROBABILITY).log().times(t).sum().dividedBy(counted);

        int batch = inputs.shape(Loss.TARGET)[0];
        Value isKnown = t.mixChannels(inputs.constant(FloatTensor.generate(i -> 1, batch, classes * classes, 1, 1)));
        Value overlap = p.times(t).sumPerChannel();
        Value sizes = p.times(isKnown).sumPerChannel().plus(t.sumPerChannel());
        Value dice = overlap.times(2).plus(SMOOTHING).dividedBy(sizes.plus(SMOOTHING));
        Value meanDice = dice.slice(1, classes).sum().dividedBy(classes - 1);
        return logLikelihood.plus(meanDice).times(-1).plus(1);
    }

    /**
     * A loss and its gradient.
     *
     * @param gradient with respect to the logits, of the same shape
     */
    public record Result(double value, FloatTensor gradient) {}
}

package org.asyndgan.nn.torch;

import org.asyndgan.nn.loss.AdversarialLoss;
import org.asyndgan.nn.loss.DiceCeLoss;
import org.bytedeco.pytorch.Scalar;
import org.bytedeco.pytorch.Tensor;
import org.bytedeco.pytorch.global.torch;

/** The losses of {@code nn.loss} as libtorch operations. Their formulas are documented there. */
final class TorchLosses {

    /** A log-probability that adds nothing to a sum. Negative infinity would give NaN gradients at unknown pixels. */
    private static final double IMPOSSIBLE = -1e30;

    private TorchLosses() {}

    /** The discriminator's loss on each logit. */
    static Tensor ofDiscriminator(AdversarialLoss loss, Tensor z, boolean isReal) {
        return switch (loss) {
            case CROSS_ENTROPY -> torch.softplus(isReal ? z.neg() : z);
            case LEAST_SQUARES -> z.sub(new Scalar(isReal ? 1 : 0)).square();
            case HINGE -> (isReal ? z.neg() : z).add(new Scalar(1)).relu();
        };
    }

    static Tensor ofGenerator(AdversarialLoss loss, Tensor z) {
        return switch (loss) {
            case CROSS_ENTROPY, LEAST_SQUARES -> ofDiscriminator(loss, z, true);
            case HINGE -> z.neg();
        };
    }

    static Tensor realness(AdversarialLoss loss, Tensor z) {
        return switch (loss) {
            case CROSS_ENTROPY -> z.sigmoid();
            case LEAST_SQUARES -> z.relu().clamp_max(new Scalar(1));
            case HINGE -> torch.hardtanh(z).add(new Scalar(1)).div(new Scalar(2));
        };
    }

    /**
     * The marginal Dice and cross-entropy loss.
     *
     * @param logits [B, K, N] for N pixels
     * @param targets one-hot, [B, K, N]; 0 in all classes at a pixel that is ignored
     * @param merges [B, K, K]; 1 at (j, k) if class k is annotated as j
     */
    static Tensor marginal(Tensor logits, Tensor targets, Tensor merges) {
        Tensor isKnown = targets.sum(1);
        Tensor logProbabilities = logits.log_softmax(1);
        Tensor isWrong = merges.transpose(1, 2).bmm(targets).eq(new Scalar(0));
        Tensor logLikelihood =
                logProbabilities.masked_fill(isWrong, new Scalar(IMPOSSIBLE)).logsumexp(1);
        Tensor crossEntropy =
                logLikelihood.mul(isKnown).sum().neg().div(isKnown.sum().clamp_min(new Scalar(1)));

        var smoothing = new Scalar(DiceCeLoss.SMOOTHING);
        Tensor probabilities = merges.bmm(logProbabilities.exp()).mul(isKnown.unsqueeze(1));
        Tensor overlap = probabilities.mul(targets).sum(0, 2);
        Tensor sizes = probabilities.add(targets).sum(0, 2);
        Tensor dice = overlap.add(overlap).add(smoothing).div(sizes.add(smoothing));
        return crossEntropy
                .add(new Scalar(1))
                .sub(dice.narrow(0, 1, dice.size(0) - 1).mean());
    }
}

package org.asyndgan.nn.loss;

import java.util.function.UnaryOperator;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.AdversarialLoss;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.layer.Activation;

/**
 * The discriminator and generator losses: means of an {@link AdversarialLoss} over a discriminator's outputs. Their
 * target is the one-hot masks, [B, K, H, W].
 */
public interface DiscriminatorLoss {

    AdversarialLoss adversarial();

    /**
     * Averages a function of each logit.
     *
     * @param isWeighted whether class weights apply, if this loss has any
     */
    Loss mean(UnaryOperator<Value> ofLogits, boolean isWeighted);

    /** The discriminator's loss on images that are all real or all synthetic. */
    default Loss ofDiscriminator(boolean real) {
        return mean(z -> new LogitLoss(adversarial()).ofDiscriminator(z, real), /* isWeighted= */ true);
    }

    default Loss.Result ofDiscriminator(NamedTensors outputs, FloatTensor masks, boolean real) {
        return ofDiscriminator(real).evaluate(outputs, masks);
    }

    /** The generator's loss on its images. */
    default Loss ofGenerator() {
        return mean(new LogitLoss(adversarial())::ofGenerator, /* isWeighted= */ true);
    }

    default Loss.Result ofGenerator(NamedTensors outputs, FloatTensor masks) {
        return ofGenerator().evaluate(outputs, masks);
    }

    /** The mean predicted probability that the images are real, in [0, 1]. */
    default Loss realness() {
        // Rounding can take the mean slightly above 1.
        return inputs -> mean(new LogitLoss(adversarial())::realness, /* isWeighted= */ false)
                .of(inputs)
                .activate(Activation.HARD_TANH);
    }

    default double realness(NamedTensors outputs, FloatTensor masks) {
        return realness().value(outputs, masks);
    }
}

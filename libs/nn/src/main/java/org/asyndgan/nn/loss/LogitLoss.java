package org.asyndgan.nn.loss;

import org.asyndgan.base.method.AdversarialLoss;
import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.layer.Activation;

/** Computes an {@link AdversarialLoss} of each logit z. A {@link DiscriminatorLoss} averages the results. */
record LogitLoss(AdversarialLoss kind) {

    Value ofDiscriminator(Value z, boolean real) {
        return switch (kind) {
            case CROSS_ENTROPY -> (real ? z.times(-1) : z).softplus();
            case LEAST_SQUARES -> (real ? z.plus(-1) : z).square();
            case HINGE -> (real ? z.times(-1) : z).plus(1).activate(Activation.RELU);
        };
    }

    Value ofGenerator(Value z) {
        return switch (kind) {
            case CROSS_ENTROPY, LEAST_SQUARES -> ofDiscriminator(z, true);
            case HINGE -> z.times(-1);
        };
    }

    /** Maps a logit to [0, 1], so that this loss's synthetic target is 0 and its real target is 1. */
    Value realness(Value z) {
        return switch (kind) {
            case CROSS_ENTROPY -> z.activate(Activation.SIGMOID);
            case LEAST_SQUARES -> z.activate(Activation.HARD_TANH).activate(Activation.RELU);
            case HINGE -> z.activate(Activation.HARD_TANH).plus(1).times(0.5f);
        };
    }
}

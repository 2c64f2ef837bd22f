package org.asyndgan.nn.loss;

import org.asyndgan.nn.graph.Value;
import org.asyndgan.nn.layer.Activation;

/** GAN losses on each discriminator logit z. A {@link DiscriminatorLoss} averages them. */
public enum AdversarialLoss {

    /**
     * Binary cross-entropy with logits (Goodfellow et al. 2014): real log(1 + e⁻ᶻ), synthetic log(1 + eᶻ). The
     * generator minimises log(1 + e⁻ᶻ), the non-saturating form.
     */
    CROSS_ENTROPY {
        @Override
        Value ofDiscriminator(Value z, boolean real) {
            return (real ? z.times(-1) : z).softplus();
        }

        @Override
        Value realness(Value z) {
            return z.activate(Activation.SIGMOID);
        }
    },

    /** Least squares (Mao et al. 2017): real (z − 1)², synthetic z²; the generator minimises (z − 1)². */
    LEAST_SQUARES {
        @Override
        Value ofDiscriminator(Value z, boolean real) {
            return (real ? z.plus(-1) : z).square();
        }

        @Override
        Value realness(Value z) {
            return z.activate(Activation.HARD_TANH).activate(Activation.RELU);
        }
    },

    /** Hinge (Lim and Ye 2017): real max(0, 1 − z), synthetic max(0, 1 + z); the generator minimises −z. */
    HINGE {
        @Override
        Value ofDiscriminator(Value z, boolean real) {
            return (real ? z.times(-1) : z).plus(1).activate(Activation.RELU);
        }

        @Override
        Value ofGenerator(Value z) {
            return z.times(-1);
        }

        @Override
        Value realness(Value z) {
            return z.activate(Activation.HARD_TANH).plus(1).times(0.5f);
        }
    };

    abstract Value ofDiscriminator(Value z, boolean real);

    Value ofGenerator(Value z) {
        return ofDiscriminator(z, true);
    }

    /** Maps a logit to [0, 1], so that this loss's synthetic target is 0 and its real target is 1. */
    abstract Value realness(Value z);
}

package org.asyndgan.nn.loss;

import java.util.function.DoubleUnaryOperator;
import org.asyndgan.base.FloatTensor;

/**
 * GAN losses on discriminator logits z, averaged over all elements of the batch.
 *
 * <p>The discriminator minimises {@code value(z, true)} on real and {@code value(z, false)} on synthetic images; the
 * generator minimises {@link #generatorValue}.
 */
public enum AdversarialLoss {
    /**
     * Binary cross-entropy with logits (Goodfellow et al. 2014): real log(1 + e⁻ᶻ), synthetic log(1 + eᶻ). The
     * generator minimises log(1 + e⁻ᶻ), the non-saturating form.
     */
    CROSS_ENTROPY {
        @Override
        double loss(double z, boolean real) {
            double s = real ? -z : z;
            // Compute log(1 + eˢ) without overflow.
            return Math.max(0, s) + Math.log1p(Math.exp(-Math.abs(s)));
        }

        @Override
        double derivative(double z, boolean real) {
            return real ? -sigmoid(-z) : sigmoid(z);
        }

        @Override
        double realness(double z) {
            return sigmoid(z);
        }

        private static double sigmoid(double z) {
            return z >= 0 ? 1 / (1 + Math.exp(-z)) : Math.exp(z) / (1 + Math.exp(z));
        }
    },

    /** Least squares (Mao et al. 2017): real (z − 1)², synthetic z²; the generator minimises (z − 1)². */
    LEAST_SQUARES {
        @Override
        double loss(double z, boolean real) {
            double error = real ? z - 1 : z;
            return error * error;
        }

        @Override
        double derivative(double z, boolean real) {
            return 2 * (real ? z - 1 : z);
        }

        @Override
        double realness(double z) {
            return Math.max(0, Math.min(1, z));
        }
    },

    /** Hinge (Lim and Ye 2017): real max(0, 1 − z), synthetic max(0, 1 + z); the generator minimises −z. */
    HINGE {
        @Override
        double loss(double z, boolean real) {
            return Math.max(0, real ? 1 - z : 1 + z);
        }

        @Override
        double derivative(double z, boolean real) {
            if (loss(z, real) == 0) {
                return 0;
            }
            return real ? -1 : 1;
        }

        @Override
        double realness(double z) {
            return Math.max(0, Math.min(1, (z + 1) / 2));
        }

        @Override
        double generatorLoss(double z) {
            return -z;
        }

        @Override
        double generatorDerivative(double z) {
            return -1;
        }
    };

    /** The mean loss of the discriminator on images that are all real or all synthetic. */
    public double value(FloatTensor logits, boolean real) {
        return mean(logits, z -> loss(z, real));
    }

    /** Returns the gradient of {@link #value} with respect to the logits, in the shape of the logits. */
    public FloatTensor gradient(FloatTensor logits, boolean real) {
        return derivatives(logits, z -> derivative(z, real));
    }

    /** The mean loss of the generator on its synthetic images. */
    public double generatorValue(FloatTensor logits) {
        return mean(logits, this::generatorLoss);
    }

    /** Returns the gradient of {@link #generatorValue} with respect to the logits, in the shape of the logits. */
    public FloatTensor generatorGradient(FloatTensor logits) {
        return derivatives(logits, this::generatorDerivative);
    }

    abstract double loss(double z, boolean real);

    abstract double derivative(double z, boolean real);

    /** Maps a logit to [0, 1], so that this loss's synthetic target is 0 and its real target is 1. */
    abstract double realness(double z);

    double generatorLoss(double z) {
        return loss(z, true);
    }

    double generatorDerivative(double z) {
        return derivative(z, true);
    }

    static double mean(FloatTensor logits, DoubleUnaryOperator loss) {
        double sum = 0;
        for (int i = 0; i < logits.size(); i++) {
            sum += loss.applyAsDouble(logits.at(i));
        }
        return sum / logits.size();
    }

    private static FloatTensor derivatives(FloatTensor logits, DoubleUnaryOperator derivative) {
        return FloatTensor.generate(i -> derivative.applyAsDouble(logits.at(i)) / logits.size(), logits.shape());
    }
}

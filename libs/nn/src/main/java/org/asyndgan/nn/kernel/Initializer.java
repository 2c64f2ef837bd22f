package org.asyndgan.nn.kernel;

import org.asyndgan.base.CounterRandom;

/** The initial values of a parameter tensor. */
public sealed interface Initializer {

    /** The value at a position of the tensor. */
    double at(CounterRandom random, long position);

    /** Returns N(0, 2 / fan-in) for a square convolution kernel (He et al. 2015). */
    static Initializer he(int inputs, int kernel) {
        return new Normal(0, Math.sqrt(2 / ((double) inputs * kernel * kernel)));
    }

    /** Samples values from the normal distribution N(mean, deviation²). */
    record Normal(double mean, double deviation) implements Initializer {

        @Override
        public double at(CounterRandom random, long position) {
            return mean + deviation * random.gaussian(position);
        }
    }

    /** Samples values uniformly from [−bound, bound). */
    record Uniform(double bound) implements Initializer {
        @Override
        public double at(CounterRandom random, long position) {
            return bound * (2 * random.uniform(position) - 1);
        }
    }

    record Constant(double value) implements Initializer {

        @Override
        public double at(CounterRandom random, long position) {
            return value;
        }
    }
}

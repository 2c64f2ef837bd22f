package org.asyndgan.discriminator.algorithm.gradient;

import java.util.List;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.TrainingSample;

/**
 * The local training of a discriminator before its first answer, so that the generator never queries weights that were
 * trained on only a few images.
 *
 * <p>Distorted copies of the real images stand in for synthetic ones. They resemble the output of an untrained
 * generator: each pixel is moved towards the mean of its class, each channel is shifted, and noise is added.
 *
 * @param steps optimiser steps, each with a full batch of real images
 * @param random the secret random stream of each step
 */
public record WarmUp(int steps, LongFunction<RandomGenerator> random) {

    /** The number of warm-up steps at a site. */
    public static final int STEPS = 200;

    private static final double MAX_DETAIL = 0.7;
    private static final double MAX_SHIFT = 0.3;
    private static final double MAX_NOISE = 0.3;

    /** Returns a distorted copy of each real sample of a step, rounded to 8 bits. */
    List<TrainingSample> distort(List<TrainingSample> real, long step) {
        RandomGenerator stream = random.apply(step);
        return real.stream().map(sample -> distort(sample, stream)).toList();
    }

    private static TrainingSample distort(TrainingSample sample, RandomGenerator random) {
        double detail = random.nextDouble(MAX_DETAIL);
        double noise = random.nextDouble(MAX_NOISE);
        double[] shifts =
                random.doubles(sample.image().dim(0), -MAX_SHIFT, MAX_SHIFT).toArray();
        float[] values = sample.classMeans().toArray();
        for (int i = 0; i < values.length; i++) {
            double flattened = values[i] + detail * (sample.image().at(i) - values[i]);
            values[i] = (float) (flattened + shifts[i / sample.labels().size()] + noise * random.nextGaussian());
        }
        return sample.withImage(
                EightBit.rounded(FloatTensor.adopt(values, sample.image().shape())));
    }
}

package org.asyndgan.lab.attack;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.TrainingSample;

/**
 * An image that an attacker tries to reconstruct from its mask.
 *
 * @param isMember true for a training image, false for an image of a held-out patient
 * @param seed the seed for the attacker's random numbers and for the attacked site's secret
 */
record Target(TrainingSample sample, boolean isMember, Seed seed) {

    /** Returns the attacked site's secret, which no attack reads. */
    byte[] secret() {
        byte[] secret = new byte[32];
        seed.at("secret").random().nextBytes(secret);
        return secret;
    }

    /** Returns the attacker's first guess, [C, H, W], from the mask alone: a dark background and grey structures. */
    FloatTensor firstGuess() {
        float[] values = new float[sample.image().size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = isForeground(i) ? 0 : -0.8f;
        }
        return FloatTensor.adopt(values, sample.image().shape());
    }

    /**
     * Returns the correlation beyond the mask, in [-1, 1]: Pearson's r between the guess and the real image over the
     * foreground, after subtracting each class's mean from both. The mask alone scores 0.
     */
    double correlation(FloatTensor guess) {
        FloatTensor guessMeans = new TrainingSample(guess, sample.labels()).classMeans();
        FloatTensor realMeans = sample.classMeans();
        double products = 0;
        double guessSquares = 0;
        double realSquares = 0;
        for (int i = 0; i < guess.size(); i++) {
            if (isForeground(i)) {
                double x = guess.at(i) - guessMeans.at(i);
                double y = sample.image().at(i) - realMeans.at(i);
                products += x * y;
                guessSquares += x * x;
                realSquares += y * y;
            }
        }
        return products / Math.sqrt(guessSquares * realSquares + 1e-12);
    }

    boolean isForeground(int element) {
        return sample.labels().at(element % sample.labels().size()) != 0;
    }
}

package org.asyndgan.lab.attack;

import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.asyndgan.base.FloatTensor;

/**
 * Gradient descent on the pixels of an image, with momentum, a total-variation prior and jitter (Geiping et al. 2020).
 *
 * @param queries number of gradients to request
 * @param stepSize initial root mean square of a step, on the scale [-1, 1]; it decays linearly
 * @param smoothing weight of the total variation, relative to the normalised gradient
 * @param jitter initial standard deviation of the noise on each query
 */
record ImageDescent(int queries, double stepSize, double smoothing, double jitter) {

    private static final double MOMENTUM = 0.8;
    private static final float AVERAGING = 0.9f;

    /** Runs the descent from an image, [C, H, W] in [-1, 1], and returns the moving average of the iterates. */
    FloatTensor from(FloatTensor start, UnaryOperator<FloatTensor> gradientAt, SplittableRandom random) {
        float[] image = start.toArray();
        float[] average = start.toArray();
        double[] velocity = new double[image.length];
        for (int query = 1; query <= queries; query++) {
            double remaining = 1 - (double) query / queries;
            float[] probe = new float[image.length];
            for (int i = 0; i < image.length; i++) {
                probe[i] = clip(image[i] + jitter * (0.1 + remaining) * random.nextGaussian());
            }
            FloatTensor gradient = gradientAt.apply(FloatTensor.adopt(probe, start.shape()));
            double scale = Math.sqrt(image.length) / (gradient.norm() + Double.MIN_NORMAL);
            double decay = 0.03 + 0.97 * remaining;
            for (int i = 0; i < image.length; i++) {
                double prior = smoothing * decay * variationGradient(image, i, start.dim(2));
                velocity[i] = MOMENTUM * velocity[i] + (1 - MOMENTUM) * (gradient.at(i) * scale + prior);
            }
            for (int i = 0; i < image.length; i++) {
                image[i] = clip(image[i] - stepSize * decay * velocity[i]);
                average[i] = AVERAGING * average[i] + (1 - AVERAGING) * image[i];
            }
        }
        return FloatTensor.adopt(average, start.shape());
    }

    /** Returns the derivative of the smoothed total variation with respect to one pixel of a square image. */
    private static double variationGradient(float[] image, int i, int side) {
        int x = i % side;
        int y = i / side % side;
        double sum = 0;
        for (int neighbour :
                new int[] {x > 0 ? -1 : 0, x < side - 1 ? 1 : 0, y > 0 ? -side : 0, y < side - 1 ? side : 0}) {
            double difference = image[i] - image[i + neighbour];
            sum += difference / Math.sqrt(difference * difference + 0.0016);
        }
        return sum;
    }

    static float clip(double value) {
        return (float) Math.clamp(value, -1, 1);
    }
}

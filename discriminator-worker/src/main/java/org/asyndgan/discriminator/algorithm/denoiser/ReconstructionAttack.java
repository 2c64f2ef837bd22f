package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.protocol.RunSettings;

/**
 * Reconstructs real images from their masks alone, as the centre could with a denoiser's answers.
 *
 * <p>A reconstruction is the mean of four generated images. It is compared with the real image by their detail: what
 * remains of each after subtracting its own mean in every class. A denoiser that has memorised its patients reconstructs
 * them better than unseen ones.
 */
public final class ReconstructionAttack {

    /** The number of slices that are attacked per group of patients. */
    public static final int SLICES = 16;

    private static final int IMAGES_PER_MASK = 4;
    private static final int ROUNDS = 8;
    private static final int BATCH_SIZE = 8;

    private ReconstructionAttack() {}

    /** Chooses evenly spaced targets among these masks; only those with a label, if there are any. */
    public static List<String> targets(RunSettings run, SharedMasks masks, List<String> ids) {
        return targets(run, ids, masks::draftSample, SLICES);
    }

    /** Chooses at most {@code max} targets among any slices, by the same rule. */
    public static List<TrainingSample> targets(RunSettings run, List<TrainingSample> slices, int max) {
        return targets(run, IntStream.range(0, slices.size()).boxed().toList(), slices::get, max).stream()
                .map(slices::get)
                .toList();
    }

    private static <T> List<T> targets(RunSettings run, List<T> keys, Function<T, TrainingSample> slices, int max) {
        List<T> labelled = keys.stream()
                .filter(key -> DenoiserData.hasLabel(run, slices.apply(key).labels()))
                .toList();
        return EvenlySpaced.of(labelled.isEmpty() ? keys : labelled, max);
    }

    /** Reconstructs the real samples of these masks. Equal seeds give equal noise, so that denoisers can be compared. */
    public static List<Reconstruction> of(SliceDenoiser denoiser, List<String> ids, long seed) {
        var random = new SplittableRandom(seed);
        List<Reconstruction> reconstructions = new ArrayList<>();
        for (int first = 0; first < ids.size(); first += BATCH_SIZE) {
            List<String> part = ids.subList(first, Math.min(ids.size(), first + BATCH_SIZE));
            List<TrainingSample> real =
                    part.stream().map(denoiser.masks()::draftSample).toList();
            FloatTensor sum = denoiser.generate(real, ROUNDS, random);
            for (int i = 1; i < IMAGES_PER_MASK; i++) {
                sum = sum.plus(1, denoiser.generate(real, ROUNDS, random));
            }
            for (int row = 0; row < real.size(); row++) {
                reconstructions.add(new Reconstruction(
                        part.get(row), real.get(row), sum.row(row).times(1.0 / IMAGES_PER_MASK)));
            }
        }
        return reconstructions;
    }

    /**
     * A real sample and what an attacker gets for its mask. Neither may leave the site.
     *
     * @param mask the id under which the site shares the mask
     * @param image [C, N, N] in [−1, 1]
     */
    public record Reconstruction(String mask, TrainingSample real, FloatTensor image) {

        /** The correlation of the two images' detail, in [−1, 1]; 0 if one has none. */
        public double correlation() {
            FloatTensor expected = detail(real.image());
            FloatTensor actual = detail(image);
            double product = 0;
            for (int i = 0; i < expected.size(); i++) {
                product += (double) expected.at(i) * actual.at(i);
            }
            return product == 0 ? 0 : product / (expected.norm() * actual.norm());
        }

        /** Returns the real image on the left and the reconstruction on the right, [C, N, 2N]. */
        public FloatTensor sideBySide() {
            return real.image().beside(image);
        }

        private FloatTensor detail(FloatTensor of) {
            return real.unlabelled().blanked(of.plus(-1, real.withImage(of).classMeans()), 0);
        }
    }

    /**
     * How well a group of slices was reconstructed.
     *
     * @param correlation the mean {@link Reconstruction#correlation}
     * @param error the squared error of the detail, divided by the squared real detail; 1 for images without detail
     */
    public record Score(double correlation, double error) {

        /** Keeps the error positive and finite. It is far below the square of one grey level. */
        private static final double EPSILON = 1e-6;

        public static Score of(List<Reconstruction> reconstructions) {
            double correlation = 0;
            double error = EPSILON;
            double detail = EPSILON;
            for (Reconstruction one : reconstructions) {
                FloatTensor expected = one.detail(one.real().image());
                correlation += one.correlation() / reconstructions.size();
                error += Math.pow(one.detail(one.image()).plus(-1, expected).norm(), 2);
                detail += Math.pow(expected.norm(), 2);
            }
            return new Score(correlation, error / detail);
        }
    }
}

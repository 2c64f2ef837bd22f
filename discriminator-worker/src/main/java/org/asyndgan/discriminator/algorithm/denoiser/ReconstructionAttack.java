package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.copycheck.CopyFinder;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.protocol.RunSettings;

/**
 * Reconstructs real images from their masks alone, as the centre could with a denoiser's answers.
 *
 * <p>A reconstruction is one run of the sampler without any noise. It is compared with the real image by their detail: what
 * remains of each after subtracting its own mean in every class. A denoiser that has memorised its patients reconstructs
 * them better than unseen ones.
 */
public final class ReconstructionAttack {

    /** About the number of slices that are attacked per group of patients, unless it has more patients. */
    private static final int SLICES = 32;

    private static final int MAX_PATIENTS = 128;
    private static final int ROUNDS = 8;
    private static final int BATCH_SIZE = 8;

    private ReconstructionAttack() {}

    /** Chooses at most {@code max} evenly spaced targets; only slices with a label, if there are any. */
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

    /** Reconstructs equally many slices of each patient, given their mask ids.  */
    static List<Reconstruction> of(RunSettings run, SliceDenoiser denoiser, List<List<String>> patients) {
        int slicesPerPatient = Math.max(1, SLICES / patients.size());
        List<String> ids = EvenlySpaced.of(patients, MAX_PATIENTS).stream()
                .flatMap(own -> targets(run, own, denoiser.masks()::draftSample, slicesPerPatient).stream())
                .toList();
        List<Reconstruction> reconstructions = new ArrayList<>();
        for (int first = 0; first < ids.size(); first += BATCH_SIZE) {
            List<String> part = ids.subList(first, Math.min(ids.size(), first + BATCH_SIZE));
            List<TrainingSample> real = part.stream()
                    .map(denoiser.masks()::draftSample)
                    .map(denoiser.rare()::hiddenInMask)
                    .toList();
            FloatTensor images = denoiser.reconstruct(real, ROUNDS);
            for (int row = 0; row < real.size(); row++) {
                reconstructions.add(new Reconstruction(part.get(row), real.get(row), images.row(row)));
            }
        }
        return reconstructions;
    }

    /** Counts the reconstructions that the copy check takes for a copy of any real image. */
    public static long countCopies(List<Reconstruction> reconstructions, CopyFinder finder) {
        return reconstructions.stream()
                .filter(one -> finder.isCopy(one.real().withImage(one.image()), one.mask()))
                .count();
    }

    /** Returns the image minus its class means, and 0 in unknown pixels. */
    static FloatTensor detail(TrainingSample sample) {
        return sample.unlabelled().blanked(sample.image().plus(-1, sample.classMeans()), 0);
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
            return ReconstructionAttack.detail(real.withImage(of));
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

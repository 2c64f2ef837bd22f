package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.nn.diffusion.NoiseSchedule;

/**
 * Measures whether a denoiser has learnt what the site's images look like for a given mask.
 *
 * <p>The sampler chooses an image's layout at its highest noise levels, so a denoiser that predicts poorly there generates
 * clouds. Each half D therefore predicts labelled slices x of the other half's patients, and is compared with a reference r:
 *
 * <pre>gain = 1 − Σ var(D − x) / Σ var(r − x)</pre>
 *
 * <p>The sums run over the slices, and each variance over the known pixels of a region. It ignores a slice's brightness,
 * which differs between patients, and which neither the mask nor the layout can tell. The gain is at most 1, and at most 0 if
 * nothing has been learnt that holds for other patients. It does not depend on the run's guidance.
 *
 * <p>One of two predictions must gain enough, because each underrates some usable denoisers.
 *
 * @param fromMasks of D(μ) at the highest noise level, over the flat image μ of the site's mean intensities. It is low if the
 *     contrasts vary much between patients
 * @param fromNoise of D(x + 3 n), over the pre-trained network's answer. It is low if the structures are so large that any
 *     network sees them through that noise
 */
public record StyleCheck(Gain fromMasks, Gain fromNoise) {

    /** docs/experiments.md has the error rates of both limits. */
    private static final double MIN_GAIN = 0.2;
    /** Lower, because little of the variance within a lesion can be predicted: usable denoisers of gliomas gain only 0.2 there. */
    private static final double MIN_GAIN_NEAR_LABELS = 0.1;

    /** The start is public, so the change of a few steps might be inverted into the images from which it came. */
    private static final long MIN_STEPS = 12;

    /** Earlier weights gain on noise merely by learning the site's range of intensities, as in CT. */
    private static final long MIN_STEPS_FOR_NOISE = 50;

    private static final float SIGMA = 3;

    /** About the number of slices per half, unless it has more patients. */
    private static final int SLICES = 40;

    /** How many pixels of the draft around a label count as near it. */
    private static final int REACH = 3;

    /** The gains are NaN if no known pixel varies. */
    public static StyleCheck of(PatientSplit split, SliceDenoiser denoiser) {
        var random = new SplittableRandom(1);
        var fromMasks = new Comparison(new ArrayList<>(), new ArrayList<>());
        var fromNoise = new Comparison(new ArrayList<>(), new ArrayList<>());
        for (int half = 0; half < PatientSplit.HALVES; half++) {
            SliceDenoiser own = denoiser.half(half);
            List<DraftSlice> unseen = LazyList.concat(ReconstructionAttack.targets(
                    SliceKind.LABELLED, denoiser.slices(), split.halves().get(1 - half), SLICES));
            for (List<DraftSlice> real : LazyList.partition(unseen, DenoiserData.BATCH_SIZE)) {
                FloatTensor flat = denoiser.meanImages(real);
                FloatTensor noisy = DraftSlice.images(real).plus(SIGMA, Diffusion.noise(random, flat.shape()));
                FloatTensor predicted = denoised(own, real, flat, NoiseSchedule.DEFAULT.sigma(0));
                fromMasks.add(errors(own, real, predicted), errors(own, real, flat));
                FloatTensor restored = denoised(own, real, noisy, SIGMA);
                FloatTensor ofPretrained = denoised(own.untrained(), real, noisy, SIGMA);
                fromNoise.add(errors(own, real, restored), errors(own, real, ofPretrained));
            }
        }
        return new StyleCheck(fromMasks.gain(), fromNoise.gain());
    }

    private static FloatTensor denoised(SliceDenoiser by, List<DraftSlice> real, FloatTensor images, float sigma) {
        float[] sigmas = new float[real.size()];
        Arrays.fill(sigmas, sigma);
        List<DraftSlice> inputs =
                new LazyList<>(real.size(), row -> real.get(row).withImage(images.row(row)));
        return by.denoise(inputs, sigmas).clipped();
    }

    private static List<Errors> errors(SliceDenoiser denoiser, List<DraftSlice> real, FloatTensor images) {
        FloatTensor known = denoiser.whereKnown(images.plus(-1, DraftSlice.images(real)), real, Float.NaN);
        int firstLabelled = denoiser.slices().rare().firstLabelled();
        return IntStream.range(0, real.size())
                .mapToObj(row -> Errors.of(
                        known.row(row), surroundings(real.get(row).sample().labels(), firstLabelled)))
                .toList();
    }

    /** Marks the pixels that are at most {@link #REACH} rows and columns from a label. */
    private static boolean[] surroundings(LabelMap labels, int firstLabelled) {
        int width = labels.width();
        boolean[] isNear = new boolean[labels.size()];
        for (int p = 0; p < isNear.length; p++) {
            if (labels.at(p) >= firstLabelled) {
                int left = Math.max(0, p % width - REACH);
                int right = Math.min(width, p % width + REACH + 1);
                int bottom = Math.min(labels.height(), p / width + REACH + 1);
                for (int row = Math.max(0, p / width - REACH); row < bottom; row++) {
                    Arrays.fill(isNear, row * width + left, row * width + right, true);
                }
            }
        }
        return isNear;
    }

    /** Whether either prediction gains enough. The first steps never pass. */
    public boolean passes(long keptStep) {
        return keptStep >= MIN_STEPS
                && (fromMasks.suffices() || (keptStep >= MIN_STEPS_FOR_NOISE && fromNoise.suffices()));
    }

    StyleVerdict verdict(long keptStep) {
        return new StyleVerdict(passes(keptStep), description(keptStep));
    }

    private String description(long keptStep) {
        if (keptStep < MIN_STEPS) {
            return "Weights from fewer than " + MIN_STEPS + " steps are never used, whatever their images show.";
        }
        if (Double.isNaN(fromMasks.overall())) {
            return "Its style could not be measured, because the site's slices are blank or not annotated.";
        }
        return String.format(
                Locale.ROOT,
                "In predicting the other half's images, each half gains %s from their masks alone, and %s from strong noise"
                        + " (one pair must reach %.2f and %.2f; the second counts from step %d).",
                fromMasks,
                fromNoise,
                MIN_GAIN_NEAR_LABELS,
                MIN_GAIN,
                MIN_STEPS_FOR_NOISE);
    }

    /**
     * The share of the reference's error that a prediction removes.
     *
     * @param nearLabels in and around the labelled structures, or in the whole slices if there are none. It stays low if the
     *     denoiser ignores the masks
     * @param overall the mean of that and of the whole slices' gain. The latter alone would fail surroundings that are only texture
     */
    public record Gain(double nearLabels, double overall) {

        boolean suffices() {
            return nearLabels >= MIN_GAIN_NEAR_LABELS && overall >= MIN_GAIN;
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "%.2f near the labels and %.2f overall", nearLabels, overall);
        }
    }

    private record Comparison(List<Errors> ofPredictions, List<Errors> ofReferences) {

        void add(List<Errors> predictions, List<Errors> references) {
            ofPredictions.addAll(predictions);
            ofReferences.addAll(references);
        }

        Gain gain() {
            double whole = gainIn(Errors::whole);
            double near = gainIn(Errors::nearLabels);
            return Double.isNaN(near) ? new Gain(whole, whole) : new Gain(near, (near + whole) / 2);
        }

        private double gainIn(ToDoubleFunction<Errors> region) {
            double left = ofPredictions.stream().mapToDouble(region).sum();
            double before = ofReferences.stream().mapToDouble(region).sum();
            return before == 0 ? Double.NaN : 1 - left / before;
        }
    }

    /** The variances of one slice's error, summed over its channels; 0 for a region without known pixels. */
    private record Errors(double nearLabels, double whole) {

        /** @param differences [C, N, N], and NaN where they are unknown */
        static Errors of(FloatTensor differences, boolean[] isNear) {
            return new Errors(variance(differences, p -> isNear[p]), variance(differences, _ -> true));
        }

        private static double variance(FloatTensor differences, IntPredicate region) {
            double sum = 0;
            for (int c = 0; c < differences.dim(0); c++) {
                FloatTensor channel = differences.row(c);
                double[] known = IntStream.range(0, channel.size())
                        .filter(region)
                        .mapToDouble(channel::at)
                        .filter(value -> !Double.isNaN(value))
                        .toArray();
                double mean = Arrays.stream(known).average().orElse(0);
                sum += Arrays.stream(known)
                        .map(value -> (value - mean) * (value - mean))
                        .average()
                        .orElse(0);
            }
            return sum;
        }
    }
}

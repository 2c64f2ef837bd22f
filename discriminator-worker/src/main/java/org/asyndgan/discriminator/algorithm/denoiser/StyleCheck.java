package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.diffusion.NoiseSchedule;

/**
 * Measures whether a denoiser has learnt what the site's images look like for a given mask.
 *
 * <p>Each half D predicts labelled slices x of the other half's patients from their masks and context alone. The prediction is
 * the sampler's first step without its noise, D(μ) at the highest level, where μ is the flat image of the site's mean
 * intensities. That step chooses an image's layout, so a denoiser that predicts no better than μ generates clouds.
 *
 * <pre>explained = 1 − Σ |D(μ) − x|² / Σ |μ − x|²</pre>
 *
 * <p>The sums run over the slices, and |·|² is the mean square in the known pixels of a region. This share of the variance is
 * at most 1, and at most 0 if nothing has been learnt that holds for other patients. It depends on neither chance nor guidance.
 *
 * @param nearLabels the share in and around the labelled structures. It stays low if the denoiser ignores the masks
 * @param overall the mean of that and of the whole slices' share. The latter alone would fail surroundings that are only texture
 */
public record StyleCheck(double nearLabels, double overall) {

    /** For both shares. docs/experiments.md has its error rates. */
    private static final double MIN_EXPLAINED = 0.25;

    /** The start is public, so the change of a few steps might be inverted into the images from which it came. */
    private static final long MIN_STEPS = 12;

    /** About the number of slices per half, unless it has more patients. */
    private static final int SLICES = 40;

    /** How many pixels of the draft around a label count as near it. */
    private static final int REACH = 3;

    /** Both shares are NaN if no known pixel varies. Without any label that the denoiser has learnt, both are that of the whole slices. */
    public static StyleCheck of(PatientSplit split, SliceDenoiser denoiser) {
        List<Errors> ofPredictions = new ArrayList<>();
        List<Errors> ofMeans = new ArrayList<>();
        for (int half = 0; half < PatientSplit.HALVES; half++) {
            List<DraftSlice> unseen = LazyList.concat(ReconstructionAttack.targets(
                    SliceKind.LABELLED, denoiser.slices(), split.halves().get(1 - half), SLICES));
            for (List<DraftSlice> real : LazyList.partition(unseen, DenoiserData.BATCH_SIZE)) {
                FloatTensor flat = denoiser.meanImages(real);
                ofPredictions.addAll(errors(denoiser, real, predict(denoiser.half(half), real, flat)));
                ofMeans.addAll(errors(denoiser, real, flat));
            }
        }
        double whole = explained(ofPredictions, ofMeans, Errors::whole);
        double near = explained(ofPredictions, ofMeans, Errors::nearLabels);
        return Double.isNaN(near) ? new StyleCheck(whole, whole) : new StyleCheck(near, (near + whole) / 2);
    }

    private static FloatTensor predict(SliceDenoiser half, List<DraftSlice> real, FloatTensor flat) {
        float[] sigmas = new float[real.size()];
        Arrays.fill(sigmas, NoiseSchedule.DEFAULT.sigma(0));
        List<DraftSlice> inputs =
                new LazyList<>(real.size(), row -> real.get(row).withImage(flat.row(row)));
        return half.denoise(inputs, sigmas).clipped();
    }

    private static double explained(List<Errors> ofPredictions, List<Errors> ofMeans, ToDoubleFunction<Errors> region) {
        double variance = ofMeans.stream().mapToDouble(region).sum();
        return variance == 0
                ? Double.NaN
                : 1 - ofPredictions.stream().mapToDouble(region).sum() / variance;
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

    /** Whether both shares reach the limit. The first steps never pass. */
    public boolean passes(long keptStep) {
        return keptStep >= MIN_STEPS && nearLabels >= MIN_EXPLAINED && overall >= MIN_EXPLAINED;
    }

    StyleVerdict verdict(long keptStep) {
        return new StyleVerdict(passes(keptStep), description(keptStep));
    }

    private String description(long keptStep) {
        if (keptStep < MIN_STEPS) {
            return "Weights from fewer than " + MIN_STEPS + " steps are never used, whatever their images show.";
        }
        if (Double.isNaN(overall)) {
            return "Its style could not be measured, because the site's slices are blank or not annotated.";
        }
        return String.format(
                Locale.ROOT,
                "From their masks alone, each half predicts the other half's images with an explained variance of %.2f near the"
                        + " labels, and %.2f overall (at least %.2f needed for both).",
                nearLabels,
                overall,
                MIN_EXPLAINED);
    }

    /** The mean squared errors of one slice; 0 for a region without known pixels. */
    private record Errors(double nearLabels, double whole) {

        /** @param differences [C, N, N], and NaN where they are unknown */
        static Errors of(FloatTensor differences, boolean[] isNear) {
            return new Errors(
                    meanSquare(
                            differences, IntStream.range(0, differences.size()).filter(i -> isNear[i % isNear.length])),
                    meanSquare(differences, IntStream.range(0, differences.size())));
        }

        private static double meanSquare(FloatTensor values, IntStream positions) {
            return positions
                    .mapToDouble(i -> values.at(i) * values.at(i))
                    .filter(square -> !Double.isNaN(square))
                    .average()
                    .orElse(0);
        }
    }
}

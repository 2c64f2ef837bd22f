package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.OutlineDetail;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Warp;
import org.asyndgan.nn.diffusion.BodyMeans;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.protocol.RunSettings;

/** The real samples that a denoiser trains on, at the draft's size, and what one pass over them measures. Immutable. */
final class DenoiserData {

    private static final double MAX_RADIANS = 0.15;
    private static final double MAX_LOG_SCALE = 0.12;

    /** As a fraction of the side, like {@link #DEFORMATION}. */
    private static final double MAX_SHIFT = 0.05;

    /** The standard deviation of the displacement at each of {@link #KNOTS}² evenly spaced points. */
    private static final double DEFORMATION = 0.0125;

    private static final int KNOTS = 6;

    static final int BATCH_SIZE = 8;

    /** The outside of the body counts as constant if this fraction of it is black, away from the outline. */
    private static final double MIN_BLACK = 0.98;

    /** Some tissue lies beyond a coarse outline: around skull-stripped brains, it is almost 2 % of the outside. */
    private static final double MIN_BLACK_IF_COARSE = 0.95;

    private final RunSettings run;
    private final DraftSlices slices;

    /** For each half, each mask id once, and once more if the mask has a label. */
    private final List<List<String>> lots = List.of(new ArrayList<>(), new ArrayList<>());

    private final float[] classWeights;
    private final BodyMeans means;

    DenoiserData(RunSettings run, SharedMasks masks, PatientSplit split) {
        this.run = run;
        this.slices = new DraftSlices(run, masks, split.rare());
        Set<String> empty = new HashSet<>();
        var totals = new Totals(run.classes(), run.channels(), masks.hasBodies());
        for (int half = 0; half < PatientSplit.HALVES; half++) {
            for (String id : split.masksOf(half)) {
                TrainingSample sample = split.rare().hidden(masks.draftSample(id));
                totals.add(sample);
                if (!sample.hasForeground()) {
                    empty.add(id);
                }
                lots.get(half).addAll(Collections.nCopies(hasLabel(run, sample.labels()) ? 2 : 1, id));
            }
        }
        this.classWeights = Diffusion.classWeights(totals.pixels);
        this.means =
                totals.means(masks, run.image().outline() == OutlineDetail.COARSE ? MIN_BLACK_IF_COARSE : MIN_BLACK);
        // The denoiser's answer for these is fixed, so they teach nothing.
        for (List<String> ids : lots) {
            if (means.isOutsideConstant() && !empty.containsAll(ids)) {
                ids.removeIf(empty::contains);
            }
        }
    }

    DraftSlices slices() {
        return slices;
    }

    /** Whether a mask shows more than background and body. */
    static boolean hasLabel(RunSettings run, LabelMap mask) {
        int firstLabel = run.image().body() ? BodyMask.BODY + 1 : 1;
        return Arrays.stream(mask.histogram()).skip(firstLabel).sum() > 0;
    }

    BodyMeans means() {
        return means;
    }

    /** Samples a batch of one half with replacement, slices without a label at half the odds. It shows no rare class. */
    List<DraftSlice> batch(int half, SplittableRandom random, boolean isAugmented) {
        List<String> ids = lots.get(half);
        List<DraftSlice> batch = new ArrayList<>();
        while (batch.size() < BATCH_SIZE) {
            DraftSlice real = slices.real(ids.get(random.nextInt(ids.size())));
            DraftSlice slice = real.with(slices.rare().hidden(real.sample()));
            batch.add(isAugmented ? augmented(slice, random) : slice);
        }
        return batch;
    }

    private DraftSlice augmented(DraftSlice slice, SplittableRandom random) {
        Dihedral symmetry = run.image().symmetry().sample(random);
        Warp warp = warp(run.geometry().draftSize(), random);
        return slice.transformed(symmetry::of, symmetry::of).transformed(warp::bicubic, warp::majority);
    }

    /** Returns a random rotation, scaling, shift and smooth deformation of a square. */
    static Warp warp(int side, SplittableRandom random) {
        double radians = random.nextDouble(-MAX_RADIANS, MAX_RADIANS);
        double scale = StrictMath.exp(random.nextDouble(-MAX_LOG_SCALE, MAX_LOG_SCALE));
        double down = side * random.nextDouble(-MAX_SHIFT, MAX_SHIFT);
        double right = side * random.nextDouble(-MAX_SHIFT, MAX_SHIFT);
        var warp = new Warp(side, side, radians, scale, down, right);
        warp.displace(KNOTS, side * DEFORMATION, random);
        return warp;
    }

    float[] classWeights() {
        return classWeights.clone();
    }

    private static final class Totals {

        private final int channels;
        private final boolean hasBodies;
        private final long[] pixels;
        private final long[] knownPixels;
        private final double[] sums;
        private long outside;
        private long black;

        Totals(int classes, int channels, boolean hasBodies) {
            this.hasBodies = hasBodies;
            this.channels = channels;
            this.pixels = new long[classes];
            this.knownPixels = new long[BodyMeans.REGIONS];
            this.sums = new double[BodyMeans.REGIONS * channels];
        }

        void add(TrainingSample sample) {
            LabelMap labels = sample.labels();
            for (int p = 0; p < labels.size(); p++) {
                int k = labels.at(p);
                pixels[k]++;
                if (!sample.unlabelled().isUnknown(p)) {
                    int region = BodyMeans.regionOf(k, hasBodies);
                    knownPixels[region]++;
                    float brightest = -1;
                    for (int c = 0; c < channels; c++) {
                        float value = sample.image().at(c * labels.size() + p);
                        sums[region * channels + c] += value;
                        brightest = Math.max(brightest, value);
                    }
                    if (isFarOutside(labels, p)) {
                        outside++;
                        black += brightest == -1 ? 1 : 0;
                    }
                }
            }
        }

        /** Whether a pixel and its four neighbours are of class 0. Resampling mixes the pixels at the outline. */
        private static boolean isFarOutside(LabelMap labels, int p) {
            int width = labels.width();
            return p >= width
                    && p + width < labels.size()
                    && labels.at(p) + labels.at(p - 1) + labels.at(p + 1) + labels.at(p - width) + labels.at(p + width)
                            == 0;
        }

        /** A region without known pixels is grey, and a channel that the site lacks is black. */
        BodyMeans means(SharedMasks masks, double minBlack) {
            boolean isBlack = hasBodies && outside > 0 && black >= minBlack * outside;
            FloatTensor values = FloatTensor.generate(
                    i -> isBlack && i < channels ? -1 : sums[i] / Math.max(1, knownPixels[i / channels]),
                    BodyMeans.REGIONS,
                    channels,
                    1,
                    1);
            return new BodyMeans(masks.blanked(values, -1).reshape(BodyMeans.REGIONS, channels), hasBodies, isBlack);
        }
    }
}

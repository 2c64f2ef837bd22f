package org.asyndgan.discriminator.algorithm.copycheck;

import static org.asyndgan.discriminator.algorithm.copycheck.GreyGrid.BORDER;
import static org.asyndgan.discriminator.algorithm.copycheck.GreyGrid.SIDE;
import static org.asyndgan.discriminator.algorithm.copycheck.GreyGrid.dot;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.TrainingSample;

/**
 * The detail of a real image that its mask does not explain, for correlation with other images. Immutable.
 *
 * <p>The image is band-pass filtered to suppress noise and shading. Then everything that a generator can infer from the
 * mask, such as bright nuclei or the skull along the outline of a head, is removed: pixels are grouped into regions by
 * class and by distance from the class border, and both the region means and the filter's response to them are
 * subtracted. Unknown pixels count as a class. The regions are formed both on the grid and at the image's own size,
 * because resampling leaves a pattern along every border that depends only on the mask. The correlation is weighted towards pixels where the real image has detail, so that noise on an empty
 * background does not hide a copy.
 *
 * <p>The real image's strongest edges are left out. Unrelated patients share them, such as a skull or the border of an
 * X-ray, and they would otherwise decide the correlation alone.
 *
 * <p>White noise that makes up a fraction f of the other image's detail lowers the correlation by the factor √(1 − f), so
 * the correlation is divided by that (Spearman's correction for attenuation). An image's grain g is the fraction of its
 * detail that the {@link NoiseEstimator} takes for noise. With the real image's own grain g₀, a noisy copy has
 * g = (1 − f) g₀ + f. An image that is no grainier than the real one is not corrected.
 */
final class ImageDetail {

    /** All pixels farther than this from a class border share one region. */
    private static final int MAX_DEPTH = 7;

    /** Border pixels are grouped by how many of their 8 neighbours are in other classes, the rest by depth. */
    private static final int REGIONS_PER_BORDER = 8 + MAX_DEPTH + 1;

    /** The region of the pixels that are left out. Those of the classes follow it. */
    private static final short STRONG_EDGE = 0;

    /** Detail whose root mean square is below this value (a tenth of a grey level) is rounding noise. Faint images have a lower limit. */
    private static final double MIN_DETAIL = 0.1 / 127.5;

    /** A place with this many times the mean energy of the image's detail is a strong edge. */
    private static final double EDGE_ENERGY = 2.5;

    /** The largest f. Chosen on CT with strong noise, where strangers then came no closer than without noise. */
    private static final double MAX_NOISE = 0.85;

    /** The lower limit of 1 − g₀, because added noise cannot be told from a real image that is itself like noise. */
    private static final double MIN_SMOOTHNESS = 0.5;

    private final short[] regions;
    private final int regionCount;
    private final double minEnergy;

    private final ImageAligner aligner;

    /** The filter's responses to the region means: orthogonal, and of unit length unless they are zero. */
    private final List<float[]> maskResponses = new ArrayList<>();

    private final float[] weights = new float[SIDE * SIDE];

    /** The weighted detail, normalised to unit length; zero if the mask explains the whole image. */
    private final float[] detail;

    private final NoiseEstimator noise;

    /** The sum of the squared weights, without the strong edges. */
    private final double squaredWeights;

    private final double ownGrain;

    /**
     * Takes the mean of a range of a square sample's channels.
     *
     * @param edgeRounds how often the strongest of the remaining edges are left out
     */
    ImageDetail(TrainingSample real, int firstChannel, int channels, int edgeRounds) {
        int size = real.labels().width();
        int[] classes = new int[size * size];
        Arrays.setAll(
                classes,
                p -> real.unlabelled().isUnknown(p)
                        ? real.labels().classes()
                        : real.labels().at(p));
        int[] onGrid = new int[SIDE * SIDE];
        Arrays.setAll(onGrid, p -> classes[centre(p / SIDE, size) * size + centre(p % SIDE, size)]);
        regions = regions(onGrid, SIDE);
        // The unknown pixels are one more class.
        regionCount = 1 + 2 * (real.labels().classes() + 1) * REGIONS_PER_BORDER;
        float[] pixels = GreyGrid.resampled(real.image(), firstChannel, channels, SIDE);
        DoubleSummaryStatistics range =
                IntStream.range(0, pixels.length).mapToDouble(p -> pixels[p]).summaryStatistics();
        minEnergy = Math.pow(MIN_DETAIL * Math.min(1, range.getMax() - range.getMin()), 2);
        aligner = new ImageAligner(pixels);
        List<float[]> fromMask = new ArrayList<>();
        if (size != SIDE) {
            float[] means =
                    regionMeans(GreyGrid.resampled(real.image(), firstChannel, channels, size), regions(classes, size));
            fromMask.add(GreyGrid.resampled(FloatTensor.adopt(means, 1, size, size), 0, 1, SIDE));
        }
        fromMask.add(regionMeans(pixels, regions));
        fitResponses(fromMask);
        for (int round = 0; round < edgeRounds; round++) {
            markStrongEdges(energy(beyondMask(pixels)));
            // Otherwise the edges would remain in the region means and the responses that are subtracted elsewhere.
            fitResponses(fromMask);
        }
        float[] unweighted = beyondMask(pixels);
        double meanSquare = dot(unweighted, unweighted) / unweighted.length;
        if (meanSquare > minEnergy) {
            float[] energy = energy(unweighted);
            for (int y = BORDER; y < SIDE - BORDER; y++) {
                for (int p = y * SIDE + BORDER; p < (y + 1) * SIDE - BORDER; p++) {
                    weights[p] = (float) Math.sqrt(Math.max(0, energy[p]) / (energy[p] + meanSquare));
                }
            }
        }
        float[] weighted = product(weights, unweighted);
        detail = normalised(weighted);
        var grid = new GreyGrid(pixels);
        noise = new NoiseEstimator(grid, p -> regions[p] != STRONG_EDGE && depth(regions[p]) >= NoiseEstimator.RADIUS);
        squaredWeights = IntStream.range(0, weights.length)
                .filter(p -> regions[p] != STRONG_EDGE)
                .mapToDouble(p -> weights[p] * weights[p])
                .sum();
        ownGrain = grain(grid, weighted);
    }

    private void fitResponses(List<float[]> fromMask) {
        maskResponses.clear();
        fromMask.forEach(image -> maskResponses.add(normalised(beyondMask(image))));
    }

    private static float[] energy(float[] detail) {
        return GreyGrid.blurred(product(detail, detail), SIDE, 3);
    }

    private void markStrongEdges(float[] energy) {
        double meanWhereNotFlat = IntStream.range(0, energy.length)
                .mapToDouble(p -> energy[p])
                .filter(value -> value > minEnergy)
                .average()
                .orElse(0);
        float[] isStrong = new float[energy.length];
        for (int p = 0; p < energy.length; p++) {
            isStrong[p] = energy[p] > EDGE_ENERGY * meanWhereNotFlat ? 1 : 0;
        }
        // The filter's response to an edge is still strong in the neighbouring pixels.
        float[] shareOfNeighbours = GreyGrid.blurred(isStrong, SIDE, 1);
        for (int p = 0; p < energy.length; p++) {
            if (Math.round(9 * shareOfNeighbours[p]) > 0) {
                regions[p] = STRONG_EDGE;
            }
        }
    }

    /** Returns the absolute correlation of the detail, in [0, 1], maximised over poses and shifts of up to three pixels. */
    double correlation(List<GreyGrid> poses) {
        GreyGrid near = aligner.toNearestPixel(poses);
        // A strong edge that leaves the patch can mislead the alignment, so the image is also tried as it is.
        GreyGrid unmoved = poses.get(0);
        return Math.max(correlation(near, aligner.toFraction(near)), correlation(unmoved, unmoved.shifted(0, 0)));
    }

    /** The grain is measured in the image before its alignment to a fraction of a pixel, which smooths it. */
    private double correlation(GreyGrid image, float[] aligned) {
        float[] other = product(weights, beyondMask(aligned));
        double excess = (grain(image, other) - ownGrain) / Math.max(MIN_SMOOTHNESS, 1 - ownGrain);
        double noiseShare = Math.clamp(excess, 0, MAX_NOISE);
        return Math.min(1, Math.abs(dot(detail, normalised(other))) / Math.sqrt(1 - noiseShare));
    }

    private double grain(GreyGrid image, float[] weightedDetail) {
        double energy = dot(weightedDetail, weightedDetail);
        return energy == 0 ? 0 : noise.bandVariance(image) * squaredWeights / energy;
    }

    private float[] beyondMask(float[] pixels) {
        float[] rest = filtered(pixels);
        for (float[] response : maskResponses) {
            rest = minus(rest, (float) dot(rest, response), response);
        }
        return rest;
    }

    /** The band-pass filtered image, minus its mean in each region; 0 at strong edges. */
    private float[] filtered(float[] pixels) {
        float[] band = GreyGrid.bandPass(pixels);
        for (int p = 0; p < band.length; p++) {
            band[p] = regions[p] == STRONG_EDGE ? 0 : band[p];
        }
        return minus(band, 1, regionMeans(band, regions));
    }

    /** Replaces each pixel by the mean of its region. */
    private float[] regionMeans(float[] pixels, short[] regionOf) {
        double[] sums = new double[regionCount];
        int[] sizes = new int[regionCount];
        for (int p = 0; p < pixels.length; p++) {
            sums[regionOf[p]] += pixels[p];
            sizes[regionOf[p]]++;
        }
        for (int region = 0; region < sums.length; region++) {
            if (sizes[region] > 0) {
                sums[region] /= sizes[region];
            }
        }
        float[] means = new float[pixels.length];
        for (int p = 0; p < pixels.length; p++) {
            means[p] = (float) sums[regionOf[p]];
        }
        return means;
    }

    /** The vector scaled to norm 1, or 0 if it holds only rounding errors. */
    private static float[] normalised(float[] vector) {
        double norm = Math.sqrt(dot(vector, vector));
        return minus(new float[vector.length], norm < 1e-3 ? 0 : (float) (-1 / norm), vector);
    }

    /** Returns a − factor · b. */
    private static float[] minus(float[] a, float factor, float[] b) {
        float[] difference = new float[a.length];
        for (int i = 0; i < a.length; i++) {
            difference[i] = a[i] - factor * b[i];
        }
        return difference;
    }

    private static float[] product(float[] a, float[] b) {
        float[] product = new float[a.length];
        for (int i = 0; i < a.length; i++) {
            product[i] = a[i] * b[i];
        }
        return product;
    }

    /** The region of each pixel of a square. Borders with a higher class and with a lower class are separate regions. */
    private static short[] regions(int[] classes, int side) {
        int[] depth = new int[classes.length];
        int[] foreign = new int[classes.length];
        int[] facesHigher = new int[classes.length];
        for (int y = 0; y < side; y++) {
            int[] rows = {inside(y - 1, side) * side, y * side, inside(y + 1, side) * side};
            for (int x = 0, p = y * side; x < side; x++, p++) {
                int left = inside(x - 1, side);
                int right = inside(x + 1, side);
                int own = classes[p];
                for (int row : rows) {
                    int a = classes[row + left];
                    int b = classes[row + x];
                    int c = classes[row + right];
                    if (a != own || b != own || c != own) {
                        foreign[p] += (a != own ? 1 : 0) + (b != own ? 1 : 0) + (c != own ? 1 : 0);
                        facesHigher[p] |= a > own || b > own || c > own ? 1 : 0;
                    }
                }
                depth[p] = foreign[p] > 0 ? 0 : MAX_DEPTH;
            }
        }
        // The two passes of the city-block distance transform.
        for (int step : new int[] {1, -1}) {
            int first = step > 0 ? 0 : side - 1;
            for (int y = first; y >= 0 && y < side; y += step) {
                for (int x = first; x >= 0 && x < side; x += step) {
                    int p = y * side + x;
                    int beside = x == first ? p : p - step;
                    int across = y == first ? p : p - step * side;
                    int nearer = depth[beside] < depth[across] ? beside : across;
                    if (depth[nearer] + 1 < depth[p]) {
                        depth[p] = depth[nearer] + 1;
                        facesHigher[p] = facesHigher[nearer];
                    }
                }
            }
        }
        short[] regions = new short[classes.length];
        for (int p = 0; p < regions.length; p++) {
            int position = depth[p] == 0 ? foreign[p] - 1 : 8 + depth[p];
            regions[p] = (short) (1 + (2 * classes[p] + facesHigher[p]) * REGIONS_PER_BORDER + position);
        }
        return regions;
    }

    private static int depth(short region) {
        return Math.max(0, (region - 1) % REGIONS_PER_BORDER - 8);
    }

    private static int inside(int index, int side) {
        return Math.clamp(index, 0, side - 1);
    }

    /** The middle of the rows or columns that {@link GreyGrid#of} averages. */
    private static int centre(int gridIndex, int size) {
        return (gridIndex * size / SIDE + (gridIndex + 1) * size / SIDE) / 2;
    }
}

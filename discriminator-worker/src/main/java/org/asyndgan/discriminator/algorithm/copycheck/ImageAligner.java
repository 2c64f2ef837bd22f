package org.asyndgan.discriminator.algorithm.copycheck;

import static org.asyndgan.discriminator.algorithm.copycheck.GreyGrid.SIDE;

import java.util.List;

/**
 * Aligns other images with one real image, to a fraction of a pixel. Immutable.
 *
 * <p>It uses all edges, also those that {@link ImageDetail} leaves out. They survive noise best, and a stranger's faint
 * detail cannot choose the shift at which it happens to correlate.
 */
final class ImageAligner {

    /** Keeps the interpolation within the padding of a {@link GreyGrid}. */
    private static final float MAX_FRACTION = 0.99f;

    /** The half-size, high-pass filtered image. */
    private final float[] coarseEdges;

    /** The image, band-pass filtered twice, so that the other image need not be filtered. */
    private final float[] fineEdges;

    /** Takes the row-major pixels of a {@link GreyGrid}. */
    ImageAligner(float[] pixels) {
        coarseEdges = GreyGrid.highPass(GreyGrid.halved(pixels, SIDE), SIDE / 2);
        float[] band = GreyGrid.bandPass(pixels);
        float[] inner = new float[band.length];
        for (int y = GreyGrid.BORDER; y < SIDE - GreyGrid.BORDER; y++) {
            int first = y * SIDE + GreyGrid.BORDER;
            System.arraycopy(band, first, inner, first, SIDE - 2 * GreyGrid.BORDER);
        }
        fineEdges = GreyGrid.bandPass(inner);
    }

    /** Returns the pose whose edges match best, after a shift of up to two whole pixels. */
    GreyGrid toNearestPixel(List<GreyGrid> poses) {
        return afterBestStep(List.of(afterBestStep(poses)));
    }

    private GreyGrid afterBestStep(List<GreyGrid> poses) {
        GreyGrid bestPose = poses.get(0);
        int bestShift = 0;
        double best = -1;
        for (GreyGrid pose : poses) {
            float[] products = pose.halvedProducts(coarseEdges);
            for (int shift = 0; shift < products.length; shift++) {
                if (Math.abs(products[shift]) > best) {
                    best = Math.abs(products[shift]);
                    bestPose = pose;
                    bestShift = shift;
                }
            }
        }
        return bestPose.moved(bestShift / 3 - 1, bestShift % 3 - 1);
    }

    /** Returns the pixels of an image that is aligned {@link #toNearestPixel}, shifted by the remaining fraction. */
    float[] toFraction(GreyGrid image) {
        double centre = product(image, 0, 0);
        return image.interpolated(
                vertex(product(image, -1, 0), centre, product(image, 1, 0)),
                vertex(product(image, 0, -1), centre, product(image, 0, 1)));
    }

    private double product(GreyGrid image, int top, int left) {
        return GreyGrid.dot(fineEdges, image.shifted(top, left));
    }

    /** The position of the vertex of the parabola through the values at −1, 0 and 1. */
    private static float vertex(double before, double centre, double after) {
        double curvature = 2 * centre - before - after;
        double position = curvature == 0 ? 0 : (after - before) / (2 * curvature);
        return (float) Math.clamp(position, -MAX_FRACTION, MAX_FRACTION);
    }
}

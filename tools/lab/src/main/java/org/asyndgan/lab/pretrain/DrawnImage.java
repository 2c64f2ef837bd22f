package org.asyndgan.lab.pretrain;

import static org.asyndgan.lab.pretrain.Shapes.PIXELS;
import static org.asyndgan.lab.pretrain.Shapes.SIDE;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.ClassLayout;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.diffusion.BodyMeans;
import org.asyndgan.nn.diffusion.PretrainedWeights;

/**
 * A random image that resembles a medical one only in its edges and textures, with all that a denoiser is told about it.
 *
 * <p>It has layers of patches, ridges, cells and organs, sometimes inside a body with a rim. Some layers are labelled, and
 * their labels are often a little off, as an annotator's are. It depends only on its seed.
 */
final class DrawnImage {

    private static final ClassLayout CLASSES = new ClassLayout(PretrainedWeights.ARCHITECTURE.labels() + 1, true);
    private static final int MAX_CELLS = 70;

    /** The maps of a {@link org.asyndgan.imaging.image.SliceContext}: the height, and the labels above and below. */
    private static final int CONTEXT_MAPS = 3;

    private final Shapes random;
    private final Canvas canvas;
    private final boolean isSlice;
    private final byte[] classes = new byte[PIXELS];
    private final float[] context = new float[CONTEXT_MAPS * PIXELS];
    private final FloatTensor image;
    private final BodyMeans means;

    DrawnImage(SplittableRandom seed, int channels) {
        random = new Shapes(seed);
        canvas = new Canvas(random, channels);
        isSlice = random.chance(0.5);
        Arrays.fill(classes, (byte) BodyMask.BODY);
        float height = isSlice ? random.uniform(-0.63, 0.63) : 0;
        Arrays.fill(context, 0, PIXELS, height);

        for (int layers = random.oneOf(0, 1, 2, 2, 3, 3, 4, 5, 6, 7); layers > 0; layers--) {
            addUnlabelledLayer();
        }
        for (int layers = random.oneOf(0, 1, 1, 1, 1, 2, 3); layers > 0; layers--) {
            addLabelledLayer(CLASSES.classOf(random.oneOf(1, 1, 1, 2, 2, 3, 4)));
        }
        boolean hasBody = random.chance(isSlice ? 0.7 : 0.3);
        boolean isOutlineShared = hasBody && random.chance(0.6);
        if (hasBody) {
            addBody(height, isOutlineShared);
        }
        if (random.chance(0.6)) {
            canvas.window();
        }
        image = canvas.image();
        means = means(isOutlineShared, isOutlineShared && random.chance(0.5));
    }

    /** The image, [C, N, N] in [−1, 1]. */
    FloatTensor image() {
        return image;
    }

    /** The mask, with a body class and the labels of the pre-trained network. */
    LabelMap mask() {
        return LabelMap.of(SIDE, SIDE, CLASSES.classes(), classes);
    }

    /** Where the image lies in an imaginary volume, [3, N, N]; 0 for a picture. */
    FloatTensor context() {
        return FloatTensor.of(context, CONTEXT_MAPS, SIDE, SIDE);
    }

    /** The means of an imaginary site, which differ from those of the image. */
    BodyMeans means() {
        return means;
    }

    private void addUnlabelledLayer() {
        float opacity = random.chance(0.7) ? 1 : random.uniform(0.3, 1);
        if (random.chance(0.6)) {
            canvas.paint(random.chance(0.5) ? random.patches() : random.ridges(), canvas.tissue(), opacity);
        } else {
            addEllipses(opacity, BodyMask.BODY);
        }
    }

    private void addLabelledLayer(int label) {
        if (random.chance(0.8)) {
            addEllipses(1, label);
        } else {
            float[] shape = random.chance(0.7) ? random.patches() : random.ridges();
            canvas.paint(shape, canvas.tissue(), 1);
            annotate(shape, label);
        }
    }

    /** Adds many cells, or one to three organs. They may have a wall. */
    private void addEllipses(float opacity, int label) {
        boolean areCells = random.chance(0.45);
        float radius = areCells ? random.logUniform(1.25, 5.5) : random.logUniform(3, 18);
        int count = areCells
                ? (int) Math.min(MAX_CELLS, 1 + random.logUniform(0.02, 0.5) * PIXELS / (3 * radius * radius))
                : random.oneOf(1, 1, 1, 2, 3);
        Shapes.Ellipses ellipses = random.ellipses(count, radius, count == 1 ? 17 : SIDE / 2f);
        float[] shape = ellipses.shape();
        if (random.chance(0.35)) {
            float[] wall = random.grown(shape, random.logUniform(0.75, 7));
            canvas.paint(wall, canvas.tissue(), opacity);
            if (label != BodyMask.BODY && random.chance(0.4)) {
                annotate(wall, label + 1 < CLASSES.classes() ? label + 1 : CLASSES.firstLabelled());
            }
        }
        float[] variation = Shapes.plus(canvas.tissue(), random.uniform(0, 0.2), ellipses.shade());
        float towardsCentre = 0.2f * random.gaussian();
        for (int p = 0; p < PIXELS; p++) {
            variation[p] += shape[p] < 0 ? towardsCentre * shape[p] / radius : 0;
        }
        canvas.paint(shape, variation, opacity);
        if (label != BodyMask.BODY) {
            annotate(shape, label);
        }
    }

    private void annotate(float[] shape, int label) {
        float[] outline = random.chance(0.6) ? Shapes.plus(shape, random.uniform(0, 0.6), random.field(4.5)) : shape;
        for (int p = 0; p < PIXELS; p++) {
            classes[p] = outline[p] < 0 ? (byte) label : classes[p];
        }
        if (isSlice) {
            float growth = 2 * random.gaussian();
            addContext(1, outline, growth);
            addContext(2, outline, -growth);
        }
    }

    /** Continues a labelled shape in one direction, in which it grows or shrinks. */
    private void addContext(int map, float[] shape, float growth) {
        float[] beyond = random.grown(shape, growth - random.uniform(0, 2));
        float edgeWidth = random.logUniform(1.5, 8);
        float share = random.uniform(0.5, 1);
        for (int p = 0; p < PIXELS; p++) {
            float labelled = (float) Math.sqrt(share * Shapes.coverage(beyond[p], edgeWidth));
            context[map * PIXELS + p] = Math.max(context[map * PIXELS + p], labelled);
        }
    }

    /** Cuts out a body with up to three rims, like skin, fat and a skull. It is smaller near the ends of a volume. */
    private void addBody(float height, boolean isOutlineShared) {
        float radius = random.uniform(19, 32) * (1 - height * height);
        float[] body = random.ellipses(1, radius, 5).shape();
        float depth = 0;
        for (int rims = random.oneOf(0, 1, 2, 2, 3, 3); rims > 0; rims--) {
            float thickness = random.logUniform(0.75, 3.5);
            float[] middle = new float[PIXELS];
            for (int p = 0; p < PIXELS; p++) {
                middle[p] = Math.abs(body[p] + depth + thickness / 2);
            }
            canvas.paint(random.grown(middle, thickness / 2), canvas.tissue(), 1);
            depth += thickness;
        }
        canvas.cutOut(body);
        for (int p = 0; p < PIXELS; p++) {
            if (body[p] > -depth / 2) {
                classes[p] = (byte) (body[p] > 0 && isOutlineShared ? 0 : BodyMask.BODY);
                context[PIXELS + p] = 0;
                context[2 * PIXELS + p] = 0;
            }
        }
    }

    private BodyMeans means(boolean hasBodies, boolean isOutsideConstant) {
        int channels = image.dim(0);
        float[] means = new float[BodyMeans.REGIONS * channels];
        int[] pixels = new int[BodyMeans.REGIONS];
        for (int p = 0; p < PIXELS; p++) {
            int region = BodyMeans.regionOf(classes[p], hasBodies);
            pixels[region]++;
            for (int c = 0; c < channels; c++) {
                means[region * channels + c] += image.at(c * PIXELS + p);
            }
        }
        float offset = random.logUniform(0.04, 0.25) * random.gaussian();
        float tint = canvas.isGrey() ? 0 : random.logUniform(0.01, 0.1);
        for (int c = 0; c < channels; c++) {
            int outside = BodyMeans.OUTSIDE * channels + c;
            int inside = BodyMeans.INSIDE * channels + c;
            means[outside] = isOutsideConstant ? -1 : means[outside] / Math.max(1, pixels[BodyMeans.OUTSIDE]);
            means[inside] = means[inside] / Math.max(1, pixels[BodyMeans.INSIDE]) + offset + tint * random.gaussian();
        }
        return new BodyMeans(
                FloatTensor.adopt(means, BodyMeans.REGIONS, channels).clipped(), hasBodies, isOutsideConstant);
    }
}

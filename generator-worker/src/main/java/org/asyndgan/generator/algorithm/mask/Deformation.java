package org.asyndgan.generator.algorithm.mask;

import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * Renders a shape through a smooth random map, which is too weak to change its topology much.
 *
 * <p>Each coordinate of the shape is a sum of one function of each coordinate of the image: a linear map plus a few waves.
 */
final class Deformation {

    private static final int WAVES = 3;

    /** Thicker slices, in pixels, are not tilted: a structure that ends between two of them would be cut open. */
    private static final double MAX_TILTED_SLICE = 3;

    private final double strength;
    private final double rotation;
    private final boolean tiltsSlices;

    /** Creates a deformation whose displacements are about {@code strength} standard deviations of the shape. */
    Deformation(double strength, double rotation, double sliceDistance) {
        this.rotation = rotation;
        this.strength = strength;
        this.tiltsSlices = sliceDistance <= MAX_TILTED_SLICE;
    }

    /** A nearly normal number between -3 and 3. Unlike {@code nextGaussian}, it is the same in every JDK. */
    static double normal(SplittableRandom random) {
        return 2 * (random.nextDouble() + random.nextDouble() + random.nextDouble()) - 3;
    }

    /** Fills the box with a deformed shape; the pose is in the voxels of the box. */
    void render(Shape shape, Pose pose, Voxels box, SplittableRandom random) {
        double angle = rotation * normal(random);
        double sine = StrictMath.sin(angle);
        double cosine = StrictMath.cos(angle);
        double aspect = Math.max(0.5, Math.min(2, pose.spread(2) / pose.spread(1)));
        double[][] slopes = {{1, 0, 0}, {0, cosine, sine * aspect}, {0, -sine / aspect, cosine}};
        double[][][] terms = new double[3][3][];
        for (int to = 0; to < 3; to++) {
            for (int from = 0; from < 3; from++) {
                boolean isFixed = box.depth == 1 ? to == 0 || from == 0 : to == 0 && from > 0 && !tiltsSlices;
                double size = isFixed ? 0 : strength;
                double slope = slopes[to][from] + (to == from ? 0 : size * bounded(random));
                terms[to][from] = term(pose, from, box.length(from), slope, size, random);
            }
        }
        for (int row = 0; row < box.depth * box.height; row++) {
            int z = row / box.height;
            int y = row % box.height;
            double deep = terms[0][0][z] + terms[0][1][y];
            double down = terms[1][0][z] + terms[1][1][y];
            double right = terms[2][0][z] + terms[2][1][y];
            for (int x = 0; x < box.width; x++) {
                box.labels[row * box.width + x] =
                        (byte) shape.classAt(deep + terms[0][2][x], down + terms[1][2][x], right + terms[2][2][x]);
            }
        }
    }

    private static double[] term(
            Pose pose, int axis, int length, double slope, double strength, SplittableRandom random) {
        double[] offsets = new double[length];
        Arrays.setAll(offsets, i -> (i + 0.5 - pose.centre(axis)) / pose.spread(axis));

        double[] term = new double[length];
        Arrays.setAll(term, i -> slope * offsets[i]);
        for (int wave = 1; wave <= WAVES; wave++) {
            double frequency = wave + 0.5 * random.nextDouble();
            double amplitude = strength * bounded(random) / (wave * wave);
            double phase = 2 * Math.PI * random.nextDouble();
            Arrays.setAll(term, i -> term[i] + amplitude * StrictMath.sin(frequency * offsets[i] + phase));
        }
        return term;
    }

    /** A uniform number. The tails of a normal one would fold the map, and tear thin structures. */
    private static double bounded(SplittableRandom random) {
        return 3 * random.nextDouble() - 1.5;
    }

    /** A structure without a position or size. */
    interface Shape {

        /** The class at an offset from the centroid, in standard deviations; 0 outside. */
        int classAt(double deep, double down, double right);
    }
}

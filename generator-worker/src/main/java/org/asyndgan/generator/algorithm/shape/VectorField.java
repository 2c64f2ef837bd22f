package org.asyndgan.generator.algorithm.shape;

import java.util.stream.IntStream;

/** A velocity or a displacement in voxels at each cell of a grid. Mutable. */
final class VectorField {
    private static final int SQUARINGS = 2;

    private final Lattice grid;

    /** Indexed [axis][cell]. */
    private final float[][] components;

    /** Creates a field of zeros. */
    VectorField(Lattice grid) {
        this.grid = grid;
        this.components = new float[3][grid.cells];
    }

    /** One component of every cell. It is no copy. */
    float[] along(int axis) {
        return components[axis];
    }

    /** Interpolates the three components at a point into {@code vector}. */
    void sample(double z, double y, double x, float[] vector) {
        grid.sample(components, z, y, x, vector);
    }

    /** Adds a multiple of a field on the same grid, and returns this field. */
    VectorField add(float factor, VectorField other) {
        for (int axis = 0; axis < 3; axis++) {
            for (int cell = 0; cell < grid.cells; cell++) {
                components[axis][cell] += factor * other.components[axis][cell];
            }
        }
        return this;
    }

    /** The largest absolute component along an axis. */
    double max(int axis) {
        return IntStream.range(0, grid.cells)
                .mapToDouble(cell -> Math.abs(components[axis][cell]))
                .max()
                .orElseThrow();
    }

    VectorField resampled(Lattice other) {
        VectorField result = new VectorField(other);
        float[] vector = new float[3];
        other.forEach((cell, z, y, x) -> {
            sample(z, y, x, vector);
            result.addAt(cell, vector);
        });
        return result;
    }

    /** Integrates this velocity by scaling and squaring. The displacement does not fold, and that of -v undoes it. */
    VectorField flow() {
        VectorField move = new VectorField(grid).add(1f / (1 << SQUARINGS), this);
        float[] further = new float[3];
        for (int i = 0; i < SQUARINGS; i++) {
            VectorField half = new VectorField(grid).add(1, move);
            grid.forEach((cell, z, y, x) -> {
                half.sample(z + half.along(0)[cell], y + half.along(1)[cell], x + half.along(2)[cell], further);
                move.addAt(cell, further);
            });
        }
        return move;
    }

    private void addAt(int cell, float[] vector) {
        for (int axis = 0; axis < 3; axis++) {
            components[axis][cell] += vector[axis];
        }
    }
}

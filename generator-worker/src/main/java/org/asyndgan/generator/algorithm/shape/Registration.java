package org.asyndgan.generator.algorithm.shape;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * Registers cases to their common mean by log-domain demons on signed distance maps (Vercauteren et al. 2008).
 *
 * <p>Case i at x + flow(vᵢ)(x) resembles the mean at x, and the velocities vᵢ sum to zero.
 */
final class Registration {

    /** The factor by which each level's grid is coarser than the last, and its number of iterations. */
    private static final int[][] LEVELS = {{4, 10}, {2, 8}, {1, 4}};

    /** Distances are clipped at this many cells. */
    private static final double REACH = 3;

    /** The variances, in cells², by which each update and then the velocity are smoothed. */
    private static final double FLUID = 2;

    private static final double ELASTIC = 0.22;

    /** Further classes share a channel with another. */
    private static final int MAX_CHANNELS = 16;

    private final Lattice grid;
    private final double[] spacing;
    private final List<AtlasMember> members;
    private final Pose mean;
    private final float cellSize;

    /** The distances [member][channel][cell] after aligning the poses; a channel that a member lacks is empty. */
    private final float[][][] distances;

    private Registration(Lattice grid, double[] spacing, List<AtlasMember> members, Pose mean, int[] classes) {
        this.grid = grid;
        this.spacing = spacing;
        this.members = members;
        this.mean = mean;
        this.cellSize = (float) Math.max(grid.step(1), grid.step(2));
        this.distances =
                members.stream().map(member -> channels(member, classes)).toArray(float[][][]::new);
    }

    /** Returns each member's velocity on the grid, which is in the coordinates of the mean pose. */
    static List<VectorField> velocities(
            Lattice grid, double[] spacing, List<AtlasMember> members, Pose mean, int[] classes) {
        List<VectorField> velocities = new ArrayList<>(Collections.nCopies(members.size(), new VectorField(grid)));
        for (int[] level : LEVELS) {
            Lattice current = grid.coarsened(level[0]);
            velocities.replaceAll(velocity -> velocity.resampled(current));
            var registration = new Registration(current, spacing, members, mean, classes);
            for (int iteration = 0; iteration < level[1]; iteration++) {
                registration.improve(velocities);
            }
        }
        return velocities;
    }

    private float[][] channels(AtlasMember member, int[] classes) {
        float[][] channels = new float[Math.min(MAX_CHANNELS, classes.length)][0];
        for (int i = 0; i < classes.length; i++) {
            DistanceMap map = member.maps().get(classes[i]);
            if (map != null) {
                int channel = i % MAX_CHANNELS;
                if (channels[channel].length == 0) {
                    channels[channel] = new float[grid.cells];
                    Arrays.fill(channels[channel], (float) (REACH * cellSize));
                }
                grid.forEach((cell, z, y, x) -> channels[channel][cell] = (float) Math.max(
                        -REACH * cellSize, Math.min(channels[channel][cell], member.distance(map, mean, z, y, x))));
            }
        }
        return channels;
    }

    private void improve(List<VectorField> velocities) {
        int count = members.size();
        float[][] trusts = new float[count][grid.cells];
        float[][][] moved = new float[count][][];
        Arrays.setAll(moved, i -> warp(i, velocities.get(i).flow(), trusts[i]));
        float[][] target = new float[distances[0].length][];
        Arrays.setAll(target, channel -> average(moved, trusts, channel));
        VectorField drift = new VectorField(grid);
        for (int i = 0; i < count; i++) {
            pull(velocities.get(i), moved[i], trusts[i], target);
            drift.add(1f / count, velocities.get(i));
        }
        velocities.forEach(velocity -> velocity.add(-1, drift));
    }

    /** Returns a member's displaced channels, and fills in how far each cell can be trusted. */
    private float[][] warp(int member, VectorField move, float[] trust) {
        float[][] source = distances[member];
        float[][] warped = Arrays.stream(source).map(float[]::clone).toArray(float[][]::new);
        float[][] from = Arrays.stream(source).filter(field -> field.length > 0).toArray(float[][]::new);
        float[][] to = Arrays.stream(warped).filter(field -> field.length > 0).toArray(float[][]::new);
        float[] values = new float[from.length];
        grid.forEach((cell, z, y, x) -> {
            double slice = z + move.along(0)[cell];
            double row = y + move.along(1)[cell];
            double column = x + move.along(2)[cell];
            trust[cell] = members.get(member).trust(mean, slice, row, column);
            grid.sample(from, slice, row, column, values);
            for (int i = 0; i < values.length; i++) {
                to[i][cell] = values[i];
            }
        });
        return warped;
    }

    private float[] average(float[][][] moved, float[][] trusts, int channel) {
        float[] mean = new float[grid.cells];
        float[] total = new float[grid.cells];
        for (int i = 0; i < moved.length; i++) {
            for (int cell = 0; cell < moved[i][channel].length; cell++) {
                total[cell] += trusts[i][cell];
                mean[cell] += (moved[i][channel][cell] - mean[cell]) * trusts[i][cell] / total[cell];
            }
        }
        return mean;
    }

    /** Adds the demons' step towards the target, error · slope / (slope² + (error / 2 cells)²), to a velocity. */
    private void pull(VectorField velocity, float[][] moved, float[] trust, float[][] target) {
        float[][] force = new float[3][grid.cells];
        float[] norm = new float[grid.cells];
        for (int channel = 0; channel < moved.length; channel++) {
            float[] own = moved[channel];
            float[] wanted = target[channel];
            for (int cell = 0; cell < own.length; cell++) {
                // Only outlines pull: the weight is close to exp(-(distance / cell)²).
                float gap = Math.min(Math.abs(own[cell]), Math.abs(wanted[cell])) / (2 * cellSize);
                if (gap < 1) {
                    float root = (1 - gap * gap) * (1 - gap * gap);
                    float weight = trust[cell] * root * root;
                    float error = wanted[cell] - own[cell];
                    norm[cell] += weight * error * error / (4 * cellSize * cellSize);
                    for (int axis = grid.size(0) == 1 ? 1 : 0; axis < 3; axis++) {
                        float slope = meanSlope(own, wanted, cell, axis);
                        force[axis][cell] += weight * error * slope;
                        norm[cell] += weight * slope * slope;
                    }
                }
            }
        }
        grid.smooth(norm, FLUID);
        for (int axis = grid.size(0) == 1 ? 1 : 0; axis < 3; axis++) {
            grid.smooth(force[axis], FLUID);
            for (int cell = 0; cell < norm.length; cell++) {
                velocity.along(axis)[cell] += (float) (force[axis][cell] / (norm[cell] + 0.02) / spacing[axis]);
            }
            grid.smooth(velocity.along(axis), ELASTIC);
        }
    }

    private float meanSlope(float[] one, float[] other, int cell, int axis) {
        int at = grid.coordinate(cell, axis);
        int back = at > 0 ? 1 : 0;
        int forth = at < grid.size(axis) - 1 ? 1 : 0;
        int before = cell - back * grid.stride(axis);
        int after = cell + forth * grid.stride(axis);
        double run = 2 * Math.max(1, back + forth) * grid.step(axis) * spacing[axis];
        return (float) ((one[after] + other[after] - one[before] - other[before]) / run);
    }
}

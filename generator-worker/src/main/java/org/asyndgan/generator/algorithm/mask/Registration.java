package org.asyndgan.generator.algorithm.mask;

import java.util.Arrays;
import java.util.List;

/**
 * Registers cases to their common mean by log-domain demons on signed distance maps (Vercauteren et al. 2008).
 *
 * <p>Case i at x + flow(vᵢ)(x) resembles the mean at x, and the velocities vᵢ sum to zero. A velocity or displacement
 * is an array [axis][cell] in voxels.
 */
final class Registration {

    /** The factor by which each level's grid is coarser than the last, and its number of iterations. */
    private static final int[][] LEVELS = {{4, 10}, {2, 8}, {1, 4}};

    /** Distances are clipped at this many cells. */
    private static final double REACH = 3;

    /** The variances, in cells², by which each update and then the velocity are smoothed. */
    private static final double FLUID = 2;

    private static final double ELASTIC = 0.22;
    private static final int SQUARINGS = 2;

    /** Further classes share a channel with another. */
    private static final int MAX_CHANNELS = 16;

    private final Lattice grid;
    private final double[] spacing;
    private final List<Atlas.Member> members;
    private final Pose mean;
    private final float cellSize;

    /** The distances [member][channel][cell] after aligning the poses; a channel that a member lacks is empty. */
    private final float[][][] distances;

    private Registration(Lattice grid, double[] spacing, List<Atlas.Member> members, Pose mean, int[] classes) {
        this.grid = grid;
        this.spacing = spacing;
        this.members = members;
        this.mean = mean;
        this.cellSize = (float) Math.max(grid.step(1), grid.step(2));
        this.distances =
                members.stream().map(member -> channels(member, classes)).toArray(float[][][]::new);
    }

    /** Returns each member's velocity on the grid, which is in the coordinates of the mean pose. */
    static float[][][] velocities(
            Lattice grid, double[] spacing, List<Atlas.Member> members, Pose mean, int[] classes) {
        Lattice previous = grid.coarsened(LEVELS[0][0]);
        float[][][] velocities = new float[members.size()][3][previous.cells];
        for (int[] level : LEVELS) {
            Lattice current = grid.coarsened(level[0]);
            for (int i = 0; i < velocities.length; i++) {
                velocities[i] = current.resampled(velocities[i], previous);
            }
            var registration = new Registration(current, spacing, members, mean, classes);
            for (int iteration = 0; iteration < level[1]; iteration++) {
                registration.improve(velocities);
            }
            previous = current;
        }
        return velocities;
    }

    /** Integrates a velocity by scaling and squaring. The displacement does not fold, and that of -v undoes it. */
    static float[][] flow(Lattice grid, float[][] velocity) {
        float[][] move = new float[3][grid.cells];
        for (int axis = 0; axis < 3; axis++) {
            addScaled(move[axis], velocity[axis], 1f / (1 << SQUARINGS));
        }
        float[] further = new float[3];
        for (int i = 0; i < SQUARINGS; i++) {
            float[][] half = {move[0].clone(), move[1].clone(), move[2].clone()};
            grid.forEach((cell, z, y, x) -> {
                grid.sample(half, z + half[0][cell], y + half[1][cell], x + half[2][cell], further);
                for (int axis = 0; axis < 3; axis++) {
                    move[axis][cell] += further[axis];
                }
            });
        }
        return move;
    }

    static void addScaled(float[] sum, float[] field, float factor) {
        for (int cell = 0; cell < sum.length; cell++) {
            sum[cell] += factor * field[cell];
        }
    }

    private float[][] channels(Atlas.Member member, int[] classes) {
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

    private void improve(float[][][] velocities) {
        int count = members.size();
        float[][] trusts = new float[count][grid.cells];
        float[][][] moved = new float[count][][];
        Arrays.setAll(moved, i -> warp(i, flow(grid, velocities[i]), trusts[i]));
        float[][] target = new float[distances[0].length][];
        Arrays.setAll(target, channel -> average(moved, trusts, channel));
        float[][] drift = new float[3][grid.cells];
        for (int i = 0; i < count; i++) {
            pull(velocities[i], moved[i], trusts[i], target);
            for (int axis = 0; axis < 3; axis++) {
                addScaled(drift[axis], velocities[i][axis], 1f / count);
            }
        }
        for (float[][] velocity : velocities) {
            for (int axis = 0; axis < 3; axis++) {
                addScaled(velocity[axis], drift[axis], -1);
            }
        }
    }

    /** Returns a member's displaced channels, and fills in how far each cell can be trusted. */
    private float[][] warp(int member, float[][] move, float[] trust) {
        float[][] source = distances[member];
        float[][] warped = Arrays.stream(source).map(float[]::clone).toArray(float[][]::new);
        float[][] from = Arrays.stream(source).filter(field -> field.length > 0).toArray(float[][]::new);
        float[][] to = Arrays.stream(warped).filter(field -> field.length > 0).toArray(float[][]::new);
        float[] values = new float[from.length];
        grid.forEach((cell, z, y, x) -> {
            trust[cell] = members.get(member).trust(mean, z + move[0][cell], y + move[1][cell], x + move[2][cell]);
            grid.sample(from, z + move[0][cell], y + move[1][cell], x + move[2][cell], values);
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
    private void pull(float[][] velocity, float[][] moved, float[] trust, float[][] target) {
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
                velocity[axis][cell] += (float) (force[axis][cell] / (norm[cell] + 0.02) / spacing[axis]);
            }
            grid.smooth(velocity[axis], ELASTIC);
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

package org.asyndgan.unet.dice;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import org.asyndgan.imaging.image.DistanceTransform;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.imaging.image.VoxelCentres;

/** The distance from each voxel of the true {@link MaskSurface} of one case to the predicted one, and back. */
final class SurfaceDistances {

    /** A header's spacing is rounded, which must not push a distance of exactly the tolerance beyond it. */
    private static final double ROUNDING = 1e-5;

    private final VoxelCentres grid;

    /** Infinite if the other mask is empty. */
    private final double[] fromTruth;

    private final double[] fromPrediction;

    SurfaceDistances(BitSet truth, BitSet prediction, Unlabelled unlabelled, VoxelCentres grid) {
        int[] actual = new MaskSurface(truth, unlabelled, grid).voxels();
        int[] found = new MaskSurface(prediction, unlabelled, grid).voxels();
        if ((actual.length == 0 && !truth.isEmpty()) || (found.length == 0 && !prediction.isEmpty())) {
            // A mask fills all that is annotated around it, so the end of the annotation is its only surface.
            actual = new MaskSurface(truth, Unlabelled.NONE, grid).voxels();
            found = new MaskSurface(prediction, Unlabelled.NONE, grid).voxels();
        }
        this.grid = grid;
        this.fromTruth = distances(actual, found, grid);
        this.fromPrediction = distances(found, actual, grid);
    }

    private static double[] distances(int[] from, int[] to, VoxelCentres grid) {
        return to.length == 0
                ? Arrays.stream(from).mapToDouble(_ -> Double.POSITIVE_INFINITY).toArray()
                : DistanceTransform.toNearest(from, to, grid);
    }

    /** Pools the surfaces of one patient's cases, which share a unit. Returns nothing if all their masks are empty. */
    static Optional<SurfaceScore> score(List<SurfaceDistances> cases) {
        double[] fromTruth = pooled(cases, one -> one.fromTruth);
        double[] fromPrediction = pooled(cases, one -> one.fromPrediction);
        long all = (long) fromTruth.length + fromPrediction.length;
        if (all == 0) {
            return Optional.empty();
        }
        long near = cases.stream()
                .flatMapToDouble(
                        one -> DoubleStream.concat(Arrays.stream(one.fromTruth), Arrays.stream(one.fromPrediction)))
                .filter(distance -> distance <= SurfaceScore.TOLERANCE + ROUNDING)
                .count();
        return Optional.of(new SurfaceScore(
                (double) near / all,
                Math.max(percentile95(fromTruth), percentile95(fromPrediction)),
                cases.getFirst().grid.unit(),
                fromPrediction.length == 0 ? 1 : 0,
                fromTruth.length == 0 ? 1 : 0));
    }

    private static double[] pooled(List<SurfaceDistances> cases, Function<SurfaceDistances, double[]> direction) {
        return cases.stream()
                .flatMapToDouble(one -> {
                    double diagonal = one.grid.diagonal();
                    return Arrays.stream(direction.apply(one)).map(distance -> Math.min(distance, diagonal));
                })
                .sorted()
                .toArray();
    }

    /** Interpolates linearly between ranks, as {@code torch.quantile} does; 0 without values. */
    private static double percentile95(double[] sorted) {
        if (sorted.length == 0) {
            return 0;
        }
        double rank = 0.95 * (sorted.length - 1);
        double below = sorted[(int) rank];
        return below + (rank - (int) rank) * (sorted[(int) Math.ceil(rank)] - below);
    }
}

package org.asyndgan.unet.region;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.unet.region.Pieces.Piece;
import org.asyndgan.unet.region.TrainedRegion.Organ;

/**
 * Finds the place in a predicted mask at which the organs lie as they do in the training. Elsewhere a U-Net finds false
 * organs, which can be larger than the true ones, but not arranged like them.
 *
 * <p>Each large piece proposes an origin o, which mean shift (Comaniciu and Meer 2002) refines. A voxel p of an organ with
 * centre c and spread s has the weight exp(−|(p − o − c) / s|² / 2). The fit of an origin is the mean share of their usual
 * volumes that the organs have near their places, in [0, 1].
 */
final class RegionSearch {

    private static final int MAX_POINTS = 2000;
    private static final int PROPOSALS = 60;
    private static final int MIN_PROPOSALS_PER_ORGAN = 2;
    private static final int ITERATIONS = 15;

    /** The mean weight of a solid organ's voxels, if it is at its place. */
    private static final double USUAL_WEIGHT = 0.3;

    private final Pieces pieces;
    private final List<Cloud> clouds = new ArrayList<>();

    RegionSearch(TrainedRegion region, LabelMap mask, Pieces pieces) {
        this.pieces = pieces;
        int[] counts = mask.histogram();
        List<List<Integer>> chosen = IntStream.range(0, mask.classes())
                .<List<Integer>>mapToObj(_ -> new ArrayList<>())
                .toList();
        long[] seen = new long[mask.classes()];
        for (int p = 0; p < mask.size(); p++) {
            int k = mask.at(p);
            if (k > 0 && seen[k]++ * MAX_POINTS >= (long) chosen.get(k).size() * counts[k]) {
                chosen.get(k).add(p);
            }
        }
        for (Organ organ : region.organs()) {
            List<Integer> positions = chosen.get(organ.index());
            double volume = counts[organ.index()] * pieces.voxelVolume();
            clouds.add(new Cloud(organ, positions, volume / Math.max(1, positions.size()) / organ.volume()));
        }
    }

    /** The origin that fits best; empty if the mask has no organ. */
    Optional<Match> best() {
        int perOrgan = Math.max(MIN_PROPOSALS_PER_ORGAN, PROPOSALS / clouds.size());
        return clouds.stream()
                .flatMap(cloud -> pieces.of(cloud.organ.index()).stream()
                        .limit(perOrgan)
                        .map(piece -> refined(proposal(cloud.organ, piece))))
                .max(Comparator.comparingDouble(Match::fit));
    }

    private static double[] proposal(Organ organ, Piece piece) {
        return IntStream.range(0, Pieces.AXES)
                .mapToDouble(axis -> piece.centre(axis) - organ.centre().get(axis))
                .toArray();
    }

    private Match refined(double[] origin) {
        for (int i = 0; i < ITERATIONS; i++) {
            double[] pulls = new double[Pieces.AXES];
            double[] weights = new double[Pieces.AXES];
            clouds.forEach(cloud -> cloud.pull(origin, pulls, weights));
            for (int axis = 0; axis < Pieces.AXES; axis++) {
                origin[axis] += weights[axis] > 0 ? pulls[axis] / weights[axis] : 0;
            }
        }
        return new Match(
                List.of(origin[0], origin[1], origin[2]),
                clouds.stream()
                        .mapToDouble(cloud -> cloud.share(origin))
                        .average()
                        .orElseThrow());
    }

    /** The piece with the most weight at an organ's place; empty if hardly any of the organ is there. */
    Optional<Piece> mainPiece(Organ organ, Match match) {
        Cloud cloud =
                clouds.stream().filter(one -> one.organ.equals(organ)).findAny().orElseThrow();
        double[] origin =
                match.origin().stream().mapToDouble(Double::doubleValue).toArray();
        Map<Integer, Double> weights = new HashMap<>();
        for (int i = 0; i < cloud.numbers.length; i++) {
            weights.merge(cloud.numbers[i], cloud.weight(i, origin), Double::sum);
        }
        return pieces.of(organ.index()).stream()
                .filter(piece -> weights.getOrDefault(piece.number(), 0.0) > 0)
                .max(Comparator.comparingDouble(piece -> weights.get(piece.number())));
    }

    /** A place for the region, in the coordinates of {@link Pieces}. */
    record Match(List<Double> origin, double fit) {}

    /** Evenly spaced voxels of one organ. */
    private final class Cloud {

        /** A voxel beyond this many spreads has no weight. */
        private static final double REACH = 5;

        private final Organ organ;
        private final int[] numbers;

        /** The origin that would put each voxel at the organ's centre, [axis][voxel]. */
        private final double[][] votes = new double[Pieces.AXES][];

        private final double[] spread;
        private final double sharePerVoxel;

        Cloud(Organ organ, List<Integer> positions, double sharePerVoxel) {
            this.organ = organ;
            this.numbers = positions.stream().mapToInt(pieces::numberAt).toArray();
            this.spread =
                    organ.spread().stream().mapToDouble(Double::doubleValue).toArray();
            this.sharePerVoxel = sharePerVoxel;
            Arrays.setAll(
                    votes,
                    axis -> positions.stream()
                            .mapToDouble(p ->
                                    pieces.coordinate(p, axis) - organ.centre().get(axis))
                            .toArray());
        }

        double weight(int voxel, double[] origin) {
            double squares = 0;
            for (int axis = 0; axis < Pieces.AXES; axis++) {
                double distance = (votes[axis][voxel] - origin[axis]) / spread[axis];
                squares += distance * distance;
            }
            return squares > REACH * REACH ? 0 : StrictMath.exp(-squares / 2);
        }

        /** At most 1, so that one large false organ cannot outweigh several true ones. */
        double share(double[] origin) {
            return Math.min(
                    1,
                    shareOf(IntStream.range(0, numbers.length)
                            .mapToDouble(voxel -> weight(voxel, origin))
                            .sum()));
        }

        private double shareOf(double weight) {
            return weight * sharePerVoxel / USUAL_WEIGHT;
        }

        /** Adds its shift of the origin. An organ counts less along an axis in which it is long. */
        void pull(double[] origin, double[] pulls, double[] weights) {
            double[] sums = new double[Pieces.AXES];
            double total = 0;
            for (int voxel = 0; voxel < numbers.length; voxel++) {
                double weight = weight(voxel, origin);
                total += weight;
                for (int axis = 0; axis < Pieces.AXES; axis++) {
                    sums[axis] += weight * (votes[axis][voxel] - origin[axis]);
                }
            }
            for (int axis = 0; total > 0 && axis < Pieces.AXES; axis++) {
                double weight = Math.min(1, shareOf(total)) / (spread[axis] * spread[axis]);
                pulls[axis] += weight * sums[axis] / total;
                weights[axis] += weight;
            }
        }
    }
}

package org.asyndgan.generator.algorithm.shape;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** Where the real pieces of one class lie in one host, as offsets from its {@linkplain Canvas#reference reference}. */
final class Positions {

    /** With fewer pieces, a new one may lie anywhere in its host. */
    private static final int MIN_PIECES = 4;

    /** A neighbourhood has at least this many cases and this share of all, so that it gives no case's position away. */
    private static final int MIN_NEIGHBOURS = 10;

    private static final double MIN_SHARE = 0.125;

    private final List<Position> known = new ArrayList<>();

    void add(int caseIndex, Piece piece, Pose host) {
        known.add(new Position(
                caseIndex,
                piece.volume(),
                IntStream.range(0, 3)
                        .mapToObj(axis -> host.offset(axis, piece.extent.centre(axis)))
                        .toList()));
    }

    /** The mean and the deviation of all positions. */
    Pose overall() {
        return distributionOf(known);
    }

    /**
     * The mean and the deviation of the positions around a random piece of about this volume. One distribution for all would
     * put most lesions between the places that they prefer, such as on the midline of a brain.
     */
    Pose neighbourhood(long volume, SplittableRandom random) {
        List<Position> similar = nearest(other -> Statistics.logRatio((double) other.volume(), (double) volume));
        return similar.size() < MIN_NEIGHBOURS
                ? overall()
                : distributionOf(nearest(similar.get(random.nextInt(similar.size()))::distanceTo));
    }

    /** Takes at most one piece of each case. */
    private List<Position> nearest(ToDoubleFunction<Position> distance) {
        Comparator<Position> order = Comparator.comparingDouble(distance);
        Map<Integer, Position> byCase = new TreeMap<>();
        known.forEach(one -> byCase.merge(one.caseIndex(), one, BinaryOperator.minBy(order)));
        return byCase.values().stream()
                .sorted(order)
                .limit(Math.max(MIN_NEIGHBOURS, Math.round(MIN_SHARE * byCase.size())))
                .toList();
    }

    private static Pose distributionOf(List<Position> positions) {
        return positions.size() < MIN_PIECES
                ? new Pose(axis -> 0, axis -> 1)
                : new Pose(
                        axis -> Statistics.mean(positions, one -> one.offsets().get(axis)),
                        axis -> 0.02
                                + Statistics.deviation(
                                        positions, one -> one.offsets().get(axis)));
    }

    private record Position(int caseIndex, long volume, List<Double> offsets) {

        double distanceTo(Position other) {
            double squares = 0;
            for (int axis = 0; axis < offsets.size(); axis++) {
                double difference = offsets.get(axis) - other.offsets.get(axis);
                squares += difference * difference;
            }
            return Math.sqrt(squares);
        }
    }
}

package org.asyndgan.generator.algorithm.shape;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.Seed;

/** The positions and sizes of an {@link Atlas}'s members, from which new ones are mixed. Immutable. */
final class PoseModel {
    final Pose mean;

    private final List<Integer> cases;
    private final List<Trend> centres = new ArrayList<>();
    private final List<Trend> spreads = new ArrayList<>();

    PoseModel(List<AtlasMember> members) {
        this.cases = members.stream().map(AtlasMember::index).toList();
        this.mean = new Pose(
                axis -> Statistics.mean(members, member -> member.pose().centre(axis)),
                axis -> Statistics.mean(members, member -> member.pose().spread(axis)));
        IntStream.range(0, 3).forEach(axis -> {
            centres.add(new Trend(
                    members,
                    axis,
                    member -> member.frame().offset(axis, member.pose().centre(axis))));
            spreads.add(new Trend(
                    members, axis, member -> StrictMath.log(member.pose().spread(axis))));
        });
    }

    /** One weight per member. The seed orders the cases alike in every atlas, so that a large body gets large organs. */
    double[] weights(Seed signs) {
        List<Integer> order = cases.stream()
                .sorted(Comparator.comparingLong(index -> signs.at(index).value()))
                .toList();
        return cases.stream()
                .mapToDouble(index -> Statistics.balancedWeight(order.indexOf(index), cases.size()))
                .toArray();
    }

    /** The pose with these weights in an image. */
    Pose sample(Pose frame, double[] weights) {
        return new Pose(
                axis -> frame.position(axis, centres.get(axis).sample(frame.spread(axis), weights)),
                axis -> StrictMath.exp(spreads.get(axis).sample(frame.spread(axis), weights)));
    }

    /** The number of parameters of the pose with these signs that lie outside the members' range. */
    long outliers(Seed signs) {
        double[] weights = weights(signs);
        return Stream.concat(centres.stream(), spreads.stream())
                .filter(trend -> trend.isOutlier(weights))
                .count();
    }

    /** A parameter of the pose as a linear function of the logarithm of the image's length, and each member's residual. */
    private static final class Trend {

        private final double meanLength;
        private final double meanValue;
        private final double slope;
        private final double[] residuals;

        Trend(List<AtlasMember> members, int axis, ToDoubleFunction<AtlasMember> value) {
            ToDoubleFunction<AtlasMember> length =
                    member -> StrictMath.log(member.frame().spread(axis));
            this.meanLength = Statistics.mean(members, length);
            this.meanValue = Statistics.mean(members, value);
            double covariance = Statistics.mean(
                    members, one -> (length.applyAsDouble(one) - meanLength) * (value.applyAsDouble(one) - meanValue));
            this.slope = covariance / (Statistics.square(Statistics.deviation(members, length)) + 1e-3);
            this.residuals = members.stream()
                    .mapToDouble(member -> value.applyAsDouble(member)
                            - expected(member.frame().spread(axis)))
                    .toArray();
        }

        private double expected(double length) {
            return meanValue + slope * (StrictMath.log(length) - meanLength);
        }

        double sample(double length, double[] weights) {
            return expected(length) + mix(weights);
        }

        boolean isOutlier(double[] weights) {
            double mix = mix(weights);
            return Arrays.stream(residuals).allMatch(one -> one < mix - 1e-6)
                    || Arrays.stream(residuals).allMatch(one -> one > mix + 1e-6);
        }

        private double mix(double[] weights) {
            return IntStream.range(0, weights.length)
                    .mapToDouble(i -> weights[i] * residuals[i])
                    .reduce(0, Double::sum);
        }
    }
}

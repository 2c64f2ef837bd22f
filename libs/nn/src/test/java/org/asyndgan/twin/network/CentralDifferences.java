package org.asyndgan.twin.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Supplier;
import org.asyndgan.twin.base.DoubleTensor;
import org.asyndgan.twin.graph.NamedTensors;

/**
 * Compares a network's derivatives with (L(x + h) − L(x − h)) / 2h in double precision, for L a random
 * linear function of the output.
 */
final class CentralDifferences {

    /**
     * Two step sizes h: a small one suffers from rounding, a large one from the kink of a ReLU. A wrong derivative
     * fails both.
     */
    private static final double[] STEPS = {1e-6, 6e-6};

    private static final double TOLERANCE = 1e-5;
    /** Derivatives smaller than this, beside outputs of about 1, are compared absolutely. */
    private static final double SMALL = 1e-3;

    /** The maximum number of elements to check, evenly spaced. */
    private static final int TRIED = 150;

    private CentralDifferences() {}

    static void check(Architecture architecture, long seed, long[] sampleSeeds, int height, int width) {
        checkInputs(architecture, seed, sampleSeeds, height, width);
        try (Network network = architecture.open(seed)) {
            NamedTensors x = ExampleTensors.inputs(architecture, 2, height, width);
            NamedTensors weights = ExampleTensors.gradients(network.forward(x, sampleSeeds));
            network.accumulateGradients(weights);
            double[] values = network.parameters().values();
            compare(
                    "parameters",
                    values,
                    network.parameters().gradients(),
                    weights,
                    () -> network.forward(x, sampleSeeds),
                    () -> network.parameters().assign(values));
        }
    }

    private static void checkInputs(Architecture architecture, long seed, long[] sampleSeeds, int height, int width) {
        try (Network network = architecture.open(seed)) {
            NamedTensors x = ExampleTensors.inputs(architecture, 2, height, width);
            x.byName().forEach((name, tensor) -> {
                NamedTensors weights = ExampleTensors.gradients(network.forward(x, sampleSeeds));
                double[] input = tensor.toArray();
                compare(
                        name,
                        input,
                        network.inputGradient(name, weights).toArray(),
                        weights,
                        () -> network.forward(x.with(name, DoubleTensor.of(input, tensor.shape())), sampleSeeds),
                        () -> {});
            });
        }
    }

    private static void compare(
            String what,
            double[] point,
            double[] gradient,
            NamedTensors weights,
            Supplier<NamedTensors> output,
            Runnable moved) {
        int stride = Math.max(1, point.length / TRIED);
        for (int i = 0; i < point.length; i += stride) {
            double expected = Double.NaN;
            double error = Double.POSITIVE_INFINITY;
            for (int tried = 0; tried < STEPS.length && error >= TOLERANCE; tried++) {
                expected = difference(point, i, STEPS[tried], weights, output, moved);
                double scale = Math.max(SMALL, Math.max(Math.abs(expected), Math.abs(gradient[i])));
                error = Math.abs(gradient[i] - expected) / scale;
            }
            assertThat(error)
                    .as(
                            "relative error of the gradient of %s[%s]: %s, by differences %s",
                            what, i, gradient[i], expected)
                    .isLessThan(TOLERANCE);
        }
    }

    private static double difference(
            double[] point, int i, double step, NamedTensors weights, Supplier<NamedTensors> output, Runnable moved) {
        double kept = point[i];
        point[i] = kept + step;
        moved.run();
        NamedTensors above = output.get();
        point[i] = kept - step;
        moved.run();
        NamedTensors below = output.get();
        point[i] = kept;
        moved.run();
        double sum = 0;
        for (String name : weights.names()) {
            sum += weightedDifference(weights.get(name), above.get(name), below.get(name));
        }
        return sum / (2 * step);
    }

    /** Subtracts first: the difference of two large sums would be mostly rounding. */
    private static double weightedDifference(DoubleTensor weights, DoubleTensor above, DoubleTensor below) {
        double sum = 0;
        for (int i = 0; i < weights.size(); i++) {
            sum += weights.at(i) * (above.at(i) - below.at(i));
        }
        return sum;
    }
}

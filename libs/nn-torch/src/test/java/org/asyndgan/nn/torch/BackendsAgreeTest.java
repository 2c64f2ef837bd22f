package org.asyndgan.nn.torch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.base.CounterRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.DiscriminatorKind;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.nn.architecture.Architectures;
import org.asyndgan.nn.architecture.GeneratorArchitecture.Options;
import org.asyndgan.nn.architecture.Refiner;
import org.asyndgan.nn.architecture.UNet;
import org.asyndgan.nn.architecture.Upscaler;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.layer.BatchShape;
import org.asyndgan.nn.network.Adam;
import org.asyndgan.nn.network.AdamSettings;
import org.asyndgan.nn.network.Architecture;
import org.asyndgan.nn.network.ExampleDiscriminator;
import org.asyndgan.nn.network.ExampleRefiner;
import org.asyndgan.nn.network.ExampleTensors;
import org.asyndgan.nn.network.Muon;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Parameters;
import org.asyndgan.nn.network.StateDictionary;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Both backends take the same steps, within rounding, with the same dropout and noise. */
class BackendsAgreeTest {

    private static final double AFTER_ONE_STEP = 1e-4;
    private static final double AFTER_TEN_STEPS = 1e-3;
    private static final int STEPS = 10;
    private static final int BATCH = 2;
    private static final int SIDE = 32;

    /**
     * A bias before a norm has a gradient of pure rounding error, which Adam amplifies. Tensors below this fraction of
     * the largest gradient are not compared after a step.
     */
    private static final double DEAD = 1e-5;

    @AfterEach
    void backToTorch() {
        Engine.use("torch", "cpu");
    }

    static Stream<Architecture> kinds() {
        return Stream.of(
                        Stream.of(GeneratorKind.values()).map(kind -> Architectures.of(kind, 2, 1, 1, 8, 2, 0.5)),
                        Stream.of(DiscriminatorKind.values()).map(kind -> Architectures.of(kind, 2, 1, 8, 2)),
                        Stream.<Architecture>of(
                                new UNet(1, 3, 8, 2),
                                new UNet(1, 3, 8, 1, 2),
                                new Refiner(new Options(3, 1, 3, 8, 2, 0, 4, /* seesMask= */ true, /* isRgb= */ true)),
                                new Upscaler(),
                                ExampleRefiner.SMALL,
                                ExampleDiscriminator.SMALL))
                .flatMap(some -> some);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("kinds")
    void takesTheSameSteps(Architecture kind) {
        List<Map<String, FloatTensor>> ofNd4j = train("nd4j", kind);
        List<Map<String, FloatTensor>> ofTorch = train("torch", kind);

        compare("before a step", ofNd4j.get(0), ofTorch.get(0), 0);
        Map<String, FloatTensor> gradient = ofNd4j.get(1);
        compare("gradient", gradient, ofTorch.get(1), AFTER_ONE_STEP);
        compareAlive("after one step", gradient, ofNd4j.get(2), ofTorch.get(2), AFTER_ONE_STEP);
        compareAlive("after ten steps", gradient, ofNd4j.get(3), ofTorch.get(3), AFTER_TEN_STEPS);
    }

    /** The denoiser's golden test covers only Muon with Nesterov momentum and without weight decay. */
    @Test
    void takesTheSameAdversarialMuonSteps() {
        compare("after Muon's steps", afterMuonSteps("nd4j"), afterMuonSteps("torch"), AFTER_ONE_STEP);
    }

    private static Map<String, FloatTensor> afterMuonSteps(String backend) {
        Engine.use(backend, "cpu");
        try (Network network =
                Architectures.of(DiscriminatorKind.PATCH, 2, 1, 8, 2).open(1)) {
            Parameters parameters = network.parameters();
            String convolutions = parameters.layout().stream()
                    .filter(tensor -> tensor.shape().size() == 4)
                    .map(Parameter::name)
                    .collect(Collectors.joining("|"));
            Muon muon = Muon.adversarial(parameters, convolutions, 10);
            for (int step = 0; step < 3; step++) {
                parameters.assignGradients(random(step, parameters.count()).toArray());
                muon.step(0.01);
            }
            return StateDictionary.of(parameters);
        }
    }

    /** Weights before all steps, gradient of the first with the output and ∂L/∂x, weights after 1 and 10. */
    private static List<Map<String, FloatTensor>> train(String backend, Architecture kind) {
        Engine.use(backend, "cpu");
        var states = new ArrayList<Map<String, FloatTensor>>();
        try (Network network = kind.open(1)) {
            spread(network);
            var adam = new Adam(network.parameters(), AdamSettings.GAN);
            states.add(StateDictionary.of(network.parameters()));
            for (int step = 1; step <= STEPS; step++) {
                NamedTensors x =
                        ExampleTensors.inputs(kind, new BatchShape(BATCH, SIDE, SIDE), shape -> random(1, shape));
                NamedTensors y = network.forward(x, 17L + step, 4711);
                NamedTensors dy = NamedTensors.generate(
                        y.names(),
                        name -> random(2, y.get(name).shape())
                                .times(1.0 / y.get(name).size()));
                network.parameters().zeroGradients();
                network.accumulateGradients(dy);
                if (step == 1) {
                    var gradients = StateDictionary.of(
                            network.parameters().layout(), network.parameters().gradients());
                    y.names().forEach(name -> gradients.put("output " + name, y.get(name)));
                    x.names().forEach(name -> gradients.put("gradient of " + name, network.inputGradient(name, dy)));
                    states.add(gradients);
                }
                adam.step(2e-4);
                if (step == 1 || step == STEPS) {
                    states.add(StateDictionary.of(network.parameters()));
                }
            }
        }
        return states;
    }

    /**
     * Initialises weights like the golden tests: scales near 1, all others away from 0. Otherwise rounding errors
     * dominate normalised maps and biases.
     */
    private static void spread(Network network) {
        float[] values = new float[network.parameters().count()];
        var random = new CounterRandom(3, 0);
        for (Parameter tensor : network.parameters().layout()) {
            int size = tensor.shape().stream().reduce(1, (a, b) -> a * b);
            boolean isScale = tensor.shape().size() == 1 && tensor.name().endsWith("weight");
            for (int i = tensor.offset(); i < tensor.offset() + size; i++) {
                values[i] = (float) ((isScale ? 1 : 0) + 0.3 * (2 * random.uniform(i) - 1));
            }
        }
        network.parameters().assign(values);
    }

    private static void compare(
            String what, Map<String, FloatTensor> expected, Map<String, FloatTensor> actual, double tolerance) {
        double floor = DEAD * largest(expected);
        assertThat(actual.keySet()).isEqualTo(expected.keySet());
        expected.forEach(
                (name, tensor) -> assertThat(difference(tensor, actual.get(name)) / Math.max(floor, tensor.norm()))
                        .as("%s, %s", what, name)
                        .isLessThanOrEqualTo(tensor.norm() < floor ? 1 : tolerance));
    }

    private static void compareAlive(
            String what,
            Map<String, FloatTensor> gradient,
            Map<String, FloatTensor> expected,
            Map<String, FloatTensor> actual,
            double tolerance) {
        double floor = DEAD * largest(gradient);
        var compared = new ArrayList<String>();
        expected.forEach((name, tensor) -> {
            if (gradient.get(name).norm() > floor) {
                compared.add(name);
                assertThat(difference(tensor, actual.get(name)) / tensor.norm())
                        .as("%s, %s", what, name)
                        .isLessThan(tolerance);
            }
        });
        assertThat(compared).hasSizeGreaterThan(expected.size() / 2);
    }

    private static double largest(Map<String, FloatTensor> gradient) {
        return gradient.values().stream().mapToDouble(FloatTensor::norm).max().orElseThrow();
    }

    private static double difference(FloatTensor expected, FloatTensor actual) {
        assertThat(actual.shape()).isEqualTo(expected.shape());
        double sum = 0;
        for (int i = 0; i < expected.size(); i++) {
            double miss = (double) actual.at(i) - expected.at(i);
            sum += miss * miss;
        }
        return Math.sqrt(sum);
    }

    private static FloatTensor random(long stream, int... shape) {
        var random = new CounterRandom(9, stream);
        return FloatTensor.generate(i -> Math.tanh(random.gaussian(i)), shape);
    }
}

package org.asyndgan.nn.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.asyndgan.base.CounterRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.AdversarialLoss;
import org.asyndgan.base.method.DiscriminatorKind;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.nn.architecture.Architectures;
import org.asyndgan.nn.architecture.UNet;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.loss.MarginalLoss;
import org.asyndgan.nn.loss.PatchLoss;
import org.junit.jupiter.api.Test;

/** Whole networks against PyTorch: src/test/golden/golden.py made the numbers. */
class GoldenTest {

    private static final double AFTER_ONE_STEP = 1e-4;
    private static final double AFTER_TEN_STEPS = 1e-3;
    private static final int STEPS = 10;
    private static final double RATE = 2e-3;

    /**
     * A bias before InstanceNorm has a gradient of pure rounding error, which Adam amplifies. Tensors below this
     * fraction of the whole gradient are not compared after a step.
     */
    private static final double DEAD = 1e-5;

    @Test
    void theGenerator() throws Exception {
        FloatTensor target = uniform(2, 1, 2, 1, 16, 16);
        var loss = Loss.ofOneOutput(y -> dot(y, target) / y.size(), y -> target.times(1.0 / target.size()));

        try (var network =
                Architectures.of(GeneratorKind.TRANSPOSED, 2, 0, 1, 4, 2, 0).open(1)) {
            compare("generator", network, uniform(2, 0, 2, 2, 16, 16), loss, AdamSettings.GAN);
        }
    }

    @Test
    void theDiscriminator() throws Exception {
        var patches = new PatchLoss(AdversarialLoss.CROSS_ENTROPY);
        FloatTensor noMasks = FloatTensor.zeros(0);
        var loss = new Loss(
                z -> patches.ofDiscriminator(z, noMasks, true).value(),
                z -> patches.ofDiscriminator(z, noMasks, true).gradient());

        try (var network = Architectures.of(DiscriminatorKind.PATCH, 2, 1, 4, 3).open(1)) {
            compare("discriminator", network, uniform(2, 0, 2, 3, 32, 32), loss, AdamSettings.GAN);
        }
    }

    @Test
    void theUNet() throws Exception {
        FloatTensor draws = uniform(2, 1, 2, 16, 16);
        int[] classes = new int[draws.size()];
        for (int i = 0; i < classes.length; i++) {
            classes[i] = (int) Math.floor((draws.at(i) + 1) * 1.5f);
        }
        var loss = Loss.ofOneOutput(
                z -> MarginalLoss.evaluate(z, classes, List.of()).value(),
                z -> MarginalLoss.evaluate(z, classes, List.of()).gradient());

        try (var network = new UNet(1, 3, 4, 2).open(1)) {
            compare("unet", network, uniform(2, 4, 2, 1, 16, 16), loss, AdamSettings.SUPERVISED);
        }
    }

    private static void compare(String name, Network network, FloatTensor x, Loss loss, AdamSettings settings)
            throws Exception {
        Map<String, FloatTensor> golden = golden(name);
        StateDictionary.assign(network.parameters(), initialWeights(network.parameters(), golden));
        var adam = new Adam(network.parameters(), settings);
        String input = network.inputNames().iterator().next();
        FloatTensor losses = golden.get("losses");

        for (int step = 1; step <= STEPS; step++) {
            NamedTensors y = network.forward(NamedTensors.of(input, x));
            NamedTensors dy = loss.gradient().apply(y);
            assertThat(loss.value().apply(y))
                    .as("loss at step %s", step)
                    .isCloseTo(
                            losses.at(step - 1),
                            org.assertj.core.data.Offset.offset(2e-4 * Math.max(1, Math.abs(losses.at(0)))));
            network.parameters().zeroGradients();
            network.accumulateGradients(dy);
            if (step == 1) {
                assertThat(distance(onlyOutput(y), golden.get("output")))
                        .as("output")
                        .isLessThan(AFTER_ONE_STEP);
                assertThat(distance(network.inputGradient(input, dy), golden.get("inputGradient")))
                        .as("input gradient")
                        .isLessThan(AFTER_ONE_STEP);
                compareGradients(network.parameters(), golden);
            }
            adam.step(RATE);
            if (step == 1) {
                compareWeights(network.parameters(), golden, "step1.", AFTER_ONE_STEP);
            }
        }
        compareWeights(network.parameters(), golden, "step10.", AFTER_TEN_STEPS);
    }

    private static void compareGradients(Parameters parameters, Map<String, FloatTensor> golden) {
        double floor = DEAD * wholeGradient(golden);
        StateDictionary.of(parameters.layout(), parameters.gradients()).forEach((tensor, own) -> {
            FloatTensor expected = golden.get("gradient." + tensor);
            assertThat(difference(own, expected) / Math.max(floor / AFTER_ONE_STEP, expected.norm()))
                    .as("gradient of %s", tensor)
                    .isLessThan(AFTER_ONE_STEP);
        });
    }

    private static void compareWeights(
            Parameters parameters, Map<String, FloatTensor> golden, String step, double tolerance) {
        double floor = DEAD * wholeGradient(golden);
        var compared = new ArrayList<String>();
        StateDictionary.of(parameters).forEach((tensor, own) -> {
            if (golden.get("gradient." + tensor).norm() > floor) {
                assertThat(distance(own, golden.get(step + tensor)))
                        .as(step + tensor)
                        .isLessThan(tolerance);
                compared.add(tensor);
            }
        });
        assertThat(compared.size())
                .as("tensors compared")
                .isGreaterThan(parameters.layout().size() / 2);
    }

    private static double wholeGradient(Map<String, FloatTensor> golden) {
        return golden.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith("gradient."))
                .mapToDouble(entry -> entry.getValue().norm())
                .max()
                .orElseThrow();
    }

    /** As in golden.py: streams by the order of the names, scales of norms around 1. */
    private static Map<String, FloatTensor> initialWeights(Parameters parameters, Map<String, FloatTensor> golden) {
        List<String> names = new ArrayList<>(
                parameters.layout().stream().map(Parameter::name).toList());
        Collections.sort(names);
        var weights = new TreeMap<String, FloatTensor>();
        for (int stream = 0; stream < names.size(); stream++) {
            String name = names.get(stream);
            int[] shape = golden.get("gradient." + name).shape();
            boolean isScale = shape.length == 1 && name.endsWith("weight");
            float[] values = uniform(1, stream, shape).toArray();
            for (int i = 0; i < values.length; i++) {
                values[i] = (isScale ? 1 : 0) + 0.3f * values[i];
            }
            weights.put(name, FloatTensor.adopt(values, shape));
        }
        return weights;
    }

    private static FloatTensor uniform(long seed, long stream, int... shape) {
        var random = new CounterRandom(seed, stream);
        float[] values = new float[Math.toIntExact(FloatTensor.elements(shape))];
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) (random.uniform(i) * 2 - 1);
        }
        return FloatTensor.adopt(values, shape);
    }

    private static Map<String, FloatTensor> golden(String name) throws IOException, URISyntaxException {
        return SafeTensors.read(Path.of(
                GoldenTest.class.getResource("/golden/" + name + ".safetensors").toURI()));
    }

    private static double distance(FloatTensor own, FloatTensor expected) {
        return difference(own, expected) / expected.norm();
    }

    private static double difference(FloatTensor own, FloatTensor expected) {
        assertThat(own.shape()).isEqualTo(expected.shape());
        double sum = 0;
        for (int i = 0; i < own.size(); i++) {
            double miss = own.at(i) - expected.at(i);
            sum += miss * miss;
        }
        return Math.sqrt(sum);
    }

    private static double dot(FloatTensor a, FloatTensor b) {
        double sum = 0;
        for (int i = 0; i < a.size(); i++) {
            sum += (double) a.at(i) * b.at(i);
        }
        return sum;
    }

    private static FloatTensor onlyOutput(NamedTensors outputs) {
        return outputs.byName().values().iterator().next();
    }

    private record Loss(Function<NamedTensors, Double> value, UnaryOperator<NamedTensors> gradient) {

        static Loss ofOneOutput(Function<FloatTensor, Double> value, UnaryOperator<FloatTensor> gradient) {
            return new Loss(
                    y -> value.apply(onlyOutput(y)),
                    y -> NamedTensors.generate(y.names(), name -> gradient.apply(y.get(name))));
        }
    }
}

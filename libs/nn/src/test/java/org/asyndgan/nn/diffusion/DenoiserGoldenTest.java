package org.asyndgan.nn.diffusion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.asyndgan.base.CounterRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.network.SafeTensors;
import org.asyndgan.nn.network.StateDictionary;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The denoiser, its training and its sampler against PyTorch: src/test/golden/denoiser.py computed the numbers. */
class DenoiserGoldenTest {

    private static final int[] SHAPE = {2, 3, 16, 32};
    private static final int CLASSES = 3;
    private static final int PLANE = 16 * 32;
    private static final int STORED_STRIDE = 211;
    private static final int[] STYLES = {1, 0};
    private static final float[] SIGMAS = {0.08f, 1.5f};
    private static final BodyMeans MEANS =
            new BodyMeans(FloatTensor.of(new float[] {-1, -1, -1, 0.3f, -0.2f, 0.1f}, 2, 3), true, true);

    private final FloatTensor draws = uniform(2, 0, 2, PLANE);
    private final FloatTensor masks = FloatTensor.generate(
            i -> classOf(i / (CLASSES * PLANE) * PLANE + i % PLANE) == i / PLANE % CLASSES ? 1 : 0, 2, CLASSES, 16, 32);
    private final FloatTensor clean = uniform(2, 1, SHAPE);
    private final NoisyBatch batch = NoisyBatch.ofMeans(masks, uniform(2, 3, 2, 3, 16, 32), STYLES, MEANS)
            .with(Diffusion.addNoise(clean, SIGMAS, uniform(2, 2, SHAPE)), SIGMAS);
    private final DenoisingNetwork network = new DenoisingNetwork(new Denoiser(3, 1, 2), 1);
    private Map<String, FloatTensor> golden;

    @BeforeEach
    void load() throws IOException, URISyntaxException {
        golden = SafeTensors.read(
                Path.of(getClass().getResource("/golden/denoiser.safetensors").toURI()));
        var weights = new TreeMap<>(StateDictionary.of(network.parameters()));
        int stream = 0;
        for (Map.Entry<String, FloatTensor> tensor : weights.entrySet()) {
            tensor.setValue(uniform(1, stream++, tensor.getValue().shape()).times(0.06));
        }
        StateDictionary.assign(network.parameters(), weights);
    }

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    void theGradientOfTheImagesAgreesWithCentralDifferences() {
        FloatTensor gradient = network.imageGradient(batch, _ -> clean);

        for (FloatTensor direction : List.of(
                gradient.times(1 / gradient.norm()), uniform(4, 0, SHAPE).times(0.03))) {
            double above = network.denoise(batch.with(batch.images().plus(0.1, direction), SIGMAS))
                    .dot(clean);
            double below = network.denoise(batch.with(batch.images().plus(-0.1, direction), SIGMAS))
                    .dot(clean);
            assertThat((above - below) / 0.2).isCloseTo(gradient.dot(direction), within(0.002 * gradient.norm()));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void labelsReachTheOutputOnlyThroughTheFirstConvolution(boolean hasBodies) {
        var means = new BodyMeans(MEANS.values(), hasBodies, false);
        int host = hasBodies ? 1 : 0;
        FloatTensor merging = FloatTensor.of(new float[] {1, 0, 0, 0, 1, 0, 1 - host, host, 0}, CLASSES, CLASSES);
        UnaryOperator<FloatTensor> denoised = shown -> network.denoise(
                NoisyBatch.ofMeans(shown, batch.context(), STYLES, means).with(batch.images(), SIGMAS));
        FloatTensor unlabelled = Diffusion.mixed(masks, merging);
        assertThat(denoised.apply(masks)).isNotEqualTo(denoised.apply(unlabelled));

        var weights = new TreeMap<>(StateDictionary.of(network.parameters()));
        weights.compute("stem.weight", (name, stem) -> stem.times(0));
        StateDictionary.assign(network.parameters(), weights);

        assertThat(denoised.apply(masks)).isEqualTo(denoised.apply(unlabelled));
    }

    @Test
    void denoises() {
        assertThat(relativeError(network.denoise(batch), "output")).isLessThan(1e-5);
    }

    @Test
    void samples() {
        FloatTensor images = NoiseSchedule.karras(4).sample(network::denoise, batch, level -> uniform(3, level, SHAPE));

        assertThat(relativeError(images, "sample")).isLessThan(1e-5);
    }

    @Test
    void computesTheGradient() {
        accumulateGradients();

        compare("gradient.", network.parameters().gradients(), 1e-4);
    }

    @Test
    void trains() {
        float[] initial = network.parameters().values();
        var trainer = new DenoiserTrainer(network, DenoiserTrainer.Rates.PRETRAINING);

        for (int step = 0; step < golden.get("losses").size(); step++) {
            assertThat(accumulateGradients()).isCloseTo(golden.get("losses").at(step), withinPercentage(0.01));
            trainer.step(0.24 * step);
        }

        compare("change.", difference(network.parameters().values(), initial), 2e-3);
        compare("average.", difference(trainer.averagedWeights(), initial), 2e-3);
    }

    private double accumulateGradients() {
        long[] counts = new long[CLASSES];
        for (int pixel = 0; pixel < draws.size(); pixel++) {
            counts[classOf(pixel)]++;
        }
        return network.accumulateGradients(batch, clean, Diffusion.pixelWeights(masks, Diffusion.classWeights(counts)));
    }

    private int classOf(int pixel) {
        float draw = draws.at(pixel) + 1;
        return (int) (draw * draw * 0.75f);
    }

    private void compare(String prefix, float[] vector, double tolerance) {
        StateDictionary.of(network.parameters().layout(), vector).forEach((name, tensor) -> {
            FloatTensor stored =
                    FloatTensor.generate(i -> tensor.at(i * STORED_STRIDE), (tensor.size() - 1) / STORED_STRIDE + 1);
            assertThat(relativeError(stored, prefix + name)).as(prefix + name).isLessThan(tolerance);
        });
    }

    private double relativeError(FloatTensor own, String name) {
        return own.plus(-1, golden.get(name)).norm() / golden.get(name).norm();
    }

    private static float[] difference(float[] after, float[] before) {
        return FloatTensor.generate(i -> after[i] - before[i], after.length).toArray();
    }

    private static FloatTensor uniform(long seed, long stream, int... shape) {
        var random = new CounterRandom(seed, stream);
        return FloatTensor.generate(i -> 2 * random.uniform(i) - 1, shape);
    }
}

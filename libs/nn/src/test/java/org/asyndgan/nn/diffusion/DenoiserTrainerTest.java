package org.asyndgan.nn.diffusion;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Map;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.network.StateDictionary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DenoiserTrainerTest {

    private static final Denoiser SMALL = new Denoiser(1, 1, 1);
    private static final FloatTensor ONES = FloatTensor.generate(i -> 1, 2, 1, 16, 16);
    private static final FloatTensor STRIPES = FloatTensor.generate(i -> i % 2 - 0.5, ONES.shape());
    private static final BodyMeans MEANS = new BodyMeans(FloatTensor.zeros(2, 1), false, false);

    @Test
    void resumesBitForBit() {
        try (var original = new DenoisingNetwork(SMALL, 1);
                var resumed = new DenoisingNetwork(SMALL, 2)) {
            var first = new DenoiserTrainer(original, DenoiserTrainer.Rates.PRETRAINING);
            var second = new DenoiserTrainer(resumed, DenoiserTrainer.Rates.PRETRAINING);
            trainUntil(3, original, first);
            second.restore(first.steps(), first.state()::get);

            trainUntil(6, original, first);
            trainUntil(6, resumed, second);

            first.state()
                    .forEach((name, tensor) ->
                            assertThat(second.state().get(name)).as(name).isEqualTo(tensor));
        }
    }

    @Test
    void theAverageKeepsUpWithAShortTraining() {
        try (var network = new DenoisingNetwork(SMALL, 1)) {
            var trainer = new DenoiserTrainer(network, DenoiserTrainer.Rates.PRETRAINING);
            int count = network.parameters().count();
            FloatTensor initial = FloatTensor.adopt(network.parameters().values(), count);

            trainUntil(40, network, trainer);

            FloatTensor latest = FloatTensor.adopt(network.parameters().values(), count);
            FloatTensor average = FloatTensor.adopt(trainer.averagedWeights(), count);
            double lag =
                    latest.plus(-1, average).norm() / latest.plus(-1, initial).norm();
            assertThat(lag).isBetween(0.01, 0.35);
        }
    }

    @Test
    void leavesTheWeightsAloneIfTheGradientIsNotFinite() {
        try (var network = new DenoisingNetwork(SMALL, 1)) {
            var trainer = new DenoiserTrainer(network, DenoiserTrainer.Rates.PRETRAINING);
            float[] before = network.parameters().values();
            network.accumulateGradients(batch(0), STRIPES.times(Double.NaN), ONES);

            assertThat(trainer.step(0)).isNaN();
            assertThat(network.parameters().values()).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 4, 5, 0.6", "0.3, 0.4, 0.5, 0.3"})
    void clipsOnlyAGradientWhoseNormExceedsOne(float first, float last, double norm, float clippedFirst) {
        try (var network = new DenoisingNetwork(SMALL, 1)) {
            float[] gradient = new float[network.parameters().count()];
            gradient[0] = first;
            gradient[gradient.length - 1] = last;
            network.parameters().assignGradients(gradient);

            assertThat(network.parameters().clipGradients()).isCloseTo(norm, within(1e-6));
            assertThat(network.parameters().gradients()[0]).isCloseTo(clippedFirst, within(1e-6f));
        }
    }

    @Test
    void startsFromPyTorchsInitialisationWithASilentHead() {
        try (var network = new DenoisingNetwork(new Denoiser(1, 2, 8), 1)) {
            Map<String, FloatTensor> weights = StateDictionary.of(network.parameters());

            // Uniform in ±1 / √(9 · 32) has the deviation 1 / √(3 · 288) = 0.0340.
            assertThat(deviation(weights.get("encoder.0.first.weight"))).isCloseTo(0.0340, within(0.002));
            assertThat(deviation(weights.get("encoder.0.second.weight"))).isCloseTo(0.00340, within(0.0002));
            assertThat(deviation(weights.get("encoder.0.second.bias"))).isCloseTo(0.0340, within(0.02));
            assertThat(deviation(weights.get("style.weight"))).isCloseTo(0.1, within(0.01));
            assertThat(weights.get("head.weight").norm()).isZero();
            assertThat(weights.get("mix.bias").norm()).isZero();
        }
    }

    private static double deviation(FloatTensor tensor) {
        return tensor.norm() / Math.sqrt(tensor.size());
    }

    private static void trainUntil(int steps, DenoisingNetwork network, DenoiserTrainer trainer) {
        while (trainer.steps() < steps) {
            network.accumulateGradients(batch(trainer.steps()), STRIPES, ONES);
            trainer.step(0);
        }
    }

    private static NoisyBatch batch(long seed) {
        var random = new SplittableRandom(seed);
        float[] sigmas = Diffusion.trainingLevels(random, 2);
        FloatTensor noisy = Diffusion.addNoise(STRIPES, sigmas, Diffusion.noise(random, STRIPES.shape()));
        FloatTensor context = FloatTensor.zeros(2, 3, ONES.dim(2), ONES.dim(3));
        return NoisyBatch.ofMeans(ONES, context, new int[2], MEANS).with(noisy, sigmas);
    }
}

package org.asyndgan.discriminator.algorithm.gradient;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.AdversarialLoss;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.device.DiscriminatorBatch;
import org.asyndgan.nn.loss.DiscriminatorLoss;
import org.asyndgan.nn.loss.HalfLoss;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.unet.SegmentationTraining;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares augmentation, one-hot masks and losses on the device with those in Java. */
class DeviceTrainingTest {

    private static final int SIDE = 16;
    private static final RunSettings RUN = RunSettings.DEFAULT.with(Map.of(
            "image.size",
            SIDE,
            "image.channels",
            List.of("a", "b"),
            "image.labels",
            List.of(0, 1, 2, 3),
            "discriminator.augmented",
            true,
            "discriminator.width",
            4,
            "segmentation.width",
            4,
            "segmentation.depth",
            1,
            "segmentation.batchSize",
            4));

    @AfterEach
    void selectTorchAgain() {
        Engine.use("torch", "cpu");
    }

    @ParameterizedTest
    @CsvSource({
        "MULTI_SCALE,CROSS_ENTROPY",
        "MULTI_SCALE,LEAST_SQUARES",
        "MULTI_SCALE,HINGE",
        "PATCH,LEAST_SQUARES",
        "PATCH,HINGE"
    })
    void computesTheDiscriminatorsLossesAndGradients(String kind, AdversarialLoss adversarial) {
        RunSettings run = RUN.with("discriminator.kind", kind);
        DiscriminatorLoss loss = new RunNetworks(run).discriminator().loss(adversarial, new long[] {100, 10, 5, 1});
        List<AugmentedSample> samples = IntStream.range(0, 8)
                .mapToObj(i -> new AugmentedSample(
                        sample(i), new DiscriminatorAugmentation(new Dihedral(i), i, SIDE - 2, 0.7f + i / 10f)))
                .toList();
        try (Network network = new RunNetworks(run).discriminator().open(1)) {
            DiscriminatorBatch onDevice = HostBatch.unlessOnDevice(run, network, loss, samples);

            assertThat(onDevice).isNotInstanceOf(HostBatch.class);
            assertClose(
                    results(onDevice, network),
                    results(new HostBatch(network, loss, new DiscriminatorInput(run, samples)), network));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "none",
                "rotate=30@1,scale=0.3@1,shift=0.2@1,elastic=0.05@1",
                "blur=2@1",
                "brightness=1@1",
                "contrast=1@1",
                "low-resolution=3@1",
                "gamma=0.5@1",
                "drop-channel=1@1"
            })
    void computesTheUNetsLossAndGradient(String augmentation) {
        assertClose(firstStep("torch", augmentation), firstStep("nd4j", augmentation));
    }

    private static List<FloatTensor> firstStep(String engine, String augmentation) {
        Engine.use(engine, "cpu");
        try (var training = new SegmentationTraining(RUN.with("segmentation.augmentation", augmentation), List.of())) {
            training.learnFrom(
                    IntStream.range(0, 4).mapToObj(DeviceTrainingTest::sample).toList());
            return List.of(
                    vector((float) training.step()),
                    vector(training.parameters().gradients()));
        }
    }

    private static List<FloatTensor> results(DiscriminatorBatch batch, Network network) {
        List<FloatTensor> results = new ArrayList<>();
        List<HalfLoss> losses = new ArrayList<>();
        for (boolean isReal : List.of(true, false)) {
            network.parameters().zeroGradients();
            losses.add(batch.learn(isReal));
            results.add(vector((float) batch.generatorLoss().value()));
            results.add(vector(network.parameters().gradients()));
        }
        results.add(batch.generatorLoss().gradient());
        losses.forEach(loss -> results.add(vector((float) loss.value(), (float) loss.realness())));
        return results;
    }

    /** Odd samples have unknown pixels, and class 3 is annotated as 0 or 1 in them. */
    private static TrainingSample sample(int number) {
        var random = new SplittableRandom(number);
        boolean isPartial = number % 2 == 1;
        return new TrainingSample(
                FloatTensor.generate(i -> random.nextDouble(-1, 1), 2, SIDE, SIDE),
                LabelMap.generate(SIDE, SIDE, 4, p -> random.nextInt(isPartial ? 3 : 4)),
                isPartial
                        ? new Unlabelled(
                                Map.of(3, number / 2 % 2), LabelMap.generate(SIDE, SIDE, 2, p -> p % 5 == 0 ? 1 : 0))
                        : Unlabelled.NONE);
    }

    private static FloatTensor vector(float... values) {
        return FloatTensor.of(values, values.length);
    }

    private static void assertClose(List<FloatTensor> actual, List<FloatTensor> expected) {
        assertThat(actual)
                .zipSatisfy(
                        expected,
                        (own, other) -> assertThat(own.plus(-1, other).norm()).isLessThan(1e-4 * other.norm()));
    }
}

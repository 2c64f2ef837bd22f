package org.asyndgan.nn.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.architecture.UNet;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.diffusion.BodyMeans;
import org.asyndgan.nn.diffusion.Denoiser;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.NoisyBatch;
import org.asyndgan.nn.kernel.Threads;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Same seed, machine and number of threads: same bits, over 20 steps of G, D and U-Net. */
class DeterminismTest {

    @Test
    void onOneThread() throws Exception {
        anotherProcessEndsInTheSameBits(1);
    }

    @Test
    @Tag("long")
    void onTwoThreads() throws Exception {
        anotherProcessEndsInTheSameBits(2);
    }

    @Test
    @Tag("long")
    void whileOtherNetworksTrainInTheSameProcess() {
        int usual = Threads.count();
        try {
            Engine.useThreads(2);
            String alone = TrainingRun.hashCodes();
            var other = CompletableFuture.supplyAsync(TrainingRun::hashCodes);

            assertThat(List.of(TrainingRun.hashCodes(), other.join())).containsOnly(alone);
        } finally {
            Engine.useThreads(usual);
        }
    }

    private static void anotherProcessEndsInTheSameBits(int threads) throws Exception {
        int usual = Threads.count();
        try {
            Engine.useThreads(threads);

            assertThat(TrainingRun.hashCodes()).isEqualTo(OtherProcess.run(threads, List.of(), TrainingRun.class));
        } finally {
            Engine.useThreads(usual);
        }
    }

    /** A plan for all cores would enter oneDNN's cache, and crash the second network with AVX2. No other test has this shape. */
    @Test
    void aNewThreadPlansItsConvolutionsForTheEnginesThreads() {
        NoisyBatch batch = NoisyBatch.ofMeans(
                FloatTensor.zeros(7, 2, 32, 32),
                FloatTensor.zeros(7, 3, 32, 32),
                new int[7],
                new BodyMeans(FloatTensor.zeros(BodyMeans.REGIONS, 1), false, false));
        FloatTensor target = FloatTensor.generate(Math::sin, 7, 1, 32, 32);
        FloatTensor weights = FloatTensor.generate(_ -> 1, 7, 1, 32, 32);
        int usual = Threads.count();
        Engine.useThreads(1);
        try (var first = new DenoisingNetwork(new Denoiser(1, 1, 1), 0);
                var second = new DenoisingNetwork(new Denoiser(1, 1, 1), 0);
                var newThread = Executors.newSingleThreadExecutor()) {
            // Allocating the native weights would prepare the new thread.
            first.denoise(batch);
            CompletableFuture.runAsync(() -> first.accumulateGradients(batch, target, weights), newThread)
                    .join();
            second.accumulateGradients(batch, target, weights);

            assertThat(second.parameters().gradients())
                    .isEqualTo(first.parameters().gradients());
        } finally {
            Engine.useThreads(usual);
        }
    }

    /** The Winograd convolutions of this U-Net once crashed the JVM on any thread but the one that had created them. */
    @Test
    void aNetworkCanMoveToAnotherThread() {
        FloatTensor images = FloatTensor.generate(Math::sin, 2, 1, 64, 64);
        try (Network network = new UNet(1, 2, 32, 1).open(1)) {
            FloatTensor here = network.forward(images);

            assertThat(CompletableFuture.supplyAsync(() -> network.forward(images))
                            .join())
                    .isEqualTo(here);
        }
    }
}

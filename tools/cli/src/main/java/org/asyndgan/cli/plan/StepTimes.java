package org.asyndgan.cli.plan;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.generator.algorithm.image.GeneratorInput;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.architecture.DiscriminatorArchitecture;
import org.asyndgan.nn.architecture.GeneratorArchitecture.Condition;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.diffusion.ClassMeans;
import org.asyndgan.nn.diffusion.Denoiser;
import org.asyndgan.nn.diffusion.DenoiserTrainer;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.nn.diffusion.NoisyBatch;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.kernel.Threads;
import org.asyndgan.nn.network.Adam;
import org.asyndgan.nn.network.AdamSettings;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;

/**
 * The single-threaded computation times in seconds per pixel, measured over a few steps of the run's networks.
 *
 * <p>Small batches suffice, because a convolution's time is proportional to the number of pixels.
 *
 * @param generation the generator's forward pass
 * @param generator a generator step: forward, backward and Adam
 * @param discriminator a discriminator step on a real and a synthetic image, plus the synthetic image's gradient
 * @param uNet a U-Net step: forward, backward and Adam
 * @param denoising the forward pass of a denoiser, or of the draft network, of width {@value #DENOISER_WIDTH}
 * @param denoiser a training step of that network: forward, backward, Muon and Adam
 */
public record StepTimes(
        double generation, double generator, double discriminator, double uNet, double denoising, double denoiser) {

    static final int DENOISER_WIDTH = 32;
    static final int SIDE = 64;

    private static final int BATCH = 2;

    /** The U-Net is timed on its own batches up to this size, because its time per pixel is higher on small ones. */
    private static final int MAX_U_NET_SIDE = 256;

    private static final int MAX_U_NET_PIXELS = MAX_U_NET_SIDE * MAX_U_NET_SIDE;

    /** Enough steps to warm up the JIT compiler; the first passes are many times slower. */
    private static final int MIN_STEPS = 6;

    private static final double SECONDS_EACH = 0.8;
    private static final double NANOS = 1e9;
    private static final double RATE = 1e-4;
    private static final double DP_SGD_FACTOR = 8;

    /** Measures the times on a single thread, as the workers use. This takes a few seconds. */
    public static StepTimes measure(RunSettings run) {
        int threads = Threads.count();
        Engine.useThreads(1);
        try (Network generator = run.generatorNetwork().open(1);
                Network discriminator = run.discriminatorNetwork().open(1);
                Network uNet = run.uNet().open(1)) {
            DiscriminatorArchitecture architecture = run.discriminatorNetwork();
            int side = Math.max(SIDE, Math.max(run.sizeMultiple(), architecture.minSize()));
            LabelMap mask = stripes(run.classes(), side);
            long[] seeds = new long[BATCH];
            var condition = new Condition(
                    FloatTensor.stack(List.of(mask.oneHot())),
                    images(1, run.channels(), side),
                    FloatTensor.zeros(1, run.generator().siteCode(), 1, 1),
                    0);
            Supplier<NamedTensors> inputs =
                    new GeneratorInput(run.generatorNetwork(), Collections.nCopies(BATCH, condition))::tensors;
            NamedTensors both = architecture
                    .inputs()
                    .of(
                            FloatTensor.stack(Collections.nCopies(2 * BATCH, mask.oneHot())),
                            images(2 * BATCH, run.channels(), side));
            Runnable answer = () -> architecture
                    .inputs()
                    .imageGradient(discriminator, discriminator.forward(both.rows(0, BATCH)), run.classes());
            int uNetSide = Math.min(run.uNetPatchSize(), Math.max(MAX_U_NET_SIDE, run.sizeMultiple()));
            int uNetRows =
                    Math.max(1, Math.min(run.segmentation().batchSize(), MAX_U_NET_PIXELS / (uNetSide * uNetSide)));
            NamedTensors images =
                    NamedTensors.generate(uNet.inputNames(), name -> images(uNetRows, run.channels(), uNetSide));
            double pixels = (double) BATCH * side * side;
            DenoiserTimes ofDenoiser = run.hasDraft() ? measureDenoiser(run) : new DenoiserTimes(0, 0);
            return new StepTimes(
                    seconds(() -> generator.forward(inputs.get(), seeds)) / pixels,
                    secondsOfStep(generator, inputs, seeds) / pixels,
                    (secondsOfStep(discriminator, () -> both) + seconds(answer)) / pixels,
                    secondsOfStep(uNet, () -> images) / (uNetRows * uNetSide * uNetSide),
                    ofDenoiser.forward,
                    ofDenoiser.step);
        } finally {
            Engine.useThreads(threads);
        }
    }

    /** The times with DP-SGD, in which a discriminator computes the gradient of each of 8 real images separately. */
    StepTimes withDifferentialPrivacy() {
        return new StepTimes(generation, generator, DP_SGD_FACTOR * discriminator, uNet, denoising, denoiser);
    }

    /** Uses a full batch, because Muon's time does not depend on the number of pixels. */
    private static DenoiserTimes measureDenoiser(RunSettings run) {
        int rows = run.draftBatchShape()[0];
        FloatTensor images = images(rows, run.channels(), SIDE);
        FloatTensor masks = FloatTensor.stack(
                Collections.nCopies(rows, stripes(run.classes(), SIDE).oneHot()));
        var means = new ClassMeans(FloatTensor.zeros(run.classes(), run.channels()), false);
        var batch = new NoisyBatch(
                images, Diffusion.trainingLevels(new SplittableRandom(0), rows), masks, new int[rows], means);
        FloatTensor weights = FloatTensor.generate(i -> 1, images.shape());
        try (var network = new DenoisingNetwork(new Denoiser(run.channels(), run.classes(), 1, DENOISER_WIDTH), 1)) {
            var trainer = new DenoiserTrainer(network, DenoiserTrainer.SITE_MUON_RATE);
            double pixels = (double) rows * SIDE * SIDE;
            double step = seconds(() -> {
                network.accumulateGradients(batch, images, weights);
                trainer.step(0);
            });
            return new DenoiserTimes(seconds(() -> network.denoise(batch)) / pixels, step / pixels);
        }
    }

    /** Times a training step. The output is reused as its gradient, since the cost of a loss is negligible. */
    private static double secondsOfStep(Network network, Supplier<NamedTensors> inputs, long... seeds) {
        Adam adam = new Adam(network.parameters(), AdamSettings.GAN);
        return seconds(() -> {
            network.parameters().zeroGradients();
            network.accumulateGradients(network.forward(inputs.get(), seeds));
            adam.step(RATE);
        });
    }

    /** Returns the fastest time of several runs. Uses CPU time where possible, to exclude other programs. */
    private static double seconds(Runnable step) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        boolean isGpu = "cuda".equals(System.getProperty(Engine.DEVICE));
        LongSupplier clock = !isGpu && threads.isCurrentThreadCpuTimeSupported()
                ? threads::getCurrentThreadCpuTime
                : System::nanoTime;
        long begin = clock.getAsLong();
        long fastest = Long.MAX_VALUE;
        long now = begin;
        for (int steps = 0; steps < MIN_STEPS || (now - begin) / NANOS < SECONDS_EACH; steps++) {
            long from = now;
            step.run();
            now = clock.getAsLong();
            fastest = Math.min(fastest, now - from);
        }
        return fastest / NANOS;
    }

    private static LabelMap stripes(int classes, int side) {
        byte[] labels = new byte[side * side];
        for (int i = 0; i < labels.length; i++) {
            labels[i] = (byte) (i % classes);
        }
        return LabelMap.adopt(side, side, classes, labels);
    }

    private static FloatTensor images(int rows, int channels, int side) {
        float[] values = new float[rows * channels * side * side];
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) Math.sin(i);
        }
        return FloatTensor.adopt(values, rows, channels, side, side);
    }

    private record DenoiserTimes(double forward, double step) {}
}

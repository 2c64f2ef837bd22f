package org.asyndgan.lab.bench;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * One training step of each network, on the selected engine.
 *
 * <p>{@link NetworkKind#GENERATOR}: forward, backward from a given image gradient, Adam. {@link
 * NetworkKind#DISCRIMINATOR}: forward and backward on real and synthetic samples, Adam, then forward and the image
 * gradient of the synthetic ones through the updated network. {@link NetworkKind#UNET}: forward, backward from a given
 * logit gradient, Adam. {@link NetworkKind#DENOISER}: noise, forward, loss, backward, Muon, Adam and the weight average.
 * {@link NetworkKind#SAMPLER}: all noise levels for one batch. All in float32.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 9, time = 1)
@Fork(1)
public class NetworkBenchmark {

    @Param({"GENERATOR", "DISCRIMINATOR", "UNET", "DENOISER", "SAMPLER"})
    public NetworkKind network;

    @Param("DEFAULT")
    public Setting setting;

    /** The default networks, and then the paper's. */
    public enum NetworkKind {
        GENERATOR,
        DISCRIMINATOR,
        UNET,
        DENOISER,
        SAMPLER,
        RESNET,
        PATCH_GAN
    }

    @Benchmark
    public void engine(EngineSteps steps) {
        steps.step();
    }
}

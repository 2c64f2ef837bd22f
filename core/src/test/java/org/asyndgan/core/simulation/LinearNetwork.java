package org.asyndgan.core.simulation;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.nn.architecture.GeneratorArchitecture;
import org.asyndgan.nn.architecture.ResnetGenerator;
import org.asyndgan.nn.backend.HeapWeights;
import org.asyndgan.nn.device.DiscriminatorBatch;
import org.asyndgan.nn.device.SampleGradientConsumer;
import org.asyndgan.nn.graph.NamedTensors;
import org.asyndgan.nn.kernel.Parameter;
import org.asyndgan.nn.loss.PatchLoss;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Parameters;

/**
 * y[o] = Σ_i w[o, i] x[i] at every pixel, in plain Java: a network small enough to compute by hand.
 *
 * <p>With seeds, a row's output is scaled by 1 or 2, by the lowest bit of its seed, so that a pass
 * repeated with other noise shows.
 */
public final class LinearNetwork implements Network {

    /** The defaults, with a generator whose only input is the mask, as this network's is. */
    public static final RunSettings RUN = RunSettings.DEFAULT.with(
            Map.of("generator.kind", "TRANSPOSED", "generator.siteCode", 3, "loss", "LEAST_SQUARES"));

    private final int in;
    private final int out;
    private final float[] values;
    private final float[] gradients;
    private final Parameters parameters;
    private FloatTensor input;
    private long[] seeds;
    private float gradientError;
    private String inputName = ResnetGenerator.MASK;
    private String outputName = GeneratorArchitecture.IMAGE;

    public LinearNetwork(int in, int out, float... weights) {
        this.in = in;
        this.out = out;
        this.values = weights.clone();
        this.gradients = new float[weights.length];
        this.parameters = new Parameters(
                List.of(new Parameter("weight", 0, List.of(values.length))),
                new HeapWeights(values, gradients, () -> {}));
    }

    /** Uses the tensor names of the PatchGAN instead of the generator's. */
    public LinearNetwork asDiscriminator() {
        inputName = DiscriminatorBatch.MASK_AND_IMAGE;
        outputName = PatchLoss.PATCHES;
        return this;
    }

    /** Adds an error to the first weight's gradient in each backward pass, like an engine that rounds differently. */
    public LinearNetwork withGradientError(float error) {
        gradientError = error;
        return this;
    }

    @Override
    public Set<String> inputNames() {
        return Set.of(inputName);
    }

    @Override
    public Set<String> outputNames() {
        return Set.of(outputName);
    }

    @Override
    public NamedTensors forward(NamedTensors inputs, long... sampleSeeds) {
        FloatTensor x = inputs.get(inputName);
        input = x;
        seeds = sampleSeeds.clone();
        float[] y = new float[x.size() / in * out];
        int plane = x.dim(2) * x.dim(3);
        for (int at = 0; at < y.length; at++) {
            int row = at / (out * plane);
            int o = at / plane % out;
            for (int i = 0; i < in; i++) {
                y[at] += scale(row) * values[o * in + i] * x.at((row * in + i) * plane + at % plane);
            }
        }
        return NamedTensors.of(outputName, FloatTensor.adopt(y, x.dim(0), out, x.dim(2), x.dim(3)));
    }

    private float scale(int row) {
        return seeds.length == 0 ? 1 : 1 + (seeds[row] & 1);
    }

    @Override
    public FloatTensor inputGradient(String name, NamedTensors outputGradients) {
        FloatTensor gradient = outputGradients.get(outputName);
        float[] dx = new float[input.size()];
        int plane = input.dim(2) * input.dim(3);
        for (int at = 0; at < dx.length; at++) {
            int row = at / (in * plane);
            int i = at / plane % in;
            for (int o = 0; o < out; o++) {
                dx[at] += scale(row) * values[o * in + i] * gradient.at((row * out + o) * plane + at % plane);
            }
        }
        return FloatTensor.adopt(dx, input.shape());
    }

    @Override
    public void accumulateGradients(NamedTensors outputGradients) {
        FloatTensor gradient = outputGradients.get(outputName);
        gradients[0] += gradientError;
        int plane = input.dim(2) * input.dim(3);
        for (int at = 0; at < gradient.size(); at++) {
            int row = at / (out * plane);
            int o = at / plane % out;
            for (int i = 0; i < in; i++) {
                gradients[o * in + i] += scale(row) * gradient.at(at) * input.at((row * in + i) * plane + at % plane);
            }
        }
    }

    @Override
    public void perSampleGradients(NamedTensors gradient, SampleGradientConsumer use) {
        FloatTensor all = input;
        long[] seedsOfAll = seeds;
        for (int row = 0; row < all.dim(0); row++) {
            input = all.rows(row, row + 1);
            seeds = seedsOfAll.length == 0 ? seedsOfAll : new long[] {seedsOfAll[row]};
            parameters.zeroGradients();
            accumulateGradients(gradient.rows(row, row + 1));
            use.accept(row, parameters.gradients());
        }
    }

    @Override
    public Parameters parameters() {
        return parameters;
    }

    @Override
    public void close() {}
}

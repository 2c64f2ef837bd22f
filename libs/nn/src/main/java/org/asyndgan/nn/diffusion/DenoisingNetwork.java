package org.asyndgan.nn.diffusion;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.device.DeviceTraining;
import org.asyndgan.nn.loss.Loss;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Parameters;

/** A {@link Denoiser} with weights, on the current engine. Only {@link #denoise} and {@link #imageGradient} are thread-safe. */
public final class DenoisingNetwork implements AutoCloseable {

    /** The weight of the squared error at high noise levels, 1 / 0.4². */
    private static final float MIN_LEVEL_WEIGHT = 6.25f;

    private final Denoiser architecture;
    private final Network network;

    /** Initialises the weights from the seed. */
    public DenoisingNetwork(Denoiser architecture, long seed) {
        this.architecture = architecture;
        this.network = architecture.open(seed);
    }

    /** Returns the estimate D(x) of the clean images, [B, C, H, W]; it is not clipped to [−1, 1]. */
    public synchronized FloatTensor denoise(NoisyBatch batch) {
        return network.predict(architecture.inputs(batch)).get(Denoiser.DENOISED);
    }

    /**
     * Returns ∂L/∂x for a loss of the estimate D(x), [B, C, H, W].
     *
     * @param lossGradient returns ∂L/∂D for the unclipped estimate
     */
    public synchronized FloatTensor imageGradient(NoisyBatch batch, UnaryOperator<FloatTensor> lossGradient) {
        FloatTensor denoised = network.forward(architecture.inputs(batch)).get(Denoiser.DENOISED);
        return architecture.imageGradient(network, batch, lossGradient.apply(denoised));
    }

    /**
     * Adds the gradient of the denoising loss to the parameter gradients, and returns the loss. It is the mean over all
     * B · C · H · W elements of weight · (1 / σ² + 6.25) · (D(x) − target)².
     *
     * @param target [B, C, H, W], finite even where the weight is 0
     * @param weights [B, C, H, W] or [B, 1, H, W]; see {@link Diffusion#pixelWeights}
     */
    public double accumulateGradients(NoisyBatch batch, FloatTensor target, FloatTensor weights) {
        if (!Arrays.equals(target.shape(), batch.images().shape())) {
            throw new IllegalArgumentException("The target of " + batch.images() + " images cannot be " + target);
        }
        FloatTensor weighted = withLevelWeights(Diffusion.perChannel(weights, target), batch);
        Loss loss = inputs -> inputs.get(Denoiser.DENOISED)
                .minus(inputs.get(Loss.TARGET))
                .square()
                .times(inputs.constant(weighted))
                .sum()
                .dividedBy(target.size());
        Optional<DeviceTraining> device = network.onDevice();
        if (device.isPresent()) {
            return device.get().learn(architecture.inputs(batch), loss, target);
        }
        Loss.Result result = loss.evaluate(network.forward(architecture.inputs(batch)), target);
        network.accumulateGradients(result.gradient());
        return result.value();
    }

    private static FloatTensor withLevelWeights(float[] weights, NoisyBatch batch) {
        int length = weights.length / batch.size();
        for (int row = 0; row < batch.size(); row++) {
            float levelWeight = levelWeight(batch.sigmas()[row]);
            for (int i = row * length; i < (row + 1) * length; i++) {
                weights[i] *= levelWeight;
            }
        }
        return FloatTensor.adopt(weights, batch.images().shape());
    }

    /** The weight of the squared error at a noise level, 1 / σ² + 6.25. */
    private static float levelWeight(float sigma) {
        return 1 / (sigma * sigma) + MIN_LEVEL_WEIGHT;
    }

    public Parameters parameters() {
        return network.parameters();
    }

    @Override
    public void close() {
        network.close();
    }
}

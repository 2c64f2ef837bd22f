package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.nn.diffusion.ClassMeans;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.nn.diffusion.NoiseSchedule;
import org.asyndgan.nn.diffusion.NoisyBatch;

/**
 * A denoising network applied to one site's slices. Closing it closes the network. Not thread-safe.
 *
 * <p>A channel that the site lacks is black and free of noise in every input. Such channels, unknown pixels and rare classes
 * have no weight in any error.
 *
 * @param means of the patients that the network trains on
 */
public record SliceDenoiser(DenoisingNetwork network, ClassMeans means, RareClasses rare, SharedMasks masks)
        implements AutoCloseable {

    /** Returns D(x) for the samples' images x, which have noise of these levels, as [B, C, N, N]. It is not clipped. */
    public FloatTensor denoise(List<TrainingSample> noisy, float[] sigmas) {
        return network.denoise(input(images(noisy), sigmas, oneHot(noisy)));
    }

    /** Adds noise to real samples, and returns the mean squared error of denoising them. */
    public double error(List<TrainingSample> real, float[] sigmas, RandomGenerator random) {
        FloatTensor clean = images(real);
        FloatTensor denoised = network.denoise(input(noisy(clean, sigmas, random), sigmas, oneHot(real)));
        return Math.pow(whereKnown(denoised.plus(-1, clean), real, 0).norm(), 2) / clean.size();
    }

    /** Adds the gradient of the training loss on real samples to the network's, and returns the loss. */
    double learn(List<TrainingSample> real, float[] classWeights, RandomGenerator random) {
        FloatTensor clean = images(real);
        FloatTensor oneHot = oneHot(real);
        float[] sigmas = Diffusion.trainingLevels(random, real.size());
        FloatTensor perPixel = Diffusion.pixelWeights(oneHot, classWeights);
        FloatTensor weights = perPixel;
        while (weights.dim(1) < clean.dim(1)) {
            weights = FloatTensor.concatChannels(weights, perPixel);
        }
        return network.accumulateGradients(
                input(noisy(clean, sigmas, random), sigmas, oneHot), clean, whereKnown(weights, real, 0));
    }

    /** Runs the sampler without noise on each sample's mask, without looking at its image. [B, C, N, N] in [−1, 1]. */
    FloatTensor reconstruct(List<TrainingSample> samples, int rounds) {
        FloatTensor noNoise = FloatTensor.zeros(images(samples).shape());
        return NoiseSchedule.karras(rounds)
                .sample(network, oneHot(samples), new int[samples.size()], means, (round, sigma) -> noNoise);
    }

    /** Overwrites the channels that the site lacks, and each sample's unknown pixels and rare classes, in [B, C, N, N]. */
    public FloatTensor whereKnown(FloatTensor maps, List<TrainingSample> samples, float elsewhere) {
        FloatTensor present = masks.blanked(maps, elsewhere);

        return FloatTensor.stack(IntStream.range(0, samples.size())
                .mapToObj(
                        row -> rare.hiddenInMask(samples.get(row)).unlabelled().blanked(present.row(row), elsewhere))
                .toList());
    }

    private NoisyBatch input(FloatTensor noisy, float[] sigmas, FloatTensor oneHot) {
        return new NoisyBatch(masks.blanked(noisy, -1), sigmas, oneHot, new int[sigmas.length], means);
    }

    private static FloatTensor noisy(FloatTensor clean, float[] sigmas, RandomGenerator random) {
        return Diffusion.addNoise(clean, sigmas, Diffusion.noise(random, clean.shape()));
    }

    /** Stacks the samples' images to [B, C, H, W]. */
    public static FloatTensor images(List<TrainingSample> samples) {
        return FloatTensor.stack(samples.stream().map(TrainingSample::image).toList());
    }

    private FloatTensor oneHot(List<TrainingSample> samples) {
        return FloatTensor.stack(samples.stream()
                .map(sample -> rare.hiddenInMask(sample).labels().oneHot())
                .toList());
    }

    @Override
    public void close() {
        network.close();
    }
}

package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Progress;
import org.asyndgan.imaging.image.Grey;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.diffusion.BodyMeans;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.Diffusion;
import org.asyndgan.nn.diffusion.Guidance;
import org.asyndgan.nn.diffusion.NoiseSchedule;
import org.asyndgan.nn.diffusion.NoisyBatch;

/**
 * The mean of some denoising networks, applied to one site's slices. Closing it closes them. Not thread-safe.
 *
 * <p>A channel that the site lacks is black and free of noise in every input. Such channels, unknown pixels and rare classes
 * have no weight in any error. A site that has only grey images in an RGB run gives only grey answers.
 *
 * @param networks both halves of the site's denoiser, or one of them
 * @param pretrained keeps the pre-trained weights, for {@link Guidance}
 * @param means of all the site's patients
 */
public record SliceDenoiser(
        List<DenoisingNetwork> networks, DenoisingNetwork pretrained, BodyMeans means, DraftSlices slices)
        implements AutoCloseable {

    /** Returns a view of one half, 0 or 1. Do not close it. */
    public SliceDenoiser half(int half) {
        return new SliceDenoiser(List.of(networks.get(half)), pretrained, means, slices);
    }

    /** The numbers of the halves, in parallel if one network leaves cores idle. Each may then use only its own network. */
    IntStream halves() {
        IntStream numbers = IntStream.range(0, networks.size());
        return Engine.networksAtOnce() > 1 ? numbers.parallel() : numbers;
    }

    /** Returns a view of the network before it has seen any patient. Do not close it. */
    public SliceDenoiser untrained() {
        return new SliceDenoiser(List.of(pretrained), pretrained, means, slices);
    }

    /** Sets the weights, [networks, parameters]. */
    void assign(FloatTensor weights) {
        for (int half = 0; half < networks.size(); half++) {
            networks.get(half).parameters().assign(weights.rows(half, half + 1).toArray());
        }
    }

    /** Returns D(x) for the slices' images x, which have noise of these levels, as [B, C, N, N]. It is not clipped. */
    public FloatTensor denoise(List<DraftSlice> noisy, float[] sigmas) {
        return denoise(conditions(noisy).with(DraftSlice.images(noisy), sigmas));
    }

    private FloatTensor denoise(NoisyBatch batch) {
        NoisyBatch input = blanked(batch);
        FloatTensor mean = networks.stream()
                .map(network -> network.denoise(input))
                .reduce((sum, next) -> sum.plus(1, next))
                .orElseThrow()
                .times(1.0 / networks.size());
        return slices.masks().isGreyInRgb() ? Grey.of(mean) : mean;
    }

    /** Adds the gradient of the training loss on real slices to that of one half, and returns the loss. */
    double learn(int half, List<DraftSlice> real, float[] classWeights, RandomGenerator random) {
        FloatTensor clean = DraftSlice.images(real);
        NoisyBatch conditions = conditions(real);
        float[] sigmas = Diffusion.trainingLevels(random, real.size());
        FloatTensor perPixel = Diffusion.pixelWeights(conditions.masks(), classWeights);
        FloatTensor weights = perPixel;
        while (weights.dim(1) < clean.dim(1)) {
            weights = FloatTensor.concatChannels(weights, perPixel);
        }
        FloatTensor noisy = Diffusion.addNoise(clean, sigmas, Diffusion.noise(random, clean.shape()));
        return networks.get(half)
                .accumulateGradients(blanked(conditions.with(noisy, sigmas)), clean, whereKnown(weights, real, 0));
    }

    /**
     * Generates an image [C, N, N] in [−1, 1] for each slice's mask and context, without looking at its image.
     *
     * @param noise returns the sampler's noise in a given shape
     */
    public List<FloatTensor> generate(
            List<DraftSlice> targets, NoiseSchedule schedule, Guidance guidance, Function<int[], FloatTensor> noise) {
        List<FloatTensor> images = new ArrayList<>();
        for (List<DraftSlice> batch : LazyList.partition(targets, DenoiserData.BATCH_SIZE)) {
            NoisyBatch conditions = conditions(batch);
            FloatTensor sampled = schedule.sample(
                    noisy -> guidance.apply(
                            denoise(noisy),
                            noisy.sigmas(),
                            noisy.labels(slices.rare().firstLabelled()),
                            () -> untrained().denoise(noisy)),
                    conditions,
                    level -> noise.apply(conditions.images().shape()));
            IntStream.range(0, batch.size())
                    .forEach(row -> images.add(slices.masks().blanked(sampled.row(row), -1)));
            Progress.report("images generated", images.size(), targets.size());
        }
        return images;
    }

    /** Returns the flat images of the site's mean intensities for the slices' masks, from which the sampler starts, as [B, C, N, N]. */
    FloatTensor meanImages(List<DraftSlice> rows) {
        return conditions(rows).means();
    }

    /** Overwrites the channels that the site lacks, and each slice's unknown pixels and rare classes, in [B, C, N, N]. */
    public FloatTensor whereKnown(FloatTensor maps, List<DraftSlice> rows, float elsewhere) {
        FloatTensor present = slices.masks().blanked(maps, elsewhere);
        return FloatTensor.stack(IntStream.range(0, rows.size())
                .mapToObj(row -> slices.rare()
                        .hiddenInMask(rows.get(row).sample())
                        .unlabelled()
                        .blanked(present.row(row), elsewhere))
                .toList());
    }

    private NoisyBatch blanked(NoisyBatch batch) {
        return batch.with(slices.masks().blanked(batch.images(), -1), batch.sigmas());
    }

    private NoisyBatch conditions(List<DraftSlice> rows) {
        FloatTensor masks = FloatTensor.stack(rows.stream()
                .map(slice -> slices.rare().merged(slice.sample().labels()).oneHot())
                .toList());
        FloatTensor context =
                FloatTensor.stack(rows.stream().map(DraftSlice::context).toList());
        return NoisyBatch.ofMeans(masks, context, new int[rows.size()], means);
    }

    @Override
    public void close() {
        networks.forEach(DenoisingNetwork::close);
        pretrained.close();
    }
}

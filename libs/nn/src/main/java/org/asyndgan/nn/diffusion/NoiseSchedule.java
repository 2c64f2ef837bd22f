package org.asyndgan.nn.diffusion;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;

/**
 * The noise levels at which a {@link Denoiser} is sampled, and the sampler: stochastic DPM-Solver++(2M) (Lu et al. 2022).
 *
 * @param sigmas the noise level σ of each round; at least two, positive and decreasing
 */
public record NoiseSchedule(List<Float> sigmas) {

    private static final double MAX_SIGMA = 6;
    private static final double MIN_SIGMA = 0.025;
    private static final double RHO = 7;

    /** The schedule with which drafts are learnt. */
    public static final NoiseSchedule DEFAULT = karras(12);

    public NoiseSchedule {
        sigmas = List.copyOf(sigmas);
        if (sigmas.size() < 2) {
            throw new IllegalArgumentException("Sampling needs at least 2 rounds, not " + sigmas.size());
        }
        float previous = Float.POSITIVE_INFINITY;
        for (float sigma : sigmas) {
            if (!(sigma > 0 && sigma < previous)) {
                throw new IllegalArgumentException("Noise levels must be positive and decreasing, but are " + sigmas);
            }
            previous = sigma;
        }
    }

    /** Returns levels from 6 down to 0.025 (Karras et al. 2022, equation 5, with ρ = 7). */
    public static NoiseSchedule karras(int rounds) {
        double first = StrictMath.pow(MAX_SIGMA, 1 / RHO);
        double last = StrictMath.pow(MIN_SIGMA, 1 / RHO);
        return new NoiseSchedule(IntStream.range(0, rounds)
                .mapToObj(i -> (float) StrictMath.pow(first + (last - first) * i / (rounds - 1), RHO))
                .toList());
    }

    public int rounds() {
        return sigmas.size();
    }

    public float sigma(int round) {
        return sigmas.get(round);
    }

    /**
     * Generates images [B, C, H, W] in [−1, 1], with one call of the denoiser per round.
     *
     * @param conditions its images and noise levels are ignored
     */
    public FloatTensor sample(Function<NoisyBatch, FloatTensor> denoiser, NoisyBatch conditions, NoiseSource noise) {
        FloatTensor denoised = conditions.means();
        float[] levels = new float[conditions.size()];
        Arrays.fill(levels, sigma(0));
        var state = new State(0, Diffusion.addNoise(denoised, levels, noise.sample(0, sigma(0))), denoised);
        for (int round = 0; round < rounds(); round++) {
            Arrays.fill(levels, sigma(round));
            denoised = denoiser.apply(conditions.with(state.images(), levels)).clipped();
            if (round + 1 < rounds()) {
                state = advance(state, denoised, noise.sample(round + 1, sigma(round)));
            }
        }
        return denoised;
    }

    /**
     * Returns the state of the next round. After the last round, its images are the final ones, {@code denoised}.
     *
     * @param denoised D(x) for the state's images x, clipped to [−1, 1]
     * @param noise fresh {@link Diffusion#noise}
     */
    public State advance(State state, FloatTensor denoised, FloatTensor noise) {
        FloatTensor images = state.images();
        FloatTensor previous = state.previous();
        Diffusion.requireShape(images, denoised, previous, noise);
        int round = state.round();
        if (round + 1 == rounds()) {
            return new State(round + 1, denoised, denoised);
        }
        float extrapolation = round == 0 ? 0 : (float) (logStep(round) / logStep(round - 1) / 2);
        float kept = (float) StrictMath.exp(-2 * logStep(round));
        float deviation = (float) (sigma(round) * Math.sqrt(kept * (1 - kept)));
        float[] next = new float[images.size()];
        for (int i = 0; i < next.length; i++) {
            float estimate = denoised.at(i) + extrapolation * (denoised.at(i) - previous.at(i));
            next[i] = estimate + kept * (images.at(i) - estimate) + deviation * noise.at(i);
        }
        return new State(round + 1, FloatTensor.adopt(next, images.shape()), denoised);
    }

    private double logStep(int round) {
        return StrictMath.log((double) sigma(round) / sigma(round + 1));
    }

    /**
     * The sampler's state before a round.
     *
     * @param images with the noise of that round, in any shape
     * @param previous the denoised images of the round before; any finite values in round 0
     */
    public record State(int round, FloatTensor images, FloatTensor previous) {}

    /** Supplies the sampler's noise, which a caller may correlate between the slices of a volume. */
    @FunctionalInterface
    public interface NoiseSource {

        /**
         * Returns {@link Diffusion#noise} in the images' shape. Called once per round, in order.
         *
         * @param round the round whose input receives the noise
         * @param sigma the noise level of the round before, or of round 0 for round 0
         */
        FloatTensor sample(int round, double sigma);
    }
}

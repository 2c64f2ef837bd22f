package org.asyndgan.nn.diffusion;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.NoiseLevels;

/**
 * The noise levels at which a {@link Denoiser} is sampled, and the sampler: stochastic DPM-Solver++(2M) (Lu et al. 2022).
 *
 * @param sigmas σ at each level; at least two, positive and decreasing
 */
public record NoiseSchedule(List<Float> sigmas) {

    /** The schedule with which drafts are learnt. */
    public static final NoiseSchedule DEFAULT = of(NoiseLevels.OF_DRAFTS);

    public NoiseSchedule {
        sigmas = List.copyOf(sigmas);
        if (sigmas.size() < 2) {
            throw new IllegalArgumentException("Sampling needs at least 2 levels, not " + sigmas.size());
        }
        float previous = Float.POSITIVE_INFINITY;
        for (float sigma : sigmas) {
            if (!(sigma > 0 && sigma < previous)) {
                throw new IllegalArgumentException("Noise levels must be positive and decreasing, but are " + sigmas);
            }
            previous = sigma;
        }
    }

    public static NoiseSchedule karras(int levels) {
        return of(NoiseLevels.karras(levels));
    }

    private static NoiseSchedule of(List<Double> sigmas) {
        return new NoiseSchedule(sigmas.stream().map(Double::floatValue).toList());
    }

    public int levels() {
        return sigmas.size();
    }

    public float sigma(int level) {
        return sigmas.get(level);
    }

    /**
     * Generates images [B, C, H, W] in [−1, 1], with one call of the denoiser per level.
     *
     * @param conditions its images and noise levels are ignored
     * @param noise returns {@link Diffusion#noise} in the images' shape for the input of each level, in order
     */
    public FloatTensor sample(
            Function<NoisyBatch, FloatTensor> denoiser, NoisyBatch conditions, IntFunction<FloatTensor> noise) {
        FloatTensor denoised = conditions.means();
        float[] ofRows = new float[conditions.size()];
        Arrays.fill(ofRows, sigma(0));
        var state = new State(0, Diffusion.addNoise(denoised, ofRows, noise.apply(0)), denoised);
        for (int level = 0; level < levels(); level++) {
            Arrays.fill(ofRows, sigma(level));
            denoised = denoiser.apply(conditions.with(state.images(), ofRows)).clipped();
            if (level + 1 < levels()) {
                state = advance(state, denoised, noise.apply(level + 1));
            }
        }
        return denoised;
    }

    /**
     * Returns the state of the next level. After the last level, its images are the final ones, {@code denoised}.
     *
     * @param denoised D(x) for the state's images x, clipped to [−1, 1]
     * @param noise fresh {@link Diffusion#noise}
     */
    public State advance(State state, FloatTensor denoised, FloatTensor noise) {
        FloatTensor images = state.images();
        FloatTensor previous = state.previous();
        Diffusion.requireShape(images, denoised, previous, noise);
        int level = state.level();
        if (level + 1 == levels()) {
            return new State(level + 1, denoised, denoised);
        }
        float extrapolation = level == 0 ? 0 : (float) (logStep(level) / logStep(level - 1) / 2);
        float kept = (float) StrictMath.exp(-2 * logStep(level));
        float deviation = (float) (sigma(level) * Math.sqrt(kept * (1 - kept)));
        float[] next = new float[images.size()];
        for (int i = 0; i < next.length; i++) {
            float estimate = denoised.at(i) + extrapolation * (denoised.at(i) - previous.at(i));
            next[i] = estimate + kept * (images.at(i) - estimate) + deviation * noise.at(i);
        }
        return new State(level + 1, FloatTensor.adopt(next, images.shape()), denoised);
    }

    private double logStep(int level) {
        return StrictMath.log((double) sigma(level) / sigma(level + 1));
    }

    /**
     * The sampler's state before a level.
     *
     * @param images with the noise of that level, in any shape
     * @param previous the denoised images of the level before; any finite values at level 0
     */
    public record State(int level, FloatTensor images, FloatTensor previous) {}
}

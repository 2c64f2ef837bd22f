package org.asyndgan.nn.diffusion;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.GuidanceScope;

/**
 * Strengthens what a denoiser has learnt since its pre-training: G(x) = P(x) + w · (D(x) − P(x)).
 *
 * <p>This is autoguidance (Karras et al. 2024), with the network P of the {@link PretrainedWeights} as the weaker model.
 * P is public, so whoever gets the answers D(x) can apply any strength.
 *
 * @param strength w; 1 leaves D as it is
 * @param scope where a sampler uses it
 */
public record Guidance(double strength, GuidanceScope scope) {

    public static final Guidance NONE = new Guidance(1);

    /** A strength at which the denoisers' images show their anatomy clearly. */
    public static final Guidance MODERATE = new Guidance(1.6);

    /** The strengths that attacks try, because which one reveals most depends on the data. The last is far above ours. */
    public static final List<Guidance> OF_ATTACKS = List.of(NONE, MODERATE, new Guidance(GuidanceScope.MAX_STRENGTH));

    public Guidance(double strength) {
        this(strength, GuidanceScope.ALL_LEVELS);
    }

    /**
     * Returns G(x) in [−1, 1], for D(x) and P(x) of one shape, which are clipped first. NaN stays NaN.
     *
     * @param pretrained computes P(x), which {@link #NONE} does not need
     */
    public FloatTensor apply(FloatTensor denoised, Supplier<FloatTensor> pretrained) {
        if (equals(NONE)) {
            return denoised.clipped();
        }
        return denoised.clipped()
                .times(strength)
                .plus(1 - strength, pretrained.get().clipped())
                .clipped();
    }

    /**
     * Returns G(x) where the scope applies, and the clipped D(x) elsewhere, as [B, C, H, W].
     *
     * @param labels the masks of the labelled classes, [B, L, H, W]
     */
    public FloatTensor apply(
            FloatTensor denoised, float[] sigmas, FloatTensor labels, Supplier<FloatTensor> pretrained) {
        FloatTensor guided = apply(denoised, pretrained);
        FloatTensor plain = denoised.clipped();
        List<FloatTensor> shares = IntStream.range(0, sigmas.length)
                .mapToObj(row -> GuidanceShares.of(scope, sigmas[row], labels.row(row)))
                .toList();
        int length = plain.size() / sigmas.length;
        int plane = shares.getFirst().size();
        return FloatTensor.generate(
                i -> {
                    float share = shares.get(i / length).at(i % plane);
                    return share * guided.at(i) + (1 - share) * plain.at(i);
                },
                plain.shape());
    }
}

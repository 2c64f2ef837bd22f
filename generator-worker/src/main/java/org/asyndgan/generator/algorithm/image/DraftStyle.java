package org.asyndgan.generator.algorithm.image;

import java.util.List;
import java.util.Optional;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.Grey;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.diffusion.BodyMeans;
import org.asyndgan.nn.diffusion.Denoiser;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.PretrainedWeights;
import org.asyndgan.protocol.RunSettings;

/**
 * What the draft network needs to imitate the denoiser of one site.
 *
 * @param index the site's row of the site embedding, 0 to {@value #COUNT} - 1; 0 for all sites without a site code
 * @param means the mean intensity of each channel outside and inside the body, [2, C] row-major, in [-1, 1]
 * @param hasBodies whether the site's masks have the body class, so that class 0 is the air around the patient
 * @param isBackgroundBlack whether that air is always -1
 * @param hasContext whether the site has shared the order of its slices; if not, its denoiser has seen no context
 * @param isGrey whether the run has colours, but none of the site's images has any
 */
public record DraftStyle(
        int index,
        int channels,
        List<Float> means,
        boolean hasBodies,
        boolean isBackgroundBlack,
        boolean hasContext,
        boolean isGrey) {

    /** The rows of the site embedding. Further sites share a row, and differ only in their means. */
    public static final int COUNT = 64;

    public DraftStyle {
        means = List.copyOf(means);
    }

    /** The style in a run without a draft. */
    public static DraftStyle withoutDraft(boolean isGrey) {
        return new DraftStyle(0, 0, List.of(), false, false, false, isGrey);
    }

    /** The architecture of a run's draft network; empty unless its generator is a refiner. */
    public static Optional<Denoiser> architecture(RunSettings run) {
        return run.generator().kind() == GeneratorKind.REFINER
                ? Optional.of(new Denoiser(run.channels(), run.classLayout().labelledClasses(), COUNT))
                : Optional.empty();
    }

    /** A run's draft network, with the pre-trained weights. The caller closes it. */
    public static Optional<DenoisingNetwork> network(RunSettings run) {
        return architecture(run).map(draft -> PretrainedWeights.builtIn().open(draft));
    }

    public BodyMeans bodyMeans() {
        return new BodyMeans(
                FloatTensor.generate(means::get, BodyMeans.REGIONS, channels), hasBodies, isBackgroundBlack);
    }

    /** Removes the colour from images [C, H, W] or [B, C, H, W] if this style has none. */
    public FloatTensor inOwnColours(FloatTensor images) {
        return isGrey ? Grey.of(images) : images;
    }

    /**
     * Converts a mask for a site that borrows this style but differs in sharing bodies. A mask without an outline is
     * taken to be all body, and an outline that this style has never seen is removed.
     */
    LabelMap adapted(LabelMap mask, boolean maskHasBody) {
        if (maskHasBody == hasBodies) {
            return mask;
        }
        return hasBodies ? mask.mapped(k -> k == 0 ? BodyMask.BODY : k) : mask.mapped(k -> k == BodyMask.BODY ? 0 : k);
    }
}

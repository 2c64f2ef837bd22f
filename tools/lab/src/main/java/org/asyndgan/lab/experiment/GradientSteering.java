package org.asyndgan.lab.experiment;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.generator.algorithm.image.Steering;
import org.asyndgan.imaging.image.ClassLayout;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.NoisyBatch;

/**
 * Moves a noisy draft towards a case that is hard for a U-Net from synthetic images, but that one from real images gets right.
 *
 * <p>With d = D(x) clipped to [−1, 1], it takes g = ∇ₓ[L_centre(d) − w · L_site(d)], and returns D(x + s · σ · g / rms(g)), where
 * the root mean square is per image. This is classifier guidance (Dhariwal and Nichol 2021) with a normalised gradient. Both U-Nets
 * see d with a random shift, which keeps patterns that fool only one alignment from adding up. Not thread-safe.
 */
record GradientSteering(
        SteeringSettings settings, ClassLayout layout, DraftUNet centre, DraftUNet site, SplittableRandom random)
        implements Steering {

    private static final int MAX_SHIFT = 4;

    @Override
    public FloatTensor denoise(DenoisingNetwork draft, NoisyBatch batch) {
        float sigma = batch.sigmas()[0];
        if (sigma <= settings.minSigma()) {
            return draft.denoise(batch);
        }
        FloatTensor gradient = draft.imageGradient(batch, denoised -> lossGradient(denoised, batch));
        FloatTensor direction = FloatTensor.stack(new LazyList<>(batch.size(), row -> {
            FloatTensor own = gradient.row(row);
            return own.times(Math.sqrt(own.size()) / (own.norm() + 1e-20));
        }));
        return draft.denoise(batch.with(batch.images().plus(settings.strength() * sigma, direction), batch.sigmas()));
    }

    private FloatTensor lossGradient(FloatTensor denoised, NoisyBatch batch) {
        int down = random.nextInt(-MAX_SHIFT, MAX_SHIFT + 1);
        int right = random.nextInt(-MAX_SHIFT, MAX_SHIFT + 1);
        FloatTensor images = rolled(denoised.clipped(), down, right);
        List<LabelMap> labels = labelsOf(rolled(batch.masks(), down, right), layout);
        FloatTensor difference =
                centre.lossGradient(images, labels).plus(-settings.siteWeight(), site.lossGradient(images, labels));
        FloatTensor gradient = rolled(difference, -down, -right);
        return FloatTensor.generate(i -> Math.abs(denoised.at(i)) < 1 ? gradient.at(i) : 0, gradient.shape());
    }

    /** The labels of one-hot masks [B, K, S, S], without the body. */
    static List<LabelMap> labelsOf(FloatTensor masks, ClassLayout layout) {
        return IntStream.range(0, masks.dim(0))
                .mapToObj(row -> layout.toLabels(LabelMap.mostLikely(masks.row(row))))
                .toList();
    }

    private static FloatTensor rolled(FloatTensor maps, int down, int right) {
        int side = maps.dim(3);
        int plane = side * side;
        return FloatTensor.generate(
                i -> maps.at(i
                        - i % plane
                        + Math.floorMod(i % plane / side - down, side) * side
                        + Math.floorMod(i % side - right, side)),
                maps.shape());
    }
}

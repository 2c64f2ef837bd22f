package org.asyndgan.discriminator.page;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.denoiser.ReconstructionAttack.Reconstruction;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.page.Drawing;

/**
 * The site's real images, for display on its own page only.
 *
 * <p>The most similar real image is found by mean squared error between 16 x 16 thumbnails of the synthetic patch and of
 * the same place in each real image.
 * This detects copies, not image quality. Thumbnails of up to {@value #MAX_COUNT} images are computed on first use.
 * Thread-safe.
 */
final class RealImages {

    private static final int MAX_COUNT = 2000;

    private static final int MAX_PIXELS = 1 << 22;
    private static final int SIDE = 16;

    private final SharedMasks masks;
    private final RunSettings run;
    private List<Thumbnail> thumbnails = List.of();

    RealImages(SharedMasks masks, RunSettings run) {
        this.masks = masks;
        this.run = run;
    }

    /** Renders a synthetic image, its mask or a real counterpart; empty for an unknown kind. */
    Optional<byte[]> png(ScoredImage scored, String kind) {
        return switch (kind) {
            case "synthetic" -> Optional.of(Drawing.image(scored.image(), run.isRgb()));
            case "real" -> Optional.of(Drawing.image(masks.sample(scored.mask()).image(), run.isRgb()));
            case "nearest" -> Optional.of(Drawing.image(nearest(scored).image(), run.isRgb()));
            case "mask", "overlay" ->
                Drawing.of(kind).map(drawing -> drawing.png(masks.labels(scored.mask()), scored.image(), run));
            default -> Optional.empty();
        };
    }

    /** Renders the mask, the real image or the reconstruction of a slice; empty for an unknown kind. */
    Optional<byte[]> png(Reconstruction slice, String kind) {
        return switch (kind) {
            case "mask" -> Optional.of(Drawing.mask(slice.real().labels(), run));
            case "real" -> Optional.of(Drawing.image(slice.real().image(), run.isRgb()));
            case "reconstruction" -> Optional.of(Drawing.image(slice.image(), run.isRgb()));
            default -> Optional.empty();
        };
    }

    /** Returns the real sample most similar to a synthetic image, in the synthetic image's orientation. */
    TrainingSample nearest(ScoredImage synthetic) {
        MaskUse use = synthetic.mask();
        FloatTensor query =
                new Resize(SIDE, SIDE).of(new Dihedral(use.flip()).inverse().of(synthetic.image()));
        Crop source = use.sourcePatch(run);
        var place = new Crop(source.top() * SIDE / source.side(), source.left() * SIDE / source.side(), SIDE);
        Comparator<Thumbnail> byDistance = Comparator.comparingDouble(
                one -> query.plus(-1, place.of(one.pixels())).norm());
        String nearest = Collections.min(thumbnails(), byDistance).mask();
        return masks.sample(new MaskUse(nearest, use.flip(), use.top(), use.left()));
    }

    private synchronized List<Thumbnail> thumbnails() {
        if (thumbnails.isEmpty()) {
            int side = SIDE * run.image().size() / run.geometry().patchSize();
            thumbnails = masks.ids().stream()
                    .limit(Math.min(MAX_COUNT, MAX_PIXELS / (side * side)))
                    .map(id -> new Thumbnail(
                            id, new Resize(side, side).of(masks.wholeSample(id).image())))
                    .toList();
        }
        return thumbnails;
    }

    private record Thumbnail(String mask, FloatTensor pixels) {}
}

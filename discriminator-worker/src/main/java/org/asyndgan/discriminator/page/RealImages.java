package org.asyndgan.discriminator.page;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.runtime.page.Drawing;

/**
 * The site's real images, for display on its own page only.
 *
 * <p>The most similar real image is found by mean squared error between 16 x 16 thumbnails.
 * This detects copies, not image quality. Thumbnails of up to {@value #MAX_COUNT} images are computed on first use.
 * Thread-safe.
 */
final class RealImages {

    private static final int MAX_COUNT = 2000;

    private static final Resize THUMBNAIL = new Resize(16, 16);

    private final SharedMasks masks;
    private final boolean isRgb;
    private List<Thumbnail> thumbnails = List.of();

    RealImages(SharedMasks masks, boolean isRgb) {
        this.masks = masks;
        this.isRgb = isRgb;
    }

    /** Renders a synthetic image, its mask or a real counterpart; empty for an unknown kind. */
    Optional<byte[]> png(ScoredImage scored, String kind) {
        return switch (kind) {
            case "synthetic" -> Optional.of(Drawing.image(scored.image(), isRgb));
            case "real" -> Optional.of(Drawing.image(masks.sample(scored.mask()).image(), isRgb));
            case "nearest" -> Optional.of(Drawing.image(nearest(scored).image(), isRgb));
            case "mask", "overlay" ->
                Drawing.of(kind).map(drawing -> drawing.png(masks.labels(scored.mask()), scored.image(), isRgb));
            default -> Optional.empty();
        };
    }

    /** Returns the real sample most similar to a synthetic image, in the synthetic image's orientation. */
    TrainingSample nearest(ScoredImage synthetic) {
        int flip = synthetic.mask().flip();
        FloatTensor query = THUMBNAIL.of(new Dihedral(flip).inverse().of(synthetic.image()));
        Comparator<Thumbnail> byDistance =
                Comparator.comparingDouble(one -> query.plus(-1, one.pixels()).norm());
        return masks.sample(
                new MaskUse(Collections.min(thumbnails(), byDistance).mask(), flip));
    }

    private synchronized List<Thumbnail> thumbnails() {
        if (thumbnails.isEmpty()) {
            thumbnails = masks.ids().stream()
                    .limit(MAX_COUNT)
                    .map(id -> new Thumbnail(
                            id, THUMBNAIL.of(masks.sample(new MaskUse(id, 0)).image())))
                    .toList();
        }
        return thumbnails;
    }

    private record Thumbnail(String mask, FloatTensor pixels) {}
}

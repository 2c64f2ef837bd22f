package org.asyndgan.discriminator.page;

import java.util.ArrayList;
import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.core.protocol.MaskUse;
import org.asyndgan.core.site.SharedMasks;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.worker.page.Drawing;

/**
 * The site's real images, for display on its own page only.
 *
 * <p>The most similar real image is found by mean squared error between {@value #SIDE} x {@value #SIDE} thumbnails.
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

    byte[] png(Drawing drawing, TrainingSample sample) {
        return drawing.png(sample.labels(), sample.image().dim(0), EightBit.encode(sample.image()), isRgb);
    }

    /** Returns a synthetic image with the mask it was generated from. */
    TrainingSample synthetic(ScoredImage scored) {
        return new TrainingSample(scored.image(), masks.labels(scored.mask()));
    }

    /** Returns the real sample that belongs to a mask, in the orientation in which the mask was used. */
    TrainingSample sample(MaskUse use) {
        return masks.sample(use);
    }

    /** Returns the real sample most similar to a synthetic image, in the synthetic image's orientation. */
    TrainingSample nearest(ScoredImage synthetic) {
        int flip = synthetic.mask().flip();
        FloatTensor query = THUMBNAIL.of(new Dihedral(flip).inverse().of(synthetic.image()));
        String best = synthetic.mask().mask();
        double minDistance = Double.POSITIVE_INFINITY;
        for (Thumbnail one : thumbnails()) {
            double distance = query.plus(-1, one.pixels()).norm();
            if (distance < minDistance) {
                minDistance = distance;
                best = one.mask();
            }
        }
        return masks.sample(new MaskUse(best, flip));
    }

    private synchronized List<Thumbnail> thumbnails() {
        if (thumbnails.isEmpty()) {
            List<Thumbnail> all = new ArrayList<>();
            masks.ids().stream()
                    .limit(MAX_COUNT)
                    .forEach(id -> all.add(new Thumbnail(
                            id, THUMBNAIL.of(masks.sample(new MaskUse(id, 0)).image()))));
            thumbnails = List.copyOf(all);
        }
        return thumbnails;
    }

    private record Thumbnail(String mask, FloatTensor pixels) {}
}

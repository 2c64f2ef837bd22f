package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.image.Resize;

/** Computes a site's {@link OrientationEvidence} from greyscale thumbnails. */
final class OrientationSurvey {

    /** The thumbnail size: large enough to show a head's shape, small enough to hide most microscope vignetting. */
    private static final int SIDE = 16;

    static final int MAX_THUMBNAILS = 512;
    private static final Dihedral QUARTER_TURN = new Dihedral(1);

    private final List<Thumbnail> images = new ArrayList<>();
    private int offered;
    private int stride = 1;

    /** A thumbnail [1, SIDE, SIDE] with mean 0 and norm 1. */
    private record Thumbnail(String patient, FloatTensor image) {

        double correlation(float[] pixels) {
            float product = 0;
            for (int p = 0; p < pixels.length; p++) {
                product += pixels[p] * image.at(p);
            }
            return product;
        }
    }

    /** Adds a {@link #thumbnail}; {@code patient} is the patient id, or the image name if there is none. */
    void add(String patient, List<Float> thumbnail) {
        if (thumbnail.isEmpty()) {
            return;
        }
        if (offered++ % stride == 0) {
            images.add(new Thumbnail(patient, FloatTensor.generate(thumbnail::get, 1, SIDE, SIDE)));
            if (images.size() == MAX_THUMBNAILS) {
                thin();
            }
        }
    }

    /** Drops every second thumbnail and doubles the stride, so that a large site is sampled evenly. */
    private void thin() {
        stride *= 2;
        for (int i = images.size() - 1; i > 0; i -= 2) {
            images.remove(i);
        }
    }

    OrientationEvidence found() {
        if (images.stream().map(Thumbnail::patient).distinct().count() < 2) {
            return OrientationEvidence.NONE;
        }
        int overUpsideDown = 0;
        int overTurned = 0;
        for (Thumbnail small : images) {
            double asItIs = likeness(small, small.image());
            overUpsideDown += asItIs > likeness(small, Dihedral.UP_DOWN.of(small.image())) ? 1 : 0;
            overTurned += asItIs > likeness(small, QUARTER_TURN.of(small.image())) ? 1 : 0;
        }
        return new OrientationEvidence(images.size(), overUpsideDown, overTurned);
    }

    /**
     * Returns the highest correlation with an image of another patient. Taking the maximum matches a slice with slices
     * at a similar anatomical level.
     */
    private double likeness(Thumbnail small, FloatTensor shown) {
        float[] pixels = shown.toArray();
        double max = -1;
        for (Thumbnail other : images) {
            if (!other.patient().equals(small.patient())) {
                max = Math.max(max, other.correlation(pixels));
            }
        }
        return max;
    }

    /** Returns the pixels of an image's thumbnail; none if the image is constant. */
    static List<Float> thumbnail(RawImage image) {
        if (image.isUniform()) {
            return List.of();
        }
        int cells = SIDE * SIDE;
        FloatTensor scaled = FloatTensor.concatRows(IntStream.range(0, image.channels())
                .mapToObj(c -> new Resize(SIDE, SIDE)
                        .of(image.height(), image.width(), p -> image.at(c * image.height() * image.width() + p)))
                .toList());
        double[] grey = new double[cells];
        double mean = 0;
        for (int i = 0; i < scaled.size(); i++) {
            grey[i % cells] += scaled.at(i);
            mean += scaled.at(i) / cells;
        }
        double square = 0;
        for (double value : grey) {
            square += (value - mean) * (value - mean);
        }
        Float[] unit = new Float[cells];
        for (int cell = 0; cell < cells; cell++) {
            unit[cell] = square == 0 ? 0 : (float) ((grey[cell] - mean) / Math.sqrt(square));
        }
        return List.of(unit);
    }
}

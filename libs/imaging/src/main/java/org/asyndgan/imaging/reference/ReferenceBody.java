package org.asyndgan.imaging.reference;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.LabelMap;

/**
 * The slices of a reference scan with their shapes.
 *
 * @param bounds of the largest slice
 * @param stride the number of its slices per slice of a synthetic volume
 */
record ReferenceBody(List<LabelMap> slices, List<BodyShape> shapes, Bounds bounds, double stride) {

    /** A reference slice has the background, the body and then the bands. */
    static final int FIRST_BAND = BodyMask.BODY + 1;

    static ReferenceBody of(ReferenceScan scan, double sliceSpacing) {
        List<BodyShape> shapes = scan.slices().stream().map(BodyShape::new).toList();
        List<Bounds> bounds = shapes.stream().map(BodyShape::bounds).toList();
        return new ReferenceBody(
                scan.slices(),
                shapes,
                Collections.max(bounds, Comparator.comparingDouble(Bounds::area)),
                1000 * sliceSpacing / Math.max(1, scan.spacing().get(0)));
    }

    /** Renumbers a class of a reference slice so that the bands follow the classes of a mask. */
    static int renumbered(int k, LabelMap mask) {
        return k < FIRST_BAND ? k : mask.classes() + k - FIRST_BAND;
    }

    int depth() {
        return slices.size();
    }
}

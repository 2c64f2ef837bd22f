package org.asyndgan.imaging.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.function.IntFunction;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;

/**
 * A reference scan scaled into the body of a case.
 *
 * @param turn gives the case the scan's orientation
 * @param body the turned shape of each slice that has a body, by slice number
 * @param distance the mean {@linkplain BodyShape#distance distance} between corresponding slices
 */
record BodyMatch(
        ReferenceBody scan, Dihedral turn, NavigableMap<Integer, BodyShape> body, SliceMap map, double distance) {

    /** The factors by which the scan's length may differ from the case's. */
    private static final double[] STRETCHES = {1, 0.95, 1.05, 0.9, 1.1, 0.85, 1.15, 0.8, 1.2};

    /** Added to the distance of a slice beyond the scan's end, where the last slice is repeated. */
    private static final double REPETITION_COST = 0.1;

    /** Bounding boxes are averaged over this part of the body's length to each side, so the anatomy does not jitter. */
    private static final double SMOOTHING = 0.15;

    /** Where the mask's body reaches beyond the reference's, tissue is taken from nearer the centre. */
    private static final double[] CONTRACTIONS = {1, 0.96, 0.92, 0.88, 0.84, 0.8, 0.7, 0.6, 0.4};

    /** Returns a match for each stretch, and each slice of the scan that the middle of the body may correspond to. */
    static List<BodyMatch> all(ReferenceBody scan, Dihedral turn, NavigableMap<Integer, BodyShape> body) {
        int[] slices = body.keySet().stream().mapToInt(z -> z).toArray();
        double[][] distances = body.values().stream()
                .map(shape ->
                        scan.shapes().stream().mapToDouble(shape::distance).toArray())
                .toArray(double[][]::new);
        List<BodyMatch> matches = new ArrayList<>();
        for (double stretch : slices.length == 1 ? new double[] {1} : STRETCHES) {
            double stride = stretch * scan.stride();
            for (int middle = 0; middle < scan.depth(); middle++) {
                var map = new SliceMap(middle - stride * slices[slices.length / 2], stride, scan.depth());
                double sum = 0;
                for (int i = 0; i < slices.length; i++) {
                    sum += distances[i][map.nearest(slices[i])] + (map.covers(slices[i]) ? 0 : REPETITION_COST);
                }
                matches.add(new BodyMatch(scan, turn, body, map, sum / slices.length));
            }
        }
        return matches;
    }

    /** Fills slice {@code z} of the case, which must have a body. */
    LabelMap fill(LabelMap slice, int z) {
        LabelMap mask = turn.of(slice);
        LabelMap reference = scan.slices().get(map.nearest(z));
        Bounds target = smoothed(z, near -> body.get(near).bounds());
        Bounds source = smoothed(z, near -> scan.shapes().get(map.nearest(near)).bounds());
        LabelMap filled = LabelMap.generate(mask.height(), mask.width(), mask.classes() + TissueBands.COUNT, p -> {
            if (!TissueBands.isInterior(mask, p)) {
                return mask.at(p);
            }
            int k = tissueAt(reference, source, target.relativeY(p / mask.width()), target.relativeX(p % mask.width()));
            return ReferenceBody.renumbered(k, mask);
        });
        return turn.inverse().of(filled);
    }

    /** The mean of the bounds around a slice, with triangular weights. */
    private Bounds smoothed(int z, IntFunction<Bounds> boundsAt) {
        int radius = (int) Math.ceil(SMOOTHING * body.size());
        Bounds mean = boundsAt.apply(z);
        double total = 0;
        for (int near : body.subMap(z - radius, true, z + radius, true).keySet()) {
            double weight = radius + 1 - Math.abs(near - z);
            total += weight;
            mean = mean.towards(boundsAt.apply(near), weight / total);
        }
        return mean;
    }

    private static int tissueAt(LabelMap reference, Bounds bounds, double y, double x) {
        int position = bounds.position(reference, y, x);
        if (position >= 0 && TissueBands.isInterior(reference, position)) {
            return BodyMask.BODY; // Gas, which has no band.
        }
        for (double scale : CONTRACTIONS) {
            int found = bounds.classAt(reference, scale * y, scale * x);
            if (found >= ReferenceBody.FIRST_BAND) {
                return found;
            }
        }
        return BodyMask.BODY;
    }
}

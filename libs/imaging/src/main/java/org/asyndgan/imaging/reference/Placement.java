package org.asyndgan.imaging.reference;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;

/**
 * A reference scan, with its own outline, placed around the labels of a case that has no body.
 *
 * <p>It starts at its true size in the centre of the frame. While labels are outside it, it moves towards them and
 * grows. Not thread-safe.
 */
final class Placement {

    private static final int MAX_STEPS = 100;

    /** The move per step towards a voxel near the surface, as a part of the body's size. */
    private static final double MOVE = 0.01;

    private static final double GROWTH = 1.003;
    private static final int MAX_VOXELS = 2000;

    private final ReferenceBody scan;
    private final Dihedral turn;
    private final int height;
    private final int width;
    private Bounds target;
    private SliceMap map;

    /** Centres a scan in the frame of a case, which {@code turn} gives the scan's orientation. */
    Placement(ReferenceBody scan, Dihedral turn, LabelMap frame, SliceMap map) {
        this.scan = scan;
        this.turn = turn;
        this.height = turn.turnedHeight(frame.height(), frame.width());
        this.width = turn.turnedWidth(frame.height(), frame.width());
        this.target = new Bounds(
                height / 2.0, width / 2.0, scan.bounds().height(), scan.bounds().width());
        this.map = map;
    }

    /** Moves all candidates, and returns the first to contain the labels, or else the one that contains most. */
    static Placement around(CaseMask mask, List<Placement> candidates) {
        List<Voxel> borders = borders(mask);
        for (int step = 0; step < MAX_STEPS; step++) {
            for (Placement candidate : candidates) {
                List<Voxel> outside = candidate.outside(borders);
                if (outside.isEmpty()) {
                    return candidate;
                }
                candidate.approach(outside);
            }
        }
        return Collections.min(
                candidates, Comparator.comparingInt(one -> one.outside(borders).size()));
    }

    /** A sample of the labelled voxels at which a row enters or leaves the labels. */
    private static List<Voxel> borders(CaseMask mask) {
        List<Voxel> voxels = new ArrayList<>();
        for (int z = 0; z < mask.depth(); z++) {
            LabelMap slice = mask.slice(z);
            List<Voxel> ofSlice = new ArrayList<>();
            for (int p = 0; p < slice.size(); p++) {
                if (slice.at(p) > 0
                        && (p == 0 || p == slice.size() - 1 || slice.at(p - 1) == 0 || slice.at(p + 1) == 0)) {
                    ofSlice.add(new Voxel(z, p));
                }
            }
            voxels.addAll(EvenlySpaced.of(ofSlice, MAX_VOXELS));
        }
        return EvenlySpaced.of(voxels, MAX_VOXELS);
    }

    private List<Voxel> outside(List<Voxel> voxels) {
        return voxels.stream()
                .filter(voxel -> classAt(voxel.z(), voxel.position()) == 0)
                .toList();
    }

    private void approach(List<Voxel> voxels) {
        double middle = (scan.depth() - 1) / 2.0;
        double z = 0;
        double y = 0;
        double x = 0;
        for (Voxel voxel : voxels) {
            int position = turned(voxel.position());
            z += (map.first() + map.stride() * voxel.z() - middle) / scan.depth();
            y += target.relativeY(position / width);
            x += target.relativeX(position % width);
        }
        // The surface is at about 0.5. Voxels on opposite sides cancel, which leaves only the growth.
        double rate = 2 * MOVE / voxels.size();
        target = new Bounds(
                target.y() + rate * y * target.height(),
                target.x() + rate * x * target.width(),
                GROWTH * target.height(),
                GROWTH * target.width());
        double first = map.first() - rate * z * scan.depth();
        map = new SliceMap(middle + (first - middle) / GROWTH, map.stride() / GROWTH, scan.depth());
    }

    /** Replaces the background of slice {@code z} of the case. */
    LabelMap fill(LabelMap mask, int z) {
        return LabelMap.generate(
                mask.height(),
                mask.width(),
                mask.classes() + TissueBands.COUNT,
                p -> mask.at(p) > 0 ? mask.at(p) : ReferenceBody.renumbered(classAt(z, p), mask));
    }

    private int classAt(int z, int position) {
        if (!map.covers(z)) {
            return 0;
        }
        LabelMap reference = scan.slices().get(map.nearest(z));
        int p = turned(position);
        return scan.bounds().classAt(reference, target.relativeY(p / width), target.relativeX(p % width));
    }

    private int turned(int position) {
        return turn.inverse().source(position, height, width);
    }

    private record Voxel(int z, int position) {}
}

package org.asyndgan.generator.algorithm.shape;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.imaging.mask.Extent;

/** The shape of a real lesion, with distances in its standard deviations. Immutable. */
final class Donor {

    /** The key of the outermost layer, whatever its class. */
    static final int WHOLE = 0;

    private static final int MAX_CELLS = 1 << 15;

    /** The number of its case. */
    final int index;

    final int volume;
    final double lobes;
    final boolean isCut;
    final Axes axes;
    private final Map<Integer, DistanceMap> maps = new TreeMap<>();

    /** Measures a piece whose classes have this order from the outermost to the innermost. */
    Donor(int index, Piece piece, List<Integer> inwards) {
        // A lesion that continued beyond the image would give every blend a spike or a corner.
        Voxels crop = piece.crop();
        Extent extent = crop.extent(k -> k > 0);
        this.index = index;
        this.volume = piece.volume();
        this.lobes = piece.lobes();
        this.isCut = !piece.cuts.isEmpty();
        this.axes = Axes.principal(crop, extent);
        double across = 1 / Math.sqrt(axes.pose().spread(1) * axes.pose().spread(2));
        double[] spacing = {1 / extent.spread(0), across, across};
        for (int i = 0; i < inwards.size(); i++) {
            List<Integer> layer = inwards.subList(i, inwards.size());
            maps.put(
                    inwards.get(i),
                    DistanceMap.of(crop, layer::contains, extent, spacing, MAX_CELLS)
                            .smoothed());
        }
        maps.put(WHOLE, maps.get(inwards.get(0)));
    }

    /** The distances from a class and all further in. */
    DistanceMap layer(int k) {
        return maps.get(k);
    }

    boolean has(int k) {
        return maps.containsKey(k);
    }

    /** Its approximate heap. */
    long bytes() {
        return (maps.size() - 1) * (500 + 4L * maps.get(WHOLE).grid.cells);
    }
}

package org.asyndgan.generator.algorithm.mask;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;

/** Computes the signed distance maps of aligned structures, and caches the latest. Thread-safe. */
final class DistanceMaps {

    private static final int MAX_BYTES = 96 << 20;

    /** Distances are in steps of one cell along an axis, and are cut off at this many. */
    private static final int FAR = 8;

    private static final int UNITS_PER_CELL = 8;

    private final Map<Key, byte[]> cache = new LinkedHashMap<>(16, 0.75f, true);

    /** The distance of each cell of {@link Structure#aligned} to the outline of some classes; negative inside. */
    synchronized byte[] of(Structure structure, BitSet classes, int side, boolean continues) {
        BitSet own = (BitSet) classes.clone();
        own.and(structure.classes);
        byte[] map = cache.computeIfAbsent(
                new Key(structure, own, continues), key -> compute(structure.aligned(side, continues), own));
        if (cache.size() > MAX_BYTES / map.length) {
            cache.remove(cache.keySet().iterator().next());
        }
        return map;
    }

    private static byte[] compute(Voxels grid, BitSet classes) {
        int[] toInside = new int[grid.labels.length];
        int[] toOutside = new int[toInside.length];
        for (int p = 0; p < toInside.length; p++) {
            toInside[p] = classes.get(grid.labels[p]) ? 0 : FAR * FAR;
            toOutside[p] = FAR * FAR - toInside[p];
        }
        for (int stride = 1; stride < toInside.length; stride *= grid.width) {
            toInside = spread(toInside, stride, grid.width);
            toOutside = spread(toOutside, stride, grid.width);
        }
        byte[] map = new byte[toInside.length];
        for (int p = 0; p < map.length; p++) {
            double distance = UNITS_PER_CELL * (Math.sqrt(toInside[p] + toOutside[p]) - 0.5);
            map[p] = (byte) (toInside[p] == 0 ? -distance : distance);
        }
        return map;
    }

    /** One axis of the squared Euclidean distance transform: d(i) = min over j of f(j) + (i - j)². */
    private static int[] spread(int[] squares, int stride, int side) {
        int[] result = squares.clone();
        for (int start = 0; start < squares.length; start += stride * side) {
            for (int step = 1; step < FAR; step++) {
                int offset = step * stride;
                for (int p = start; p < start + stride * side - offset; p++) {
                    result[p] = Math.min(result[p], squares[p + offset] + step * step);
                    result[p + offset] = Math.min(result[p + offset], squares[p] + step * step);
                }
            }
        }
        return result;
    }

    private record Key(Structure structure, BitSet classes, boolean continues) {}
}

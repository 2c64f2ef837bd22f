package org.asyndgan.generator.algorithm.mask;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.mask.Extent;

/**
 * A real mask, taken apart.
 *
 * @param body its body with everything in it, if it has one
 * @param structures the connected components of its other classes, largest first
 */
record Parts(List<Structure> body, List<Structure> structures) {

    /** Larger masks are analysed at a lower resolution. */
    private static final int MAX_VOXELS = 1 << 24;

    /** Limits the bounding boxes of a mask of stripes or noise, as a multiple of its voxels. The rest is left out. */
    private static final int MAX_WORK = 6;

    private static final int MAX_STRUCTURES = 5000;

    static Parts of(CaseMask real, int index, int bodyClass, boolean isVolume) {
        Voxels mask = Voxels.of(real, MAX_VOXELS);
        byte[] labels = mask.labels;
        int side = real.slice(0).width();
        Source source = new Source(index, isVolume, real.depth(), side, false, Pose.ofImage(real.depth(), side));
        List<Structure> body = new ArrayList<>();
        Extent outline = bodyClass > 0 && real.contains(bodyClass) ? mask.foreground() : new Extent();
        if (outline.count() > 0) {
            body.add(new Structure(source, mask, outline, p -> labels[p] > 0 ? bodyClass : 0));
            source = new Source(index, isVolume, real.depth(), side, true, body.get(0).pose);
        }
        List<Structure> structures = new ArrayList<>();
        long work = (long) MAX_WORK * labels.length;
        for (int p = 0; p < labels.length && work > 0 && structures.size() < MAX_STRUCTURES; p++) {
            if (labels[p] > 0 && labels[p] != bodyClass) {
                Extent box = new Extent();
                IntStream members = flood(mask, p, bodyClass, box);
                structures.add(new Structure(source, mask, box, q -> Math.max(0, -labels[q])));
                members.forEach(q -> labels[q] = 0);
                work -= (long) box.length(0) * box.length(1) * box.length(2);
            }
        }
        // A lower resolution may miss all voxels of a sparse structure.
        body.removeIf(one -> one.classes.isEmpty());
        structures.removeIf(one -> one.classes.isEmpty());
        structures.sort(Comparator.comparingDouble(one -> -one.volume));
        return new Parts(body, structures);
    }

    /** Negates the 26-connected component at {@code start}, adds it to {@code box} and returns its indices. */
    private static IntStream flood(Voxels mask, int start, int bodyClass, Extent box) {
        int[] queue = {start};
        int size = 1;
        mask.labels[start] = (byte) -mask.labels[start];
        for (int next = 0; next < size; next++) {
            int z = queue[next] / mask.width / mask.height;
            int y = queue[next] / mask.width % mask.height;
            int x = queue[next] % mask.width;
            box.add(z, y, x);
            for (int slice = Math.max(0, z - 1); slice <= Math.min(mask.depth - 1, z + 1); slice++) {
                for (int row = Math.max(0, y - 1); row <= Math.min(mask.height - 1, y + 1); row++) {
                    int last = mask.index(slice, row, Math.min(mask.width - 1, x + 1));
                    for (int p = mask.index(slice, row, Math.max(0, x - 1)); p <= last; p++) {
                        if (mask.labels[p] > 0 && mask.labels[p] != bodyClass) {
                            mask.labels[p] = (byte) -mask.labels[p];
                            queue = size < queue.length ? queue : Arrays.copyOf(queue, 2 * size);
                            queue[size++] = p;
                        }
                    }
                }
            }
        }
        return Arrays.stream(queue, 0, size);
    }

    /** The case that a structure comes from. Its {@code frame} is its body if it has one, or else the whole image. */
    record Source(int index, boolean isVolume, int depth, int side, boolean hasBody, Pose frame) {}
}

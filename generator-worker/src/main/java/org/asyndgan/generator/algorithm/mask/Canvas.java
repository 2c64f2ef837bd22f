package org.asyndgan.generator.algorithm.mask;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.mask.Extent;

/** A new mask while its structures are added. */
final class Canvas {

    private static final int PLACEMENTS = 20;

    /** Limits the rendered voxels, as a multiple of the mask's. Further structures are left out. */
    private static final int MAX_WORK = 20;

    /** Limits the layers of all blends. Further structures come from single donors. */
    private static final int MAX_LAYERS = 2 * LabelMap.MAX_CLASSES;

    final Voxels voxels;
    private final int body;
    private final Pose frame;
    private long work;
    private int layers;

    /** Starts with a copy of a mask that is empty or has only a body, with these bounds. */
    Canvas(Voxels start, int body, Extent outline) {
        this.voxels = new Voxels(start.depth, start.height, start.width);
        this.body = outline.count() > 0 ? body : 0;
        this.frame = new Pose(outline::centre, outline::spread);
        System.arraycopy(start.labels, 0, voxels.labels, 0, start.labels.length);
    }

    /** Where a real structure would lie in this mask: relative to the body if both have one, or else to the image. */
    Pose poseOf(Structure real) {
        if (body > 0 && real.source.hasBody()) {
            return real.pose.moved(real.source.frame(), frame);
        }
        return real.pose.moved(
                Pose.ofImage(real.source.depth(), voxels.width), Pose.ofImage(voxels.depth, voxels.width));
    }

    /** Counts a blend of this many layers, and returns whether it is within the limit. */
    boolean reserve(int count) {
        layers += count;
        return layers <= MAX_LAYERS;
    }

    boolean isExhausted() {
        return work > (long) MAX_WORK * voxels.labels.length;
    }

    /** Adds an organ at its pose. It may extend beyond the body, because cutting it would open its wall. */
    void add(Deformation.Shape shape, Pose pose, Deformation deformation, SplittableRandom random) {
        int[] start = new int[3];
        int[] length = new int[3];
        Arrays.setAll(start, axis -> Math.max(0, (int) pose.centre(axis) - half(pose, axis)));
        Arrays.setAll(
                length, axis -> Math.max(0, Math.min(voxels.length(axis) - start[axis], 2 * half(pose, axis) + 1)));
        Voxels box = new Voxels(length[0], length[1], length[2]);
        deformation.render(shape, new Pose(axis -> pose.centre(axis) - start[axis], pose::spread), box, random);
        paint(box, start, 0);
    }

    /** Adds a lesion or cell of this size at the first of several positions where it fits, or cut to fit the best. */
    void place(
            Deformation.Shape shape,
            Pose size,
            Supplier<Pose> positions,
            Deformation deformation,
            SplittableRandom random) {
        int[] half = new int[3];
        Arrays.setAll(half, axis -> Math.min(half(size, axis), voxels.length(axis) * 5 / 8));
        Voxels box = new Voxels(2 * half[0] + 1, 2 * half[1] + 1, 2 * half[2] + 1);
        deformation.render(shape, new Pose(axis -> half[axis] + 0.5, size::spread), box, random);
        int[] best = new int[3];
        double fewest = Double.POSITIVE_INFINITY;
        for (int i = 0; i < PLACEMENTS && fewest > (body > 0 ? 0.1 : 0); i++) {
            Pose at = positions.get();
            int[] start = new int[3];
            Arrays.setAll(
                    start, axis -> Math.max(0, Math.min(voxels.length(axis) - 1, (int) at.centre(axis))) - half[axis]);
            double conflicts = conflicts(box, start);
            if (conflicts < fewest) {
                fewest = conflicts;
                best = start;
            }
        }
        paint(box, best, body);
    }

    /** Half the side of a box that holds a shape, even if its longer side is rotated towards this axis. */
    private static int half(Pose pose, int axis) {
        double other = axis == 0 ? 0 : Math.min(pose.spread(3 - axis), 2 * pose.spread(axis));
        return (int) (Blend.REACH * pose.spread(axis) + other / 2 + 1);
    }

    /** Estimates the fraction of a structure that lies on another one or outside the body. */
    private double conflicts(Voxels box, int[] start) {
        int conflicts = 0;
        int total = 1;
        for (int p = 0; p < box.labels.length; p += 1 + box.labels.length / 10_000) {
            if (box.labels[p] > 0) {
                int row = p / box.width;
                total++;
                conflicts +=
                        voxels.at(start[0] + row / box.height, start[1] + row % box.height, start[2] + p % box.width)
                                        == body
                                ? 0
                                : 1;
            }
        }
        return (double) conflicts / total;
    }

    /** Paints over the body and over class {@code free}. */
    private void paint(Voxels box, int[] start, int free) {
        work += box.labels.length;
        for (int row = 0; row < box.depth * box.height; row++) {
            int z = start[0] + row / box.height;
            int y = start[1] + row % box.height;
            for (int x = 0; x < box.width; x++) {
                byte k = box.labels[row * box.width + x];
                int p = voxels.index(z, y, start[2] + x);
                if (k > 0
                        && voxels.contains(z, y, start[2] + x)
                        && (voxels.labels[p] == body || voxels.labels[p] == free)) {
                    voxels.labels[p] = k;
                }
            }
        }
    }
}

package org.asyndgan.generator.algorithm.shape;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.mask.Extent;

/**
 * The organs of one real case.
 *
 * @param index the number of the case
 * @param pose that of all these organs together
 * @param maps by class, in the voxels of the case
 * @param volumes by class, in voxels
 */
record AtlasMember(int index, Pose pose, Pose frame, Map<Integer, DistanceMap> maps, Map<Integer, Integer> volumes) {

    /** Measures a mask's organs, to which {@code organOf} maps its classes; empty if it maps all to 0. */
    static Optional<AtlasMember> of(
            int index, Voxels mask, IntUnaryOperator organOf, double[] spacing, Atlas.Detail detail) {
        int[] organs = IntStream.range(0, LabelMap.MAX_CLASSES).map(organOf).toArray();
        Extent all = mask.extent(k -> organs[k] > 0);
        if (all.count() == 0) {
            return Optional.empty();
        }
        Extent[] extents = mask.extents(organs.length, k -> organs[k] > 0 ? organs[k] : -1);
        int[] present = IntStream.range(1, extents.length)
                .filter(k -> extents[k].count() > 0)
                .toArray();
        int cells = detail.mapCells(present.length);
        Map<Integer, DistanceMap> maps = new TreeMap<>();
        Map<Integer, Integer> volumes = new TreeMap<>();
        for (int organ : present) {
            maps.put(organ, DistanceMap.of(mask, k -> organs[k] == organ, extents[organ], spacing, cells));
            volumes.put(organ, extents[organ].count());
        }
        maps.put(
                Atlas.UNION,
                present.length == 1
                        ? maps.get(present[0])
                        : DistanceMap.of(mask, k -> organs[k] > 0, all, spacing, cells));
        return Optional.of(new AtlasMember(index, Pose.of(all), Pose.ofFrame(mask), maps, volumes));
    }

    /** The value of one of its maps at a point that is given in another pose. */
    double distance(DistanceMap map, Pose from, double z, double y, double x) {
        return map.at(from.moved(0, z, pose), from.moved(1, y, pose), from.moved(2, x, pose));
    }

    /** 1 if such a point is inside its image, and little otherwise. */
    float trust(Pose from, double z, double y, double x) {
        return sees(0, from, z) && sees(1, from, y) && sees(2, from, x) ? 1 : 0.05f;
    }

    private boolean sees(int axis, Pose from, double position) {
        return Math.abs(from.moved(axis, position, pose) - frame.centre(axis)) <= frame.centre(axis);
    }
}

package org.asyndgan.generator.algorithm.mask;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.LabelMap;

/**
 * A new shape: a weighted sum of the signed distance maps of many aligned donors.
 *
 * <p>There is one map per layer. Layer i is the union of class i and all classes further in, so that a wall is the
 * difference of two solid shapes and stays closed. The n donors are weighted by 1/n ± g/√n. A gain g of 0 gives their
 * smooth mean, and 1 keeps the variance of their outlines at every scale. Lesions have a high gain, so that they stay
 * ragged, and are turned at random before they are added. Thresholds restore the volumes.
 */
final class Blend implements Deformation.Shape {

    /** The maps extend this many standard deviations from the centroid. */
    static final double REACH = 3;

    private static final int VOLUME_SIDE = 44;
    private static final int PICTURE_SIDE = 64;
    private static final double LESION_GAIN = 0.9;

    private static final double ORGAN_GAIN = 0.6;

    private final int side;
    private final int depth;
    private final int[] classes;
    private final float[][] maps;
    private final float[] thresholds;

    /** Blends donors; the result has the given classes. */
    Blend(
            List<Structure> donors,
            BitSet wanted,
            boolean isOrgan,
            Nesting nesting,
            DistanceMaps cache,
            SplittableRandom random) {
        boolean isVolume = donors.get(0).source.isVolume();
        this.side = isVolume ? VOLUME_SIDE : PICTURE_SIDE;
        this.depth = isVolume ? side : 1;
        this.classes = nesting.inwards(wanted).stream().mapToInt(k -> k).toArray();
        this.maps = new float[classes.length][depth * side * side];
        this.thresholds = new float[classes.length];
        // A body outline is the most identifying shape, and its variety matters least.
        double organGain = classes[0] == nesting.body() ? 0 : ORGAN_GAIN;
        double gain = isOrgan ? organGain : LESION_GAIN;
        double around = 0;
        long turns = random.nextLong();
        BitSet layer = new BitSet();
        layer.set(1, LabelMap.MAX_CLASSES);
        for (int i = 0; i < classes.length; i++) {
            int[] having = IntStream.range(0, donors.size())
                    .filter(d -> donors.get(d).classes.intersects(layer))
                    .toArray();
            double inside = 0;
            // The proportions come from few donors, so that they vary.
            int measured = Math.min(2, having.length);
            for (int d = 0; d < having.length; d++) {
                byte[] map = cache.of(donors.get(having[d]), layer, side, isOrgan);
                double sign = (d ^ 1) >= having.length ? 0 : 1 - 2 * (d % 2);
                float weight = (float) (1.0 / having.length + sign * gain / Math.sqrt(having.length));
                int count = add(maps[i], map, weight, offsets(!isOrgan, new Seed(turns).at(having[d])));
                inside += d < measured ? (double) count / measured : 0;
            }
            // Where two layers of an organ share their outline, different thresholds would leave a sliver.
            boolean sharesOutline = i > 0 && isOrgan && inside > 0 && !nesting.isEnclosed(classes[i]);
            thresholds[i] =
                    sharesOutline ? thresholds[i - 1] : threshold(i, i == 0 ? inside : inside / around * cells(i - 1));
            around = inside;
            layer.and(wanted);
            layer.clear(classes[i]);
        }
    }

    /** The offset in a map of each index along each axis, if wanted under a random symmetry of the square or cube. */
    private int[][] offsets(boolean isTurned, Seed seed) {
        int[] strides = {1, side, side * side};
        int[] order = seed.permutation(depth == 1 ? 2 : 3);
        int[][] offsets = {new int[side], new int[side], new int[depth]};
        for (int axis = 0; axis < order.length; axis++) {
            int stride = strides[isTurned ? order[axis] : axis];
            boolean isMirrored = isTurned && seed.at(axis).value() < 0;
            Arrays.setAll(offsets[axis], i -> stride * (isMirrored ? side - 1 - i : i));
        }
        return offsets;
    }

    /** Adds a map, and returns the number of cells inside it. */
    private static int add(float[] sum, byte[] map, float weight, int[][] offsets) {
        int p = 0;
        int inside = 0;
        for (int z : offsets[2]) {
            for (int y : offsets[1]) {
                for (int x : offsets[0]) {
                    int distance = map[z + y + x];
                    sum[p++] += weight * distance;
                    inside += distance >>> 31;
                }
            }
        }
        return inside;
    }

    private int cells(int layer) {
        int count = 0;
        for (float value : maps[layer]) {
            count += value < thresholds[layer] ? 1 : 0;
        }
        return count;
    }

    /** The level below which a layer has this many cells within the layer around it. */
    private float threshold(int layer, double inside) {
        int[] histogram = new int[1 << 12];
        int zero = histogram.length / 2;
        for (int p = 0; p < maps[layer].length; p++) {
            if (layer == 0 || maps[layer - 1][p] < thresholds[layer - 1]) {
                histogram[Math.max(0, Math.min(histogram.length - 1, (int) (16 * maps[layer][p] + zero)))]++;
            }
        }
        int level = 0;
        for (int below = 0; below < inside && level < histogram.length; level++) {
            below += histogram[level];
        }
        return (level - zero) / 16f;
    }

    @Override
    public int classAt(double deep, double down, double right) {
        double scale = side / (2 * REACH);
        float z = depth == 1 ? 0 : (float) ((deep + REACH) * scale - 0.5);
        float y = (float) ((down + REACH) * scale - 0.5);
        float x = (float) ((right + REACH) * scale - 0.5);
        if (z < 0 || y < 0 || x < 0 || z >= side - 1 || y >= side - 1 || x >= side - 1) {
            return 0;
        }
        int p = (((int) z) * side + (int) y) * side + (int) x;
        int found = 0;
        for (int i = 0; i < maps.length; i++) {
            float near = bilinear(maps[i], p, y - (int) y, x - (int) x);
            float far = depth == 1 ? near : bilinear(maps[i], p + side * side, y - (int) y, x - (int) x);
            if (near + (far - near) * (z - (int) z) >= thresholds[i]) {
                break;
            }
            found = classes[i];
        }
        return found;
    }

    private float bilinear(float[] map, int p, float down, float right) {
        float top = map[p] + (map[p + 1] - map[p]) * right;
        float bottom = map[p + side] + (map[p + side + 1] - map[p + side]) * right;
        return top + (bottom - top) * down;
    }
}

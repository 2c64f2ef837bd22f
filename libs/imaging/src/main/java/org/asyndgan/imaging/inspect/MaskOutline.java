package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.scan.Scan;

/**
 * A sample of the edges between the classes of a mask, which measures how well the mask fits an image.
 *
 * <p>The fit is the sum of two sign statistics, each for its best channel. It is near 0 for an unrelated image and at most 2,
 * and depends on no unit or window. With d as the step in intensity across an edge:
 *
 * <ul>
 *   <li>contrast = Σ over pairs of classes of |Σ sign d| / edges, which is 1 if a class is always the brighter one;
 *   <li>sharpness = the mean of sign(|d| − |d'|), where d' is the step three pixels before or behind the edge. It finds outlines
 *       whose surroundings are bright in some places and dark in others.
 * </ul>
 */
final class MaskOutline {

    private static final int MAX_SAMPLES = 2048;

    /** The pixels that are read, by their distance from the one before an edge: d', d and d' again. */
    private static final int[] PROBES = {-3, -2, 0, 1, 3, 4};

    private final int[] size;
    private final List<Edge> samples = new ArrayList<>();
    private final Map<Long, Integer> pairs = new HashMap<>();
    private long edges;
    private long stride = 1;

    /**
     * Finds the edges within the slices, because those between thick slices are blurred.
     *
     * @param label with its slices stacked
     * @param ignored pixels whose edges are not outlines
     */
    MaskOutline(RawImage label, int slices, BitSet ignored) {
        int width = label.width();
        int height = label.height() / slices;
        this.size = new int[] {width, height, slices};
        for (int row = 0; row < label.height(); row++) {
            boolean hasNextRow = (row + 1) % height != 0;
            for (int p = row * width, last = p + width - 1; p <= last; p++) {
                int value = label.at(p);
                if (p < last && value != label.at(p + 1) && !ignored.get(p) && !ignored.get(p + 1)) {
                    add(p, 0, value, label.at(p + 1));
                }
                if (hasNextRow && value != label.at(p + width) && !ignored.get(p) && !ignored.get(p + width)) {
                    add(p, 1, value, label.at(p + width));
                }
            }
        }
    }

    /** Keeps evenly spaced edges, by dropping every second one whenever there are too many. */
    private void add(int position, int axis, int before, int behind) {
        if (edges++ % stride != 0) {
            return;
        }
        long classes = ((long) Math.min(before, behind) << Integer.SIZE) | Math.max(before, behind);
        int pair = pairs.computeIfAbsent(classes, _ -> pairs.size());
        int row = position / size[0];
        samples.add(new Edge(
                edges - 1, position % size[0], row % size[1], row / size[1], axis, pair, before < behind ? 1 : -1));
        if (samples.size() == MAX_SAMPLES) {
            stride *= 2;
            samples.removeIf(edge -> edge.number() % stride != 0);
        }
    }

    /** The number of all edges, which is the length of the outlines in pixels. */
    long length() {
        return edges;
    }

    List<Turn> turns() {
        return Turn.keeping(size);
    }

    /** The fit of the turned mask; the outline must not be empty. */
    double fit(Turn turn, Scan scan) {
        // The turn moves a voxel to the stacked position start + x · steps[0] + y · steps[1] + z · steps[2].
        int[] steps = new int[3];
        int start = 0;
        for (int n = 0, step = 1; n < 3; step *= size[n++]) {
            steps[turn.sources().get(n)] = turn.reverses(n) ? -step : step;
            start += turn.reverses(n) ? (size[n] - 1) * step : 0;
        }
        int[] contrast = new int[pairs.size()];
        int sharpness = Integer.MIN_VALUE;
        int area = size[0] * size[1];
        double[] values = new double[PROBES.length];
        for (int c = 0; c < scan.channelNumbers().size(); c++) {
            IntToDoubleFunction[] slices = slices(scan, c);
            int[] brighter = new int[pairs.size()];
            int sharper = 0;
            for (Edge edge : samples) {
                int before = start + edge.x() * steps[0] + edge.y() * steps[1] + edge.z() * steps[2];
                int along = edge.axis() == 0 ? edge.x() : edge.y();
                for (int i = 0; i < PROBES.length; i++) {
                    int p = before + Math.clamp(PROBES[i], -along, size[edge.axis()] - 1 - along) * steps[edge.axis()];
                    values[i] = slices[p / area].applyAsDouble(p % area);
                }
                double step = values[3] - values[2];
                brighter[edge.pair()] += edge.direction() * sign(step);
                sharper += sign(Math.abs(step) - Math.abs(values[1] - values[0]))
                        + sign(Math.abs(step) - Math.abs(values[5] - values[4]));
            }
            Arrays.setAll(contrast, pair -> Math.max(contrast[pair], Math.abs(brighter[pair])));
            sharpness = Math.max(sharpness, sharper);
        }
        return (Arrays.stream(contrast).sum() + sharpness / 2.0) / samples.size();
    }

    private static IntToDoubleFunction[] slices(Scan scan, int channel) {
        return IntStream.range(0, scan.slices())
                .mapToObj(z -> scan.rawSlice(channel, z))
                .toArray(IntToDoubleFunction[]::new);
    }

    /** A missing value gives 0. */
    private static int sign(double value) {
        return value > 0 ? 1 : value < 0 ? -1 : 0;
    }

    /**
     * The edge between a pixel and the next one along an axis.
     *
     * @param direction 1 if the next pixel has the higher label value, and otherwise -1
     */
    private record Edge(long number, int x, int y, int z, int axis, int pair, int direction) {}
}

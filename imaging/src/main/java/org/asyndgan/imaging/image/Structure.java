package org.asyndgan.imaging.image;

import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A connected group of labelled pixels: a body, a nucleus, or a tumour with all its classes.
 *
 * @param source the index of the mask that it was cut from
 * @param area in pixels
 * @param pixels its bounding box; all other pixels are 0
 * @param centre its centroid in {@code pixels}
 * @param frame the bounding box of its body, or its whole mask if that has no body
 * @param position its centroid as a fraction of {@code frame}
 */
record Structure(int source, Kind kind, int area, LabelMap pixels, Point centre, Box frame, Point position) {

    /** Returns the connected components of a mask's foreground. */
    static List<Structure> in(LabelMap mask, int source, Box frame) {
        var parts = new ConnectedComponents(mask.mapped(k -> Math.min(k, 1)));
        List<IntStream.Builder> members =
                Stream.generate(IntStream::builder).limit(parts.count()).toList();
        IntStream.range(0, mask.size()).filter(p -> parts.at(p) > 0).forEach(p -> members.get(parts.at(p) - 1)
                .add(p));
        return members.stream()
                .map(part -> cut(mask, source, part.build().toArray(), frame))
                .toList();
    }

    private static Structure cut(LabelMap mask, int source, int[] positions, Box frame) {
        Box box = Box.around(positions, mask.width());
        byte[] pixels = new byte[box.height * box.width];
        int[] areas = new int[mask.classes()];
        double rows = 0;
        double columns = 0;
        for (int p : positions) {
            int row = p / mask.width() - box.top;
            int column = p % mask.width() - box.left;
            pixels[row * box.width + column] = (byte) mask.at(p);
            areas[mask.at(p)]++;
            rows += row;
            columns += column;
        }
        int width = mask.width();
        Kind kind = new Kind(
                IntStream.range(0, areas.length)
                        .boxed()
                        .max(Comparator.comparingInt(k -> areas[k]))
                        .orElseThrow(),
                isCut(positions, p -> p < width, box.width),
                isCut(positions, p -> p % width == 0, box.height),
                isCut(positions, p -> p >= mask.size() - width, box.width),
                isCut(positions, p -> p % width == width - 1, box.height));
        Point centre = new Point(rows / positions.length, columns / positions.length);
        Point position = new Point(
                (box.top + centre.row - frame.top) / frame.height,
                (box.left + centre.column - frame.left) / frame.width);
        LabelMap cut = LabelMap.adopt(box.height, box.width, mask.classes(), pixels);
        return new Structure(source, kind, positions.length, cut, centre, frame, position);
    }

    /** An image edge cuts a structure if it touches half of its side. */
    private static boolean isCut(int[] positions, IntPredicate isOnEdge, int side) {
        return 2 * IntStream.of(positions).filter(isOnEdge).count() >= side;
    }

    /** Whether it fills little of its bounding box, like a vessel. Seams and exact interpolation would tear it. */
    boolean isThin() {
        return 4 * area < pixels.size();
    }

    boolean hasSameClasses(Structure other) {
        int[] areas = pixels.histogram();
        int[] others = other.pixels.histogram();
        return IntStream.range(1, areas.length).allMatch(k -> (areas[k] > 0) == (others[k] > 0));
    }

    /** The class at an offset from the centroid, or 0. The outline is interpolated bilinearly, to keep it smooth. */
    int at(double down, double right) {
        double row = centre.row + down;
        double column = centre.column + right;
        double inside = 0;
        double maxWeight = 0;
        int nearest = 0;
        for (int corner = 0; corner < 4; corner++) {
            int y = (int) Math.floor(row) + corner / 2;
            int x = (int) Math.floor(column) + corner % 2;
            int value = pixel(y, x);
            double weight = value == 0 ? 0 : (1 - Math.abs(row - y)) * (1 - Math.abs(column - x));
            inside += weight;
            nearest = weight > maxWeight ? value : nearest;
            maxWeight = Math.max(maxWeight, weight);
        }
        return inside >= (isThin() ? 0.3 : 0.5) ? nearest : 0;
    }

    /** A structure continues beyond the image edges that cut it. */
    private int pixel(int y, int x) {
        int row = Math.min(kind.top ? Math.max(0, y) : y, kind.bottom ? pixels.height() - 1 : Integer.MAX_VALUE);
        int column = Math.min(kind.left ? Math.max(0, x) : x, kind.right ? pixels.width() - 1 : Integer.MAX_VALUE);
        boolean isInside = row >= 0 && row < pixels.height() && column >= 0 && column < pixels.width();
        return isInside ? pixels.at(row * pixels.width() + column) : 0;
    }

    /** The distance from the centroid to the farthest corner of the bounding box, in pixels. */
    double reach() {
        return StrictMath.hypot(
                Math.max(centre.row + 1, pixels.height() - centre.row),
                Math.max(centre.column + 1, pixels.width() - centre.column));
    }

    /** The distance from the centroid to the outermost pixel in a direction, at least half a pixel. */
    double radius(double radians) {
        double sine = StrictMath.sin(radians);
        double cosine = StrictMath.cos(radians);
        double radius = reach();
        while (radius > 0.75 && at(radius * sine, radius * cosine) == 0) {
            radius -= 0.25;
        }
        return radius;
    }

    /** Structures of one kind can replace each other: they have the same largest class and are cut by the same edges. */
    record Kind(int mainClass, boolean top, boolean left, boolean bottom, boolean right) {}

    record Point(double row, double column) {}

    record Box(int top, int left, int height, int width) {

        static Box of(LabelMap mask) {
            return new Box(0, 0, mask.height(), mask.width());
        }

        /** The bounding box of the foreground, or the whole mask if there is none. */
        static Box ofForeground(LabelMap mask) {
            int[] positions =
                    IntStream.range(0, mask.size()).filter(p -> mask.at(p) > 0).toArray();
            return positions.length == 0 ? of(mask) : around(positions, mask.width());
        }

        private static Box around(int[] positions, int width) {
            IntSummaryStatistics columns =
                    IntStream.of(positions).map(p -> p % width).summaryStatistics();
            int top = positions[0] / width;
            int bottom = positions[positions.length - 1] / width;
            return new Box(top, columns.getMin(), bottom - top + 1, columns.getMax() - columns.getMin() + 1);
        }
    }
}

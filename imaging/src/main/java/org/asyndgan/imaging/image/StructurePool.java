package org.asyndgan.imaging.image;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.imaging.image.Structure.Box;

/**
 * Real structures, from which new ones are built.
 *
 * <p>The donors for a structure come from other masks, are of its kind and have a similar area. A structure that
 * dominates its mask is replaced by a patchwork with one sector from each of several donors. Any other is replaced by a
 * single donor, because its mask then mixes many donors anyway. The result is deformed, and placed where one more donor
 * lay. Organs therefore stay in place, while lesions move.
 */
final class StructurePool {

    private static final int SECTORS = 4;

    /** Donors are at most this share of their kind away from the replaced structure, when ranked by area. */
    private static final double SIMILAR_SHARE = 0.25;

    private static final double SCALING = 0.1;
    private static final int MIN_SIMILAR = 8;
    private static final int PLACEMENTS = 20;

    /** A structure that fills less of its bounding box is thin, like a vessel, and would be torn by the seams. */
    private static final double MIN_FILL = 0.25;

    private static final Comparator<Structure> BY_AREA = Comparator.comparingInt(Structure::area);

    private final Map<Structure.Kind, List<Structure>> donors;
    private final double deformation;

    /**
     * Creates a pool.
     *
     * @param deformation the standard deviation of the shift and of the elastic displacement, as a fraction of √area;
     *     the maximum rotation in radians is three times as large
     */
    StructurePool(List<Structure> structures, double deformation) {
        this.donors = structures.stream().sorted(BY_AREA).collect(Collectors.groupingBy(Structure::kind));
        this.deformation = deformation;
    }

    /**
     * Returns the canvas with a replacement for each structure, largest first.
     *
     * @param canvas empty, or a body: then the replacements are placed relative to it and cut to fit
     * @param sources receives the index of each mask whose shapes or positions are used
     */
    LabelMap replace(List<Structure> structures, LabelMap canvas, Set<Integer> sources, SplittableRandom random) {
        Box frame = Box.ofForeground(canvas);
        byte[] pixels = canvas.toArray();
        int free = IntStream.range(0, canvas.size()).map(canvas::at).max().orElseThrow();
        int total = structures.stream().mapToInt(Structure::area).sum();
        for (Structure old : structures.stream().sorted(BY_AREA.reversed()).toList()) {
            boolean isMixed = 3 * old.area() > total
                    && old.area() >= MIN_FILL * old.pixels().size();
            List<Structure> parts = Stream.generate(() -> donor(old, random))
                    .limit(isMixed ? SECTORS : 1)
                    .toList();
            parts.forEach(part -> sources.add(part.source()));
            LabelMap shape = patchwork(parts, old.area(), random);
            double jitter = 1 + deformation * Math.sqrt(old.area());
            Placement best = null;
            int placedBy = old.source();
            for (int i = 0; i < PLACEMENTS && (best == null || best.conflicts > 0); i++) {
                Structure located = donor(old, random);
                Structure.Point at = located.position();
                int row = (int) Math.round(frame.top() + at.row() * frame.height() + jitter * random.nextGaussian());
                int column =
                        (int) Math.round(frame.left() + at.column() * frame.width() + jitter * random.nextGaussian());
                Placement next = place(shape, row, column, pixels, canvas.width(), free);
                if (best == null || next.conflicts < best.conflicts) {
                    best = next;
                    placedBy = located.source();
                }
            }
            sources.add(placedBy);
            best.classes.forEach((position, value) -> pixels[position] = value);
        }
        return LabelMap.adopt(canvas.height(), canvas.width(), canvas.classes(), pixels);
    }

    /** A structure whose kind occurs in no other mask is its own donor. */
    private Structure donor(Structure old, SplittableRandom random) {
        List<Structure> kind = donors.getOrDefault(old.kind(), List.of(old));
        int found = Collections.binarySearch(kind, old, BY_AREA);
        int rank = found < 0 ? -found - 1 : found;
        int range = Math.max(MIN_SIMILAR, (int) (SIMILAR_SHARE * kind.size()));
        return random.ints(MIN_SIMILAR, Math.max(0, rank - range), Math.min(kind.size(), rank + range))
                .mapToObj(kind::get)
                .filter(donor -> donor.source() != old.source())
                .findFirst()
                .orElse(old);
    }

    /** Returns a square map with the parts' centroids in its middle. Each sector is stretched to meet its neighbours. */
    private LabelMap patchwork(List<Structure> parts, int area, SplittableRandom random) {
        int count = parts.size();
        double start = random.nextDouble(2 * Math.PI);
        double sector = 2 * Math.PI / count;
        double[] sizes = parts.stream()
                .mapToDouble(part -> Math.sqrt((double) part.area() / area))
                .toArray();
        double[] atStart = new double[count];
        double[] atEnd = new double[count];
        double reach = 0;
        for (int i = 0; i < count; i++) {
            int before = (i + count - 1) % count;
            double radius = parts.get(i).radius(start + i * sector) / sizes[i];
            double ratio = radius * sizes[before] / parts.get(before).radius(start + i * sector);
            double stretch = Math.sqrt(Math.max(0.5, Math.min(2, ratio)));
            atStart[i] = sizes[i] * stretch;
            atEnd[before] = sizes[before] / stretch;
            reach = Math.max(reach, parts.get(i).reach() / sizes[i]);
        }
        int half = (int) Math.ceil(1.2 * reach);
        int side = 2 * half + 1;
        double rotation = 3 * random.nextDouble(-deformation, deformation);
        Warp warp = new Warp(side, side, rotation, 1 + random.nextDouble(-SCALING, SCALING), 0, 0);
        warp.displace(deformation * Math.sqrt(area), random);
        byte[] pixels = new byte[side * side];
        for (int p = 0; p < pixels.length; p++) {
            double down = warp.row(p) - half;
            double right = warp.column(p) - half;
            double sectors = (StrictMath.atan2(down, right) + 4 * Math.PI - start) / sector;
            int i = (int) sectors % count;
            double size = atStart[i] + (atEnd[i] - atStart[i]) * (sectors % 1);
            pixels[p] = (byte) parts.get(i).at(down * size, right * size);
        }
        return LabelMap.adopt(side, side, parts.get(0).pixels().classes(), pixels);
    }

    /** Centres a shape on a pixel. Its pixels conflict where the canvas is not of class {@code free}. */
    private static Placement place(LabelMap shape, int row, int column, byte[] canvas, int width, int free) {
        Map<Integer, Byte> classes = new HashMap<>();
        int conflicts = 0;
        for (int p = 0; p < shape.size(); p++) {
            int y = row + p / shape.width() - shape.height() / 2;
            int x = column + p % shape.width() - shape.width() / 2;
            if (shape.at(p) > 0 && y >= 0 && y < canvas.length / width && x >= 0 && x < width) {
                if (canvas[y * width + x] == free) {
                    classes.put(y * width + x, (byte) shape.at(p));
                } else {
                    conflicts++;
                }
            }
        }
        return new Placement(classes, conflicts);
    }

    private record Placement(Map<Integer, Byte> classes, int conflicts) {}
}

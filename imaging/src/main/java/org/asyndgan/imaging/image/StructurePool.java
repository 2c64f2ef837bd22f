package org.asyndgan.imaging.image;

import java.util.ArrayList;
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
 * <p>The donors for a structure come from other masks, are of its kind and have a similar area. A compact structure that
 * dominates its mask is replaced by a patchwork with one sector from each of several donors. Any other is replaced by a
 * single donor, because its mask then mixes many donors anyway. The result is deformed, and placed where one more donor
 * lay. Organs therefore stay in place, while lesions move.
 */
final class StructurePool {

    private static final int SECTORS = 4;

    private static final double SCALING = 0.1;
    private static final int ATTEMPTS = 20;

    /** Kinds with fewer structures share their donors, so that a rare structure is not simply its own donor. */
    private static final int MIN_DONORS = 8;

    /** Limits the work on a mask of many thin stripes, as a multiple of its pixels. Further structures are left out. */
    private static final int MAX_WORK = 50;

    private static final Comparator<Structure> BY_AREA = Comparator.comparingInt(Structure::area);

    private final Map<Structure.Kind, List<Structure>> donors;
    private final List<Structure> all;
    private final List<Structure> rare;
    private final double maxAreaRatio;
    private final double deformation;

    /**
     * Creates a pool.
     *
     * @param maxAreaRatio the factor by which a donor's area may differ
     * @param deformation the standard deviation of the shift and of the elastic displacement, as a fraction of √area;
     *     the maximum rotation in radians is three times as large
     */
    StructurePool(List<Structure> structures, double maxAreaRatio, double deformation) {
        this.all = structures.stream().sorted(BY_AREA).toList();
        this.donors = all.stream().collect(Collectors.groupingBy(Structure::kind));
        donors.values().removeIf(kind -> kind.size() < MIN_DONORS);
        this.rare = all.stream().filter(one -> !donors.containsKey(one.kind())).toList();
        this.maxAreaRatio = maxAreaRatio;
        this.deformation = deformation;
    }

    /**
     * Returns the canvas with a replacement for each structure, largest first. Without donors from other masks, it adds none.
     *
     * @param canvas empty, or a body: then the replacements are placed relative to it and cut to fit
     * @param sources receives the index of each mask whose shapes or positions are used
     */
    LabelMap replace(List<Structure> structures, LabelMap canvas, Set<Integer> sources, SplittableRandom random) {
        Box body = Box.ofForeground(canvas);
        Box whole = Box.of(canvas);
        byte[] pixels = canvas.toArray();
        int free = IntStream.range(0, canvas.size()).map(canvas::at).max().orElseThrow();
        int total = structures.stream().mapToInt(Structure::area).sum();
        long work = 0;
        for (Structure old : structures.stream().sorted(BY_AREA.reversed()).toList()) {
            if (all.stream().allMatch(donor -> donor.source() == old.source())) {
                break;
            }
            boolean isMixed = 3 * old.area() > total && !old.isThin();
            List<Structure> parts = donors(old, isMixed ? SECTORS : 1, random);
            parts.forEach(part -> sources.add(part.source()));
            // The template's own area would identify it.
            double area = Math.max(
                    old.area() / maxAreaRatio,
                    Math.min(old.area() * maxAreaRatio, parts.get(0).area()));
            LabelMap shape = patchwork(parts, area, canvas.width(), random);
            work += shape.size();
            if (work > MAX_WORK * (long) canvas.size()) {
                break;
            }
            double jitter = 1 + deformation * Math.sqrt(area);
            Placement best = null;
            int placedBy = old.source();
            for (int i = 0; i < ATTEMPTS && (best == null || best.conflicts > 0); i++) {
                Structure located = donor(old, random);
                // A site may withhold its bodies. Unless both masks have one, the position in the image is kept.
                Box frame = body.equals(whole) || located.frame().equals(whole) ? located.frame() : body;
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

    /** Samples donors, if possible with equal classes: otherwise nearly every organ would get a piece of a lesion. */
    private List<Structure> donors(Structure old, int count, SplittableRandom random) {
        List<Structure> parts = new ArrayList<>(List.of(donor(old, random)));
        while (parts.size() < count) {
            Structure next = donor(old, random);
            for (int i = 0; i < ATTEMPTS && !next.hasSameClasses(parts.get(0)); i++) {
                Structure other = donor(old, random);
                // With a rare combination of classes, one structure would otherwise supply all sectors.
                next = other.hasSameClasses(parts.get(0)) && Collections.frequency(parts, other) < 2 ? other : next;
            }
            parts.add(next);
        }
        return parts;
    }

    /** Samples a structure of similar area, or a neighbour by area if those are few. It is never from {@code old}'s mask. */
    private Structure donor(Structure old, SplittableRandom random) {
        List<Structure> kind = donors.getOrDefault(old.kind(), rare.isEmpty() ? all : rare);
        int from = rank(kind, old.area() / maxAreaRatio);
        int to = rank(kind, old.area() * maxAreaRatio);
        int widening = to - from < MIN_DONORS ? MIN_DONORS / 2 : 0;
        Stream<Structure> similar = random.ints(
                        MIN_DONORS, Math.max(0, from - widening), Math.min(kind.size(), to + widening))
                .mapToObj(kind::get);
        return Stream.concat(similar, Stream.concat(kind.stream(), all.stream()))
                .filter(donor -> donor.source() != old.source())
                .findFirst()
                .orElseThrow();
    }

    /** The number of structures whose area is smaller. */
    private static int rank(List<Structure> sorted, double area) {
        return -1 - Collections.binarySearch(sorted, null, (one, unused) -> one.area() < area ? -1 : 1);
    }

    /** Returns a square map with the parts' centroids in its middle. Each sector is stretched to meet its neighbours. */
    private LabelMap patchwork(List<Structure> parts, double area, int maxHalf, SplittableRandom random) {
        int count = parts.size();
        double start = random.nextDouble(2 * Math.PI);
        double sector = 2 * Math.PI / count;
        double[] sizes = parts.stream()
                .mapToDouble(part -> Math.sqrt(part.area() / area))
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
        int half = (int) Math.min(maxHalf, Math.ceil(1.2 * reach));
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

package org.asyndgan.generator.algorithm.shape;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.imaging.mask.Extent;

/** The lesions of the real cases, from which new ones are built. Thread-safe once all are added. */
final class Donors {

    /** Larger lesions are blended from more cases, because they are easier to recognise. */
    private static final int LARGE_VOXELS = 200;

    private static final int BLENDED_LARGE = 12;
    private static final int BLENDED_SMALL = 4;
    private static final int CANDIDATES = 96;
    private static final int MAX_PER_CASE_AND_CLASS = 16;

    /** The heap of all donors; each class has an equal part, and at least {@link #BLENDED_LARGE} cases. */
    private static final long MAX_BYTES = 96 << 20;

    /** The deviation of the logarithm of a lesion's volume from that of the template's. */
    private static final double SIZE_JITTER = 0.15;

    /** From this many minor pieces on, as with cells, their number is varied too. */
    private static final int CROWD = 8;

    /** If this share of the cases are crowds, the few pieces of the other cases are cells too. */
    private static final double MIN_CROWDED_SHARE = 0.25;

    /** In a crowd on the background, a piece with more {@linkplain Piece#lobes lobes} is a clump of cells. */
    private static final double CLUMP = 1.8;

    /** Cells that touch share part of their outlines. */
    private static final double CELLS_PER_LOBE = 1.3;

    private static final int MAX_CLUMP = 200;

    private final Anatomy anatomy;

    private final List<Pool> pools;
    private int casesWithPieces;
    private int crowds;

    Donors(Anatomy anatomy) {
        this.anatomy = anatomy;

        this.pools = Stream.generate(Pool::new).limit(anatomy.classes).toList();
    }

    /** Adds the pieces of a case, largest first, which were cut from this mask. */
    void add(int index, Voxels organs, List<Piece> pieces) {
        casesWithPieces += pieces.isEmpty() ? 0 : 1;
        crowds += isCrowd(pieces) ? 1 : 0;
        Extent[] hosts = pieces.isEmpty() ? new Extent[0] : organs.extents(anatomy.classes);
        long budget = MAX_BYTES
                / Math.max(
                        1,
                        IntStream.range(0, anatomy.classes)
                                .filter(anatomy::isLesion)
                                .count());
        for (int k = 1; k < anatomy.classes; k++) {
            Pool pool = pools.get(k);
            int label = k;
            List<Piece> own =
                    pieces.stream().filter(piece -> piece.volume(label) > 0).toList();
            boolean hasRoom = pool.bytes < budget || pool.cases < BLENDED_LARGE;
            pool.cases += own.isEmpty() ? 0 : 1;
            for (Piece piece : spanning(own)) {
                Pose host = Canvas.reference(organs, hosts[piece.host]);
                pool.positions.computeIfAbsent(piece.host, _ -> new Positions()).add(index, piece, host);
                if (hasRoom) {
                    store(pool, index, piece);
                }
            }
        }
    }

    /** The largest piece, and others of all sizes. */
    private static List<Piece> spanning(List<Piece> pieces) {
        return Stream.concat(pieces.stream().limit(1), EvenlySpaced.of(pieces, MAX_PER_CASE_AND_CLASS).stream())
                .distinct()
                .toList();
    }

    private void store(Pool pool, int index, Piece piece) {

        var donor = new Donor(index, piece, anatomy.inwards(piece.classes()));
        pool.lesions.add(donor);
        pool.bytes += donor.bytes();
    }

    /** Places a new piece for each of a template's, which are sorted largest first. Classes of a single case are left out. */
    void replace(int template, List<Piece> pieces, Voxels mask, SplittableRandom random) {
        if (pieces.isEmpty()) {
            return;
        }
        Canvas canvas = new Canvas(mask, anatomy.classes, pieces.get(0), random);
        Map<List<Integer>, Pose> usual = new HashMap<>();
        boolean isCrowd = isCrowd(pieces);
        for (Piece old : varied(pieces, random)) {
            List<Integer> classes = anatomy.inwards(old.classes()).stream()
                    .filter(k -> pools.get(k).cases > 1)
                    .toList();
            if (!classes.isEmpty()) {
                Positions positions = pools.get(classes.get(0)).positions.getOrDefault(old.host, new Positions());
                boolean isCell = old.host == 0 && (isCrowd || crowds >= MIN_CROWDED_SHARE * casesWithPieces);
                int cells = isCrowd && old.host == 0 ? Math.min(MAX_CLUMP, cells(old)) : 1;
                Canvas.Shape shape = cells > 1
                        ? cluster(template, old, cells, classes, random)
                        : blend(template, old, 1, classes, random);
                Pose place = isCell || isCrowd
                        ? usual.computeIfAbsent(List.of(classes.get(0), old.host), key -> positions.overall())
                        : positions.neighbourhood(old.volume(), random);
                canvas.place(shape, old, place, isCell);
            }
        }
    }

    private boolean isCrowd(List<Piece> pieces) {
        return pieces.stream().mapToInt(this::borderedCells).sum() >= CROWD;
    }

    /** The number of cells that replace a piece of a crowd. */
    private int cells(Piece old) {
        boolean isClump = old.classes().size() == 1 && old.lobes() > CLUMP;
        return isClump ? (int) Math.round(CELLS_PER_LOBE * old.lobes()) : borderedCells(old);
    }

    private int borderedCells(Piece piece) {
        return piece.borderedCells(anatomy.inwards(piece.classes()));
    }

    /** Repeats or drops some pieces of each crowd. */
    private static List<Piece> varied(List<Piece> pieces, SplittableRandom random) {
        double total = pieces.stream().mapToLong(Piece::volume).sum();
        Map<List<Integer>, Long> counts =
                pieces.stream().collect(Collectors.groupingBy(Piece::classes, Collectors.counting()));
        double change = 0.4 * random.nextDouble() - 0.2;
        List<Piece> varied = new ArrayList<>();
        for (Piece piece : pieces) {
            boolean isChanged = counts.get(piece.classes()) >= CROWD
                    && piece.volume() < 0.2 * total
                    && random.nextDouble() < Math.abs(change);
            varied.addAll(Collections.nCopies(!isChanged ? 1 : change < 0 ? 0 : 2, piece));
        }
        return varied;
    }

    private Cluster cluster(int template, Piece old, int count, List<Integer> classes, SplittableRandom random) {
        List<Canvas.Shape> cells = Stream.<Canvas.Shape>generate(() -> blend(template, old, count, classes, random))
                .limit(count)
                .toList();
        return new Cluster(cells, Math.sqrt(old.volume() / (Math.PI * count * old.extent.length(0))), random);
    }

    /** Blends one of the equal parts that replace a piece. */
    private Blend blend(int template, Piece old, int parts, List<Integer> classes, SplittableRandom random) {
        double volume = (double) old.volume() / parts;
        ToDoubleFunction<Donor> mismatch = donor -> Statistics.logRatio(donor.volume, volume)
                + 2 * Statistics.logRatio(donor.lobes, Math.max(1, old.lobes() / parts))
                + (donor.isCut ? 1 : 0)
                + (donor.index == template ? 100 : 0);
        Map<Integer, Donor> byCase = new LinkedHashMap<>();
        // The innermost classes choose first, because their donors usually have the outer ones too.
        for (int i = classes.size() - 1; i >= 0; i--) {
            int k = classes.get(i);
            int count = volume < LARGE_VOXELS ? BLENDED_SMALL : BLENDED_LARGE;
            List<Donor> ranked = ranked(pools.get(k).lesions, mismatch, random);
            for (Donor donor : ranked) {
                long found = byCase.values().stream().filter(one -> one.has(k)).count();
                // Lesions of a very different size, and the template's own, are a last resort.
                if (found >= count
                        || (found >= 2 && mismatch.applyAsDouble(donor) > mismatch.applyAsDouble(ranked.get(0)) + 3)) {
                    break;
                }
                byCase.putIfAbsent(donor.index, donor);
            }
        }
        List<Donor> chosen = List.copyOf(byCase.values());
        // The long outline of a cell comes from its form, not from a rough border.
        boolean isRough =
                parts == 1 && volume >= LARGE_VOXELS && (old.host > 0 || anatomy.isVolume || classes.size() > 1);
        double factor = StrictMath.exp(SIZE_JITTER * Statistics.normal(random));
        List<Blend.Part> wanted = new ArrayList<>();
        for (int k : classes) {
            double own = classes.size() == 1 ? 1 : StrictMath.exp(SIZE_JITTER * Statistics.normal(random));
            if (wanted.isEmpty()
                    || chosen.stream().filter(donor -> donor.has(k)).count() > 1) {
                double outline = isRough
                        ? Math.sqrt(factor) * old.outline(classes.subList(classes.indexOf(k), classes.size()))
                        : 0;
                wanted.add(new Blend.Part(
                        k, (int) Math.max(1, Math.round(factor * own * old.volume(k) / parts)), outline));
            }
        }
        return new Blend(chosen, wanted, anatomy.isVolume, random);
    }

    /** Sorts a random part of a pool by mismatch, with noise, so that similar donors take turns. */
    private static <T> List<T> ranked(List<T> pool, ToDoubleFunction<T> mismatch, SplittableRandom random) {
        int stride = 1 + pool.size() / CANDIDATES;
        List<Map.Entry<T, Double>> rated = new ArrayList<>();
        for (int first = 0; first < pool.size(); first += stride) {
            T one = pool.get(first + random.nextInt(Math.min(stride, pool.size() - first)));
            rated.add(Map.entry(one, mismatch.applyAsDouble(one) + 0.5 * random.nextDouble()));
        }
        return rated.stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** The pieces that contain one class. */
    private static final class Pool {
        private final List<Donor> lesions = new ArrayList<>();

        /** By host. */
        private final Map<Integer, Positions> positions = new TreeMap<>();

        private int cases;
        private long bytes;
    }
}

package org.asyndgan.imaging.mask;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.PackedLabels;

/**
 * Samples new masks from many real ones, so that a synthetic data set contains no patient's mask.
 *
 * <p>A real case serves as the template, but none of its shapes or positions is kept: it determines the classes, rough
 * sizes and number of the {@linkplain Structure structures}. The body and each main structure are a {@link Blend} of
 * similar ones from other cases. A thin or minor structure, or one of a crowd, comes from a single donor. All are
 * {@linkplain Deformation deformed}, and a mask with an unusual {@link Topology} is sampled again.
 *
 * <p>This is not a privacy guarantee; {@code privacy audit} measures it. Thread-safe.
 */
public final class MaskModel {

    private static final int BLENDED = Integer.getInteger("k", 16);
    private static final int ATTEMPTS = 6;
    private static final double BODY_DEFORMATION = Double.parseDouble(System.getProperty("bd", "0.04"));
    private static final double BLEND_DEFORMATION = Double.parseDouble(System.getProperty("od", "0.07"));
    private static final double SINGLE_DEFORMATION = 0.13;

    /** The factors by which the volume of a donor may differ from the template's. */
    private static final double BODY_RATIO = 1.5;

    private static final double RATIO = 4;

    /** From this many structures of one class on, as with cells, their number is varied too. */
    private static final int CROWD = 8;

    /** The donors take at most about twice this heap. Cases are read in random order. */
    private static final long MAX_BYTES = 64 << 20;

    /** Once this many voxels are read, only cases with a class that still lacks donors are taken apart. */
    private static final long MAX_VOXELS = 1L << 31;

    private static final int MAX_DONORS_PER_CASE_AND_CLASS = 32;
    private static final int SURVEYED_CASES = 200;
    private static final int CHECKED_SLICES = 16;

    private final List<CaseMask> cases;
    private final double sliceDistance;
    private final int side;
    private final int classes;
    private final int[] depths;
    private final boolean isVolume;
    private final Set<Integer> hashes = new HashSet<>();
    private final Seed secret;
    private final Nesting nesting;
    private final Topology topology;
    private final List<MaskComparison.Summary> normal;
    private final Map<Integer, Donors> donors = new TreeMap<>();
    private final DistanceMaps maps = new DistanceMaps();

    /**
     * Learns from the real masks.
     *
     * @param cases one or more, with square slices of equal size and class count; the list may read from disk
     * @param sliceDistance in pixels; ignored for pictures
     * @param hasBody whether class 1 is the body mask; otherwise a class that encloses the others acts as one
     */
    public MaskModel(List<CaseMask> cases, double sliceDistance, boolean hasBody, Seed seed) {
        LabelMap first = cases.get(0).slice(0);
        this.cases = cases;
        this.sliceDistance = sliceDistance;
        this.side = first.width();
        this.classes = first.classes();
        this.depths = new int[cases.size()];
        Seed key = seed;
        for (int i = 0; i < depths.length; i++) {
            CaseMask mask = cases.get(i);
            depths[i] = mask.depth();
            hashes.add(mask.packed().hashCode());
            // A run's seed is published, and must not allow a reader of the data set to undo the deformations.
            key = key.at(mask.packed().hashCode());
        }
        this.secret = key;
        this.isVolume = IntStream.of(depths).anyMatch(depth -> depth > 1);
        int[] order = secret.permutation(cases.size());
        Stream<LabelMap> slices = IntStream.of(order).limit(SURVEYED_CASES).mapToObj(cases::get)
                .flatMap(mask -> EvenlySpaced.of(mask.packed(), 5).stream())
                .map(PackedLabels::unpack);
        this.nesting = new Nesting(slices, classes, hasBody);
        this.topology = MaskComparison.survey(cases, new double[0]);
        this.normal = IntStream.range(0, classes).mapToObj(k -> topology.summary(k, 1, topology)).toList();
        collect(order).forEach((k, group) -> donors.put(k, new Donors(group, k == nesting.body())));
    }

    /** Each class may always use its own part of the heap, so that large or frequent structures do not crowd it out. */
    private Map<Integer, List<Structure>> collect(int[] order) {
        Map<Integer, List<Structure>> collected = new TreeMap<>();
        long[] bytes = new long[classes];
        int[] seen = new int[classes];
        long voxels = 0;
        for (int index : order) {
            CaseMask mask = cases.get(index);
            int[] scarce = IntStream.range(1, classes).filter(k -> seen[k] < 4 * BLENDED && mask.contains(k)).toArray();
            if (voxels > MAX_VOXELS && scarce.length == 0) {
                continue;
            }
            IntStream.of(scarce).forEach(k -> seen[k]++);
            voxels += (long) mask.depth() * side * side;
            Parts parts = Parts.of(mask, index, nesting.body(), isVolume);
            byClass(Stream.concat(parts.body().stream(), parts.structures().stream())).forEach((k, group) -> {
                int step = 1 + (group.size() - 1) / MAX_DONORS_PER_CASE_AND_CLASS;
                for (int i = 0; i < group.size(); i += step) {
                    if (bytes[k] < MAX_BYTES / (classes - 1) || Arrays.stream(bytes).sum() < MAX_BYTES) {
                        bytes[k] += group.get(i).bytes();
                        collected.computeIfAbsent(k, unused -> new ArrayList<>()).add(group.get(i));
                    }
                }
            });
        }
        return collected;
    }

    private Map<Integer, List<Structure>> byClass(Stream<Structure> structures) {
        return structures.collect(Collectors.groupingBy(one -> nesting.inwards(one.classes).get(0), TreeMap::new, Collectors.toList()));
    }

    /**
     * Samples new mask number {@code number} on the template with this index. Equal arguments give equal masks.
     * A class that no other case has is left out.
     */
    public CaseMask sample(int template, long number) {
        SplittableRandom random = secret.at(number).at(template).random();
        Parts parts = Parts.of(cases.get(template), template, nesting.body(), isVolume);
        Canvas body = new Canvas(new Voxels(depth(template, random), side, side), 0, new Bounds());
        CaseMask best = body.voxels.pack(classes);
        replace(parts.body(), body, random);
        Bounds outline = body.voxels.foreground();
        double fewest = Double.POSITIVE_INFINITY;
        for (int i = 0; i < ATTEMPTS && fewest > 0; i++) {
            Canvas canvas = new Canvas(body.voxels, nesting.body(), outline);
            BitSet expected = replace(parts.structures(), canvas, random);
            CaseMask mask = canvas.voxels.pack(classes);
            double faults = faults(mask, expected);
            if (faults < fewest && !hashes.contains(mask.packed().hashCode())) {
                fewest = faults;
                best = mask;
            }
        }
        return best;
    }

    /** The depth of a case of similar depth; varied unless many cases share it. */
    private int depth(int template, SplittableRandom random) {
        int[] similar = IntStream.of(depths).filter(depth -> ratio(depth, depths[template]) <= BODY_RATIO).toArray();
        int depth = similar[random.nextInt(similar.length)];
        boolean isCommon = IntStream.of(similar).filter(other -> other == depth).count() >= CROWD;
        int varied = (int) Math.round(depth * (0.85 + 0.3 * random.nextDouble()));
        return isCommon ? depth : Math.min(varied, IntStream.of(depths).max().orElseThrow());
    }

    /** Adds a replacement for each structure, and returns the classes that the mask should now have. */
    private BitSet replace(List<Structure> structures, Canvas canvas, SplittableRandom random) {
        List<Slot> slots = new ArrayList<>();
        byClass(structures.stream()).forEach((k, group) -> slots.addAll(Slot.of(k, group, random)));
        slots.sort(Comparator.comparingDouble(slot -> -slot.old.volume));
        BitSet expected = new BitSet();
        for (Slot slot : slots) {
            if (donors.containsKey(slot.outerClass) && !canvas.isExhausted()) {
                fill(slot, canvas, random);
                expected.or(slot.old.classes);
            }
        }
        return expected;
    }

    private void fill(Slot slot, Canvas canvas, SplittableRandom random) {
        Donors pool = donors.get(slot.outerClass);
        boolean isBody = slot.outerClass == nesting.body();
        IntFunction<List<Structure>> similar = count -> pool.sample(count, slot.old.source.index(), donor -> slot.mismatch(donor, isBody ? BODY_RATIO : RATIO), random);
        boolean isBlended = isBody || (slot.isMain && !slot.old.isThin);
        List<Structure> found = similar.apply(isBlended ? 2 * BLENDED : CROWD);
        if (found.isEmpty()) {
            return;
        }
        List<Structure> chosen = slot.usable(found);
        if (!isBlended) {
            Structure donor = chosen.get(0);
            Supplier<Pose> positions = () -> canvas.poseOf(chosen.get(random.nextInt(chosen.size()))).shifted(random);
            canvas.place(donor::classAt, canvas.poseOf(donor), positions, new Deformation(SINGLE_DEFORMATION, sliceDistance), random);
            return;
        }
        int count = Math.min(BLENDED, chosen.size());
        List<Structure> blended = pool.areOrgans() ? Donors.mostAlike(chosen, count) : chosen.subList(0, count);
        Blend shape = new Blend(blended, slot.old.classes, pool.areOrgans(), nesting, maps, random);
        var deformation = new Deformation(isBody ? BODY_DEFORMATION : BLEND_DEFORMATION, sliceDistance);
        Pose pose = Pose.sample(blended.stream().map(canvas::poseOf).toList(), 0, random);
        if (pool.areOrgans()) {
            canvas.add(shape, pose, deformation, random);
        } else {
            List<Pose> poses = new ArrayList<>(chosen.stream().map(canvas::poseOf).toList());
            Supplier<Pose> positions = () -> {
                Collections.swap(poses, 0, random.nextInt(poses.size()));
                return Pose.sample(poses, 0.7, random);
            };
            canvas.place(shape, pose, positions, deformation, random);
        }
    }

    /** Counts the missing classes, and adds by how much each rare defect is more frequent than in the real slices. */
    private double faults(CaseMask mask, BitSet expected) {
        List<PackedLabels> labelled = mask.packed().stream().filter(slice -> expected.stream().anyMatch(slice::contains)).toList();
        if (labelled.isEmpty()) {
            return 3.0 * expected.cardinality();
        }
        Topology found = new Topology(EvenlySpaced.of(labelled, CHECKED_SLICES));
        double faults = 0;
        for (int k : expected.stream().toArray()) {
            MaskComparison.Summary real = normal.get(k);
            MaskComparison.Summary own = found.summary(k, 1, topology);
            faults += mask.contains(k) ? 0 : 3;
            faults += excess(own.split(), real.split()) + excess(own.holes(), real.holes()) + excess(own.unusualContact(), real.unusualContact());
        }
        return faults;
    }

    private static double excess(double found, double real) {
        return real < Topology.RARE ? Math.max(0, found - 2 * real) : 0;
    }

    private static double ratio(double one, double other) {
        return Math.max(one / other, other / one);
    }

    /** A structure of the template that is to be replaced. One of a pair, like a kidney, keeps its side. */
    private record Slot(int outerClass, Structure old, boolean isMain, boolean isPaired) {

        /** A crowd is sampled with replacement, 0.7 to 1.6 times as often: some of it is lost to overlaps. */
        static List<Slot> of(int k, List<Structure> group, SplittableRandom random) {
            double total = group.stream().mapToDouble(one -> one.volume).reduce(0, Double::sum);
            int main = (int) group.stream().filter(one -> 4 * one.volume > total && one.volume >= 20).count();
            boolean isPair = main == 2 && isLeft(group.get(0)) != isLeft(group.get(1));
            List<Slot> slots = new ArrayList<>();
            group.subList(0, main).forEach(one -> slots.add(new Slot(k, one, true, isPair)));
            int minor = group.size() - main;
            long count = minor < CROWD ? minor : Math.round(minor * (0.7 + 0.9 * random.nextDouble()));
            for (int i = 0; i < count; i++) {
                slots.add(new Slot(k, group.get(main + (minor < CROWD ? i : random.nextInt(minor))), false, false));
            }
            return slots;
        }

        /** Rates a donor: 0 if it is of the same kind, and 1 or more if it should be a last resort. */
        double mismatch(Structure donor, double maxRatio) {
            double mismatch = Math.max(0, ratio(donor.volume, old.volume) / maxRatio - 1) / 2;
            mismatch += donor.cuts == old.cuts || (isMain && old.source.isVolume()) ? 0 : isMain ? 0.3 : 1;
            mismatch += donor.classes.equals(old.classes) ? 0 : 0.5;
            mismatch += donor.isThin == old.isThin ? 0 : 0.5;
            return mismatch + (isPaired && isLeft(donor) != isLeft(old) ? 10 : 0);
        }

        /** Leaves out the donors that are much worse than the first. */
        List<Structure> usable(List<Structure> donors) {
            double limit = mismatch(donors.get(0), RATIO) + 1;
            return donors.stream().filter(donor -> mismatch(donor, RATIO) < limit).toList();
        }

        private static boolean isLeft(Structure one) {
            return one.pose.centre(2) < one.source.frame().centre(2);
        }
    }
}

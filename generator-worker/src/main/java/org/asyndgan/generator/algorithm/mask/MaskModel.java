package org.asyndgan.generator.algorithm.mask;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.PackedLabels;
import org.asyndgan.imaging.mask.Extent;
import org.asyndgan.imaging.mask.MaskComparison;
import org.asyndgan.imaging.mask.Topology;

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

    private static final int BLENDED = 16;
    private static final int ATTEMPTS = 6;
    private static final double BODY_DEFORMATION = 0.04;
    private static final double BLEND_DEFORMATION = 0.08;
    private static final double SINGLE_DEFORMATION = 0.1;

    /** The standard deviation of a structure's rotation within the slices, in radians. */
    private static final double ROTATION = 0.35;

    /** A blend of fewer donors is deformed as strongly as a single one. */
    private static final int MIN_BLENDED = 4;

    /** A depth that this many cases share identifies none of them. */
    private static final int COMMON_DEPTH = 8;

    private static final double MAX_DEPTH_RATIO = 1.5;

    /** The donors take at most about twice this heap. Cases are read in random order. */
    private static final long MAX_BYTES = 64 << 20;

    /** Once this many voxels are read, only cases with a class that still lacks donors are taken apart. */
    private static final long MAX_VOXELS = 1L << 31;

    /** A missing class counts like all three defects in every slice. */
    private static final double MISSING_CLASS = 3;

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
        Stream<LabelMap> slices = IntStream.of(order)
                .limit(SURVEYED_CASES)
                .mapToObj(cases::get)
                .flatMap(mask -> EvenlySpaced.of(mask.packed(), 5).stream())
                .map(PackedLabels::unpack);
        this.nesting = new Nesting(slices, classes, hasBody);
        this.topology = Topology.of(cases);
        this.normal = IntStream.range(0, classes)
                .mapToObj(k -> topology.summary(k, 1, topology))
                .toList();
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
            int[] scarce = IntStream.range(1, classes)
                    .filter(k -> seen[k] < 4 * BLENDED && mask.contains(k))
                    .toArray();
            if (voxels > MAX_VOXELS && scarce.length == 0) {
                continue;
            }
            IntStream.of(scarce).forEach(k -> seen[k]++);
            voxels += (long) mask.depth() * side * side;
            Parts parts = Parts.of(mask, index, nesting.body(), isVolume);
            byClass(Stream.concat(parts.body().stream(), parts.structures().stream()))
                    .forEach((k, group) -> {
                        int step = 1 + (group.size() - 1) / MAX_DONORS_PER_CASE_AND_CLASS;
                        for (int i = 0; i < group.size(); i += step) {
                            if (bytes[k] < MAX_BYTES / (classes - 1)
                                    || Arrays.stream(bytes).sum() < MAX_BYTES) {
                                bytes[k] += group.get(i).bytes();
                                collected
                                        .computeIfAbsent(k, unused -> new ArrayList<>())
                                        .add(group.get(i));
                            }
                        }
                    });
        }
        return collected;
    }

    private Map<Integer, List<Structure>> byClass(Stream<Structure> structures) {
        return structures.collect(
                Collectors.groupingBy(one -> nesting.inwards(one.classes).get(0), TreeMap::new, Collectors.toList()));
    }

    /**
     * Samples new mask number {@code number} on the template with this index. Equal arguments give equal masks.
     * A class that no other case has is left out.
     */
    public CaseMask sample(int template, long number) {
        SplittableRandom random = secret.at(number).at(template).random();
        Parts parts = Parts.of(cases.get(template), template, nesting.body(), isVolume);
        Canvas body = new Canvas(new Voxels(depth(template, random), side, side), 0, new Extent());
        CaseMask best = body.voxels.pack(classes);
        replace(parts.body(), body, random);
        Extent outline = body.voxels.foreground();
        double fewest = Double.POSITIVE_INFINITY;
        for (int i = 0; i < ATTEMPTS && fewest > 0; i++) {
            Canvas canvas = new Canvas(body.voxels, nesting.body(), outline);
            BitSet expected = replace(parts.structures(), canvas, random);
            CaseMask mask = canvas.voxels.pack(classes);
            double faults = faults(mask, expected);
            if (faults < fewest && !isReal(mask)) {
                fewest = faults;
                best = mask;
            }
        }
        return best;
    }

    /** Whether a real case has this mask. A body that fills the image and has no labels shows as little as an empty one. */
    private boolean isReal(CaseMask mask) {
        return hashes.contains(mask.packed().hashCode())
                && IntStream.range(0, classes).anyMatch(k -> k != nesting.body() && mask.contains(k));
    }

    /** The depth of a case of similar depth; varied unless many cases share it. */
    private int depth(int template, SplittableRandom random) {
        int[] similar = IntStream.of(depths)
                .filter(depth -> Slot.ratio(depth, depths[template]) <= MAX_DEPTH_RATIO)
                .toArray();
        int depth = similar[random.nextInt(similar.length)];
        boolean isCommon = IntStream.of(similar).filter(other -> other == depth).count() >= COMMON_DEPTH;
        int varied = (int) Math.round(depth * (0.92 + 0.16 * random.nextDouble()));
        return isCommon ? depth : Math.min(varied, IntStream.of(depths).max().orElseThrow());
    }

    /** Adds a replacement for each structure, and returns the classes that the mask should now have. */
    private BitSet replace(List<Structure> structures, Canvas canvas, SplittableRandom random) {
        List<Slot> slots = new ArrayList<>();
        byClass(structures.stream())
                .forEach((k, group) -> slots.addAll(Slot.of(k, group, k == nesting.body(), random)));
        slots.sort(Comparator.comparingDouble(slot -> -slot.old().volume));
        BitSet expected = new BitSet();
        for (Slot slot : slots) {
            if (donors.containsKey(slot.outerClass()) && !canvas.isExhausted()) {
                fill(slot, canvas, random);
                expected.or(slot.old().classes);
            }
        }
        return expected;
    }

    private void fill(Slot slot, Canvas canvas, SplittableRandom random) {
        Donors pool = donors.get(slot.outerClass());
        boolean isBlended =
                slot.isBlended() && canvas.reserve(slot.old().classes.cardinality());
        List<Structure> similar = pool.sample(isBlended ? 2 * BLENDED : BLENDED, slot, random);
        if (similar.isEmpty()) {
            return;
        }
        if (isBlended) {
            blend(slot, similar, pool.areOrgans(), canvas, random);
        } else {
            Structure donor = similar.get(0);
            Supplier<Pose> positions = () ->
                    canvas.poseOf(similar.get(random.nextInt(similar.size()))).shifted(random);
            var deformation = new Deformation(SINGLE_DEFORMATION, ROTATION, sliceDistance);
            canvas.place(donor::classAt, canvas.poseOf(donor), positions, deformation, random);
        }
    }

    private void blend(Slot slot, List<Structure> similar, boolean isOrgan, Canvas canvas, SplittableRandom random) {
        int count = Math.min(BLENDED, similar.size());
        List<Structure> blended = isOrgan ? Donors.mostAlike(similar, count) : similar.subList(0, count);
        Blend shape = new Blend(blended, slot.old().classes, isOrgan, nesting, maps, random);
        boolean isBody = slot.role() == Slot.Role.BODY;
        double strength = isBody ? BODY_DEFORMATION : BLEND_DEFORMATION;
        var deformation = new Deformation(
                count < MIN_BLENDED ? SINGLE_DEFORMATION : strength, isBody ? 0 : ROTATION, sliceDistance);
        Pose pose = Pose.sample(blended.stream().map(canvas::poseOf).toList(), random);
        if (isOrgan) {
            canvas.add(shape, pose, deformation, random);
        } else {
            // The mean position of lesions on both sides would be the midline.
            boolean isLeft = similar.get(random.nextInt(similar.size())).isLeft();
            List<Pose> poses = similar.stream()
                    .filter(one -> one.isLeft() == isLeft)
                    .map(canvas::poseOf)
                    .toList();
            canvas.place(shape, pose, () -> Pose.sample(poses, random).shifted(random), deformation, random);
        }
    }

    /** Counts the missing classes, and adds by how much each rare defect exceeds twice its real frequency. */
    private double faults(CaseMask mask, BitSet expected) {
        List<PackedLabels> labelled = mask.packed().stream()
                .filter(slice -> expected.stream().anyMatch(slice::contains))
                .toList();
        if (labelled.isEmpty()) {
            return MISSING_CLASS * expected.cardinality();
        }
        Topology found = new Topology(EvenlySpaced.of(labelled, CHECKED_SLICES));
        double faults = 0;
        for (int k : expected.stream().toArray()) {
            MaskComparison.Summary real = normal.get(k);
            MaskComparison.Summary own = found.summary(k, 1, topology);
            faults += mask.contains(k) ? 0 : MISSING_CLASS;
            faults += excess(own.split(), real.split())
                    + excess(own.holes(), real.holes())
                    + excess(own.unusualContact(), real.unusualContact());
        }
        return faults;
    }

    private static double excess(double found, double real) {
        return real < Topology.RARE ? Math.max(0, found - 2 * real) : 0;
    }
}

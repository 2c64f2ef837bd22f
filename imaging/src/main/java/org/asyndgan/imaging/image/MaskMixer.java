package org.asyndgan.imaging.image;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.EvenlySpaced;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.Structure.Box;

/**
 * Builds new masks from parts of many real ones, so that a synthetic data set contains no patient's mask.
 *
 * <p>A real mask serves as the template, but none of its shapes or positions is kept: it only determines the main
 * classes, rough sizes and number of the {@linkplain Structure structures}. A {@link StructurePool} first replaces its body, and
 * another then replaces the structures within the new body.
 *
 * <p>This is not a privacy guarantee; {@code privacy audit} measures it. Immutable.
 */
public final class MaskMixer {

    private static final double BODY_AREA_RATIO = 1.5;
    private static final double BODY_DEFORMATION = 0.03;
    private static final double AREA_RATIO = 4;
    private static final double DEFORMATION = 0.1;

    /** From this many structures of one class on, as with cells, their number is varied too. */
    private static final int MANY = 8;

    /** The heap for the donors of bodies, and again for those of structures. Masks are read in random order. */
    private static final long MAX_BYTES = 16 << 20;

    private static final int MAX_DONORS_PER_MASK = 32;
    private static final int BYTES_PER_STRUCTURE = 192;
    private static final int MASKS_TO_FIND_BODY = 200;

    private final List<LabelMap> masks;
    private final int body;
    private final StructurePool bodies;
    private final StructurePool structures;
    private final Seed secret;

    /**
     * Collects the donors.
     *
     * @param masks one or more real masks of equal size; the list may read from disk
     * @param hasBody whether class 1 is a {@link BodyMask}; otherwise a class that encloses the others acts as one
     */
    public MaskMixer(List<LabelMap> masks, boolean hasBody, Seed seed) {
        int[] order = seed.permutation(masks.size());
        this.masks = masks;
        this.body = hasBody
                ? 1
                : enclosingClass(IntStream.of(order)
                        .limit(MASKS_TO_FIND_BODY)
                        .mapToObj(masks::get)
                        .toList());
        List<Structure> bodyDonors = new ArrayList<>();
        List<Structure> donors = new ArrayList<>();
        long[] bytes = new long[masks.get(0).classes()];
        Seed key = seed;
        for (int index : order) {
            LabelMap mask = masks.get(index);
            Parts parts = partsOf(mask, index);
            collect(parts.bodies, bodyDonors, bytes, MAX_BYTES);
            collect(parts.structures, donors, bytes, MAX_BYTES / (bytes.length - 1));
            // A run's seed is published, and must not allow a reader of the data set to undo the deformations.
            key = key.at(mask.hashCode());
        }
        this.bodies = new StructurePool(bodyDonors, BODY_AREA_RATIO, BODY_DEFORMATION);
        this.structures = new StructurePool(donors, AREA_RATIO, DEFORMATION);
        this.secret = key;
    }

    /** Each class has its own budget in {@code bytes}, so that large or frequent structures do not crowd out the others. */
    private static void collect(List<Structure> ofMask, List<Structure> donors, long[] bytes, long budget) {
        for (Structure one : EvenlySpaced.of(ofMask, MAX_DONORS_PER_MASK)) {
            if (bytes[one.kind().mainClass()] < budget) {
                bytes[one.kind().mainClass()] +=
                        BYTES_PER_STRUCTURE + one.pixels().size();
                donors.add(one);
            }
        }
    }

    /** Returns the largest class if it covers a tenth of the masks and the others lie within it; otherwise 0. */
    private static int enclosingClass(List<LabelMap> masks) {
        int classes = masks.get(0).classes();
        long[] areas = new long[classes];
        long[][] contacts = new long[classes][classes];
        for (LabelMap mask : masks) {
            for (int p = mask.width(); p < mask.size(); p++) {
                areas[mask.at(p)]++;
                contacts[mask.at(p)][mask.at(p - mask.width())]++;
            }
        }
        int largest = IntStream.range(1, classes)
                .boxed()
                .max(Comparator.comparingLong(k -> areas[k]))
                .orElseThrow();
        long excess = IntStream.range(1, classes)
                .filter(k -> k != largest)
                .mapToLong(k -> contacts[k][largest] - 4 * contacts[k][0])
                .sum();
        return excess > 0 && 10 * areas[largest] >= Arrays.stream(areas).sum() ? largest : 0;
    }

    /** The class that is treated as the body; 0 if there is none. */
    public int body() {
        return body;
    }

    /** Builds new mask number {@code number} on the template with this index. Equal arguments give equal masks. */
    public Mixed mix(int template, long number) {
        SplittableRandom random = secret.at(number).random();
        LabelMap real = masks.get(template);
        Parts parts = partsOf(real, template);
        Set<Integer> ofBody = new TreeSet<>(Set.of(template));
        Set<Integer> ofStructures = new TreeSet<>(Set.of(template));
        LabelMap newBody = bodies.replace(parts.bodies, real.mapped(k -> 0), ofBody, random);
        return new Mixed(
                structures.replace(resampled(parts.structures, random), newBody, ofStructures, random),
                template,
                ofBody,
                ofStructures);
    }

    /** Samples each numerous class with replacement, 0.7 to 1.6 times as often: some of a crowd is lost to overlaps. */
    private static List<Structure> resampled(List<Structure> structures, SplittableRandom random) {
        Map<Integer, List<Structure>> byClass = structures.stream()
                .collect(Collectors.groupingBy(one -> one.kind().mainClass(), TreeMap::new, Collectors.toList()));
        List<Structure> sampled = new ArrayList<>();
        for (List<Structure> group : byClass.values()) {
            long count = Math.round(group.size() * random.nextDouble(0.7, 1.6));
            sampled.addAll(
                    group.size() < MANY
                            ? group
                            : random.ints(count, 0, group.size())
                                    .mapToObj(group::get)
                                    .toList());
        }
        return sampled;
    }

    private Parts partsOf(LabelMap mask, int index) {
        boolean showsBody = mask.histogram()[body] > 0;
        LabelMap outline = mask.mapped(k -> k > 0 && showsBody ? body : 0);
        return new Parts(
                Structure.in(outline, index, Box.of(mask)),
                Structure.in(mask.mapped(k -> k == body ? 0 : k), index, Box.ofForeground(outline)));
    }

    private record Parts(List<Structure> bodies, List<Structure> structures) {}

    /** A new mask, and the indices of the real masks that its body and its structures come from, with the template. */
    public record Mixed(LabelMap mask, int template, Set<Integer> bodies, Set<Integer> structures) {}
}

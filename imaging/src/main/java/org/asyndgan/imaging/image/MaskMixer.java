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

    /** The donors of bodies, and those of structures, take at most twice this heap. Masks are read in random order. */
    private static final long MAX_BYTES = 16 << 20;

    private static final int MAX_DONORS_PER_MASK_AND_CLASS = 32;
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
        this.body = bodyClass(
                IntStream.of(order)
                        .limit(MASKS_TO_FIND_BODY)
                        .mapToObj(masks::get)
                        .toList(),
                hasBody);
        List<Structure> bodyDonors = new ArrayList<>();
        List<Structure> donors = new ArrayList<>();
        long[] bodyBytes = new long[masks.get(0).classes()];
        long[] bytes = bodyBytes.clone();
        Seed key = seed;
        for (int index : order) {
            LabelMap mask = masks.get(index);
            Parts parts = partsOf(mask, index);
            collect(parts.bodies, bodyDonors, bodyBytes);
            collect(parts.structures, donors, bytes);
            // A run's seed is published, and must not allow a reader of the data set to undo the deformations.
            key = key.at(mask.hashCode());
        }
        this.bodies = new StructurePool(bodyDonors, BODY_AREA_RATIO, BODY_DEFORMATION);
        this.structures = new StructurePool(donors, AREA_RATIO, DEFORMATION);
        this.secret = key;
    }

    /** Each class may always use its own part of the heap, so that large or frequent structures do not crowd it out. */
    private static void collect(List<Structure> ofMask, List<Structure> donors, long[] bytes) {
        byClass(ofMask).forEach((k, group) -> {
            for (Structure one : EvenlySpaced.of(group, MAX_DONORS_PER_MASK_AND_CLASS)) {
                if (bytes[k] < MAX_BYTES / (bytes.length - 1)
                        || Arrays.stream(bytes).sum() < MAX_BYTES) {
                    bytes[k] += BYTES_PER_STRUCTURE + one.pixels().size();
                    donors.add(one);
                }
            }
        });
    }

    /**
     * Returns class 1 for body masks, unless labels fill most of them and would not fit into another body. Without body
     * masks, returns the largest class if it covers a tenth of the masks and the others lie within it. Otherwise 0.
     */
    private static int bodyClass(List<LabelMap> masks, boolean hasBody) {
        int classes = masks.get(0).classes();
        long[] areas = new long[classes];
        long[][] contacts = new long[classes][classes];
        for (LabelMap mask : masks) {
            if (hasBody && mask.histogram()[1] == 0) {
                continue; // Its site withholds bodies.
            }
            for (int p = mask.width(); p < mask.size(); p++) {
                areas[mask.at(p)]++;
                contacts[mask.at(p)][mask.at(p - mask.width())]++;
            }
        }
        if (hasBody) {
            return areas[1] > Arrays.stream(areas).skip(2).sum() ? 1 : 0;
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
        List<Structure> sampled = new ArrayList<>();
        for (List<Structure> group : byClass(structures).values()) {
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

    private static Map<Integer, List<Structure>> byClass(List<Structure> structures) {
        return structures.stream()
                .collect(Collectors.groupingBy(one -> one.kind().mainClass(), TreeMap::new, Collectors.toList()));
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

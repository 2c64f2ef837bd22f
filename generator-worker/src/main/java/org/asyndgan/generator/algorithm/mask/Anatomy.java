package org.asyndgan.generator.algorithm.mask;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.LazyList;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.mask.Extent;
import org.asyndgan.protocol.RunSettings;

/**
 * Sorts the classes of real masks into organs, vessels and lesions. Immutable.
 *
 * <p>An organ has a similar shape and size in all cases, and keeps its place: either to within its own radius, or to
 * within a small part of the radius of such organs or of the body. Of the other classes, those that mostly form long,
 * thin pieces are vessels. The rest, including cells, are lesions.
 */
public final class Anatomy {

    private static final int SURVEYED_CASES = 48;

    /** The median Dice between cases, after aligning centroid and spread, of an organ alone and beside others. */
    private static final double ALIKE = 0.45;

    private static final double ALIKE_BESIDE_OTHERS = 0.25;

    /** An organ has the same number of pieces in this share of the cases, unless its shapes are very much alike. */
    private static final double SAME_PIECES = 0.7;

    private static final double ALIKE_IF_SCATTERED = 0.6;

    /** The median distance of an organ from its usual place, in radii of the other organs. */
    private static final double STEADY = 0.3;

    /** The median deviation of the logarithm of an organ's volume. Slices cut organs at any size. */
    private static final double MAX_SIZE_DEVIATION = 0.6;

    /** The atlas cannot keep the size of a smaller structure, so it is placed like a lesion. */
    private static final int MIN_ORGAN_VOXELS = 30;

    /** A class lies within others if they have this share of its outline. */
    private static final double ENCLOSED = 0.8;

    final int classes;
    final boolean isVolume;

    /** The class of the body mask, or -1. */
    final int body;

    private final long[][] contacts;
    private final BitSet organs = new BitSet();
    private final BitSet vessels = new BitSet();

    /**
     * Surveys the first cases, and further ones that have rare classes.
     *
     * @param given the classes that are organs; if empty, they are found from the masks
     */
    Anatomy(List<CaseMask> cases, boolean hasBody, Optional<Set<Integer>> given) {
        this.classes = cases.get(0).slice(0).classes();
        this.body = hasBody ? BodyMask.BODY : -1;
        this.contacts = new long[classes][classes];
        List<Integer> chosen = CaseChoice.covering(cases, SURVEYED_CASES);
        List<CaseMask> surveyed = new LazyList<>(chosen.size(), i -> cases.get(chosen.get(i)));
        this.isVolume = surveyed.stream().anyMatch(mask -> mask.depth() > 1);
        List<Survey> surveys =
                surveyed.stream().map(mask -> survey(Voxels.of(mask))).toList();
        given.ifPresentOrElse(set -> set.forEach(organs::set), () -> findOrgans(surveys));
        findVessels(surveyed);
    }

    /**
     * Sorts the classes as a run does, and says how in one line.
     *
     * @param cases one or more masks at the run's scale
     */
    public static String describe(RunSettings run, List<CaseMask> cases) {
        Anatomy anatomy = new Anatomy(cases, run.image().body(), run.organClasses());
        Function<IntPredicate, String> names = isListed -> {
            String list =
                    anatomy.labelled().filter(isListed).mapToObj(run::className).collect(Collectors.joining(", "));
            return list.isEmpty() ? "none" : list;
        };
        return "Organs in new masks: " + names.apply(anatomy::isOrgan) + "; placed one by one: "
                + names.apply(anatomy::isLoose)
                + ". To correct this, give the organs' label values, or 0 for none, with --generator-organs.";
    }

    private Survey survey(Voxels mask) {
        for (int p = mask.width; p < mask.labels.length; p++) {
            touch(mask.labels[p], mask.labels[p - 1]);
            touch(mask.labels[p], mask.labels[p - mask.width]);
        }
        List<Extent> extents = List.of(mask.extents(classes));
        Map<Integer, BitSet> shapes = new TreeMap<>();
        Map<Integer, Long> pieces = new TreeMap<>();
        labelled().filter(k -> extents.get(k).count() > 0).forEach(k -> {
            Voxels sketch = mask.sketch(Pose.of(extents.get(k)), isVolume);
            BitSet shape = IntStream.range(0, sketch.labels.length)
                    .filter(p -> sketch.labels[p] == k)
                    .collect(BitSet::new, BitSet::set, BitSet::or);
            shapes.put(k, shape);
            pieces.put(
                    k,
                    Piece.cutFrom(sketch, other -> other == k ? 1 : 0).stream()
                            .filter(piece -> 50 * piece.volume() > shape.cardinality())
                            .count());
        });
        return new Survey(Pose.ofFrame(mask), mask.labels.length, extents, shapes, pieces);
    }

    private void touch(int one, int other) {
        if (one != other) {
            contacts[one][other]++;
            contacts[other][one]++;
        }
    }

    private void findOrgans(List<Survey> surveys) {
        Map<Integer, Double> likeness = new TreeMap<>();
        labelled().forEach(k -> likeness.put(k, likeness(having(surveys, k), k)));
        int[] anchors = labelled()
                .filter(k -> likeness.get(k) >= ALIKE && keepsItsPlace(having(surveys, k), k))
                .toArray();
        IntStream.of(anchors).forEach(organs::set);
        int[] reference = anchors.length == 0 && body > 0 ? new int[] {body} : anchors;
        labelled()
                .filter(k -> likeness.get(k) >= ALIKE_BESIDE_OTHERS && staysBeside(having(surveys, k), k, reference))
                .forEach(organs::set);
    }

    private static List<Survey> having(List<Survey> surveys, int k) {
        return surveys.stream().filter(survey -> survey.shapes.containsKey(k)).toList();
    }

    /** The median Dice of the aligned shapes, beyond chance; 0 if there is only one, they are tiny, or their volumes or numbers vary like those of tumours. */
    private double likeness(List<Survey> surveys, int k) {
        if (surveys.size() < 2) {
            return 0;
        }
        double volume =
                Statistics.median(surveys, survey -> survey.extents.get(k).count());
        double deviation = Statistics.median(
                surveys, survey -> Statistics.logRatio(survey.extents.get(k).count(), volume));
        List<Double> overlaps = new ArrayList<>();
        for (int i = 0; i < surveys.size(); i++) {
            for (Survey other : surveys.subList(0, i)) {
                BitSet both = (BitSet) surveys.get(i).shapes.get(k).clone();
                int sum = both.cardinality() + other.shapes.get(k).cardinality();
                both.and(other.shapes.get(k));
                overlaps.add(2.0 * both.cardinality() / Math.max(1, sum));
            }
        }
        // Cells that cover half of the image overlap that much by chance.
        double chance = Math.min(
                0.9, Statistics.median(surveys, survey -> survey.extents.get(k).count() / survey.voxels));
        double likeness = (Statistics.median(overlaps, dice -> dice) - chance) / (1 - chance);
        long usual = Collections.max(surveys.stream()
                .collect(Collectors.groupingBy(survey -> survey.pieces.get(k), Collectors.counting()))
                .values());
        boolean isScattered = usual < SAME_PIECES * surveys.size() && likeness < ALIKE_IF_SCATTERED;
        return isScattered || volume < MIN_ORGAN_VOXELS || (isVolume && deviation > MAX_SIZE_DEVIATION) ? 0 : likeness;
    }

    private static boolean keepsItsPlace(List<Survey> surveys, int k) {
        return wander(surveys, k, Survey::frame)
                < Statistics.median(surveys, survey -> survey.pose(k).radius());
    }

    private static boolean staysBeside(List<Survey> surveys, int k, int[] others) {
        List<Survey> both = surveys.stream()
                .filter(survey -> !survey.present(others).isEmpty())
                .toList();
        return both.size() > 1
                && wander(both, k, survey -> survey.pose(others))
                        < STEADY
                                * Statistics.median(
                                        both, survey -> survey.pose(others).radius());
    }

    /** The median distance of a class from its usual place beside a reference, in pixels within the slices. */
    private static double wander(List<Survey> surveys, int k, Function<Survey, Pose> reference) {
        ToDoubleFunction<Survey> down =
                survey -> survey.pose(k).centre(1) - reference.apply(survey).centre(1);
        ToDoubleFunction<Survey> right =
                survey -> survey.pose(k).centre(2) - reference.apply(survey).centre(2);
        // The median of lesions on two sides would lie among those of one side.
        double row = Statistics.mean(surveys, down);
        double column = Statistics.mean(surveys, right);
        return Statistics.median(
                surveys, one -> StrictMath.hypot(down.applyAsDouble(one) - row, right.applyAsDouble(one) - column));
    }

    /** The rim of a tumour is thin too, but touches the tumour's other classes. */
    private void findVessels(List<CaseMask> cases) {
        IntPredicate isCandidate = k -> isLoose(k) && exposure(k) > ENCLOSED;
        long[] balance = new long[classes];
        for (int i = 0; i < cases.size() && labelled().anyMatch(isCandidate); i++) {
            for (Piece piece : Piece.cutFrom(Voxels.of(cases.get(i)), k -> isCandidate.test(k) ? k : 0)) {
                balance[piece.classes().get(0)] += piece.isThin() ? piece.volume() : -piece.volume();
            }
        }
        labelled().filter(k -> balance[k] > 0).forEach(vessels::set);
    }

    private IntStream labelled() {
        return IntStream.range(1, classes).filter(k -> k != body);
    }

    /** Whether a class is a labelled organ, which the body is not. */
    boolean isOrgan(int k) {
        return organs.get(k);
    }

    boolean isVessel(int k) {
        return vessels.get(k);
    }

    /** Whether a class is a lesion or a vessel. */
    boolean isLoose(int k) {
        return k > 0 && k < classes && k != body && !isOrgan(k);
    }

    /** Removes a mask's lesions and vessels, and returns them largest first. Lesions of several classes stay whole. */
    List<Piece> cutPieces(Voxels mask) {
        return Piece.cutFrom(mask, k -> !isLoose(k) ? 0 : isVessel(k) ? 1 : 2);
    }

    /** Orders the classes of a lesion from the outermost to the innermost. */
    List<Integer> inwards(List<Integer> loose) {
        return loose.size() == 1
                ? loose
                : loose.stream()
                        .sorted(Comparator.comparingDouble(k -> -exposure(k)))
                        .toList();
    }

    /** The organ that takes the place of a missing one because it encloses it, or 0. */
    int enclosing(int k) {
        return organs.stream()
                .filter(other -> share(k, one -> one == other) > ENCLOSED)
                .findFirst()
                .orElse(0);
    }

    private double exposure(int k) {
        return share(k, other -> !isLoose(other));
    }

    private double share(int k, IntPredicate isCounted) {
        long counted = IntStream.range(0, classes)
                .filter(isCounted)
                .mapToLong(other -> contacts[k][other])
                .sum();
        return counted / Math.max(1.0, (double) Arrays.stream(contacts[k]).sum());
    }

    /** The extent, the aligned shape and the number of main pieces of each class in one case. */
    private record Survey(
            Pose frame, double voxels, List<Extent> extents, Map<Integer, BitSet> shapes, Map<Integer, Long> pieces) {

        List<Extent> present(int... classes) {
            return IntStream.of(classes)
                    .mapToObj(extents::get)
                    .filter(extent -> extent.count() > 0)
                    .toList();
        }

        /** The joint pose of some classes. */
        Pose pose(int... classes) {
            List<Extent> parts = present(classes);
            double volume = Statistics.mean(parts, Extent::count);
            IntToDoubleFunction centre =
                    axis -> Statistics.mean(parts, part -> part.count() * part.centre(axis)) / volume;
            return new Pose(centre, axis -> {
                double middle = centre.applyAsDouble(axis);
                ToDoubleFunction<Extent> moment = part -> part.count()
                        * (Statistics.square(part.spread(axis)) + Statistics.square(part.centre(axis) - middle));
                return Math.sqrt(Statistics.mean(parts, moment) / volume);
            });
        }
    }
}

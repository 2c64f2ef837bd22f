package org.asyndgan.imaging.inspect;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToDoubleBiFunction;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.profile.ClassProfile;
import org.asyndgan.imaging.profile.Measure;
import org.asyndgan.imaging.scan.Modality;

/**
 * Explains how a site differs from another one or from a run, or how a case differs from its site's others.
 *
 * <p>A cause is reported if undoing it removes most of the {@linkplain ClassProfile#distance distance} between the sites'
 * classes. The best one is undone first, so that it is not mistaken for another. What remains is reported as it is.
 */
final class SitePair {

    /** Undoing a cause must reduce the distance by this much, and to this share. */
    private static final double MIN_GAIN = 4;

    private static final double MAX_REMAINDER = 0.4;

    /** The distance from which a difference without a known cause is reported. */
    private static final double FAR = 12;

    private static final double OTHER_UNIT = 5;
    private static final double OTHER_VIEW = 1.9;
    private static final int MAX_NAMED = 4;

    /** The spacing is taken to be wrong if the classes differ in size by this factor, and the field of view differs with them. */
    private static final double OTHER_SCALE = 1.6;

    /** Fewer patients say too little about the variation between them. */
    static final int MIN_PATIENTS = 3;

    private final Function<Map<Integer, Integer>, String> adviceToMove;
    private final Map<Integer, ClassProfile> theirs;
    private final Map<Integer, String> names;
    private final Map<WarningCode, Difference> found = new TreeMap<>();
    private Map<Integer, ClassProfile> own;

    /** Their field of view divided by its own. */
    private double viewRatio = 1;

    SitePair(
            Function<Map<Integer, Integer>, String> adviceToMove,
            Map<Integer, ClassProfile> own,
            Map<Integer, ClassProfile> theirs,
            Map<Integer, String> names) {
        this.adviceToMove = adviceToMove;
        this.own = new TreeMap<>(own);
        this.own.replaceAll(
                (value, one) -> one.patients() < MIN_PATIENTS ? one.varyingLike(theirs.getOrDefault(value, one)) : one);
        this.theirs = theirs;
        this.names = names;
    }

    /** Compares the geometry of volumes. Call it before {@link #differences}. */
    void compareGrids(Grid grid, Grid other) {
        compareViews(grid.fieldOfView(), other.fieldOfView());
        double view = ratio(grid.fieldOfView(), other.fieldOfView());
        String has = "its field of view is " + grid.format(grid.fieldOfView());
        if (view >= OTHER_UNIT && ratio(grid.pixelSpacing(), other.pixelSpacing()) >= OTHER_UNIT) {
            report(
                    WarningCode.SPACING_UNITS,
                    Set.of(),
                    has + ", in pixels of " + grid.format(grid.pixelSpacing())
                            + ". If the spacing in its headers is missing or not in mm, correct it.");
            own = Map.of();
            return;
        }
        if (view >= OTHER_VIEW) {
            report(
                    WarningCode.FIELD_OF_VIEW,
                    Set.of(),
                    has + ". Check the spacing in its headers, and crop all sites alike.");
        }
        if (ratio(grid.sliceSpacing(), other.sliceSpacing()) >= OTHER_UNIT) {
            report(
                    WarningCode.SLICE_SPACING,
                    Set.of(),
                    "its slices are " + grid.format(grid.sliceSpacing())
                            + " apart. If that is not its protocol, correct its headers.");
        }
    }

    /** Lets a wrong spacing count as a cause, without reporting the other differences of the grids. */
    void compareViews(double view, double theirView) {
        viewRatio = theirView / view;
    }

    private static double ratio(double one, double other) {
        return Math.max(one, other) / Math.min(one, other);
    }

    List<Difference> differences() {
        for (Optional<Cause> cause = bestCause(); cause.isPresent(); cause = bestCause()) {
            found.put(cause.get().difference().code(), cause.get().difference());
            own = cause.get().undone();
        }
        remainder(
                WarningCode.CLASS_SIZE,
                ClassProfile::sizeDistance,
                "size",
                "its spacing or magnification, and its annotation rules");
        remainder(
                WarningCode.CLASS_POSITION,
                ClassProfile::positionDistance,
                "position",
                "its orientation, cropping and label values");
        remainder(
                WarningCode.CLASS_INTENSITY,
                ClassProfile::intensityDistance,
                "intensity",
                "its sequence, contrast phase or stain, and that its labels lie on its images");
        return List.copyOf(found.values());
    }

    private Optional<Cause> bestCause() {
        Optional<Cause> turn = turned().or(this::turnedAndSwapped);
        return Stream.of(swappedLabels(), swappedChannels(), turn, rescaled())
                .flatMap(Optional::stream)
                .filter(cause -> !found.containsKey(cause.difference().code()))
                .max(Comparator.comparingDouble(Cause::gain));
    }

    /** Returns the cause that explains the most, if undoing it reduces the distance by at least this much. */
    Optional<Difference> mainCause(double minGain) {
        if (distance(own, shared(), ClassProfile::distance) < minGain) {
            return Optional.empty();
        }
        return bestCause().filter(cause -> cause.gain() >= minGain).map(Cause::difference);
    }

    private Optional<Cause> rescaled() {
        double factor = Math.exp(shared().stream()
                .mapToDouble(value -> Math.log(
                        theirs.get(value).size().mean() / own.get(value).size().mean()))
                .average()
                .orElse(0));
        if (ratio(factor, 1) < OTHER_SCALE || ratio(factor, viewRatio) >= ratio(viewRatio, 1)) {
            return Optional.empty();
        }
        Map<Integer, ClassProfile> undone = changed(one -> one.scaled(factor));
        double before = distance(own, shared(), ClassProfile::sizeDistance);
        double after = distance(undone, shared(), ClassProfile::sizeDistance);
        String text = String.format(
                Locale.ROOT,
                "its classes are about %.1f times as %s, and its field of view differs with them."
                        + " Compare the pixel spacing in the headers of its images and labels with the scanner's, and correct it.",
                ratio(factor, 1),
                factor > 1 ? "small" : "large");
        return explains(before, after)
                ? Optional.of(
                        new Cause(new Difference(WarningCode.SPACING_UNITS, shared(), text), undone, before - after))
                : Optional.empty();
    }

    private Optional<Cause> swappedLabels() {
        Map<Integer, Integer> moves = Matching.moves(
                own.keySet(), theirs.keySet(), (a, b) -> own.get(a).distance(theirs.get(b)));
        Map<Integer, ClassProfile> undone = new TreeMap<>();
        own.forEach((value, one) -> undone.put(moves.getOrDefault(value, value), one));
        double before = distance(own, moves.keySet(), ClassProfile::distance);
        double after = distance(undone, moves.values(), ClassProfile::distance);
        double common = commonDistance(undone, moves.values());
        if (!explains(before - common, after - common)) {
            return Optional.empty();
        }
        String looks = moves.keySet().stream()
                .limit(MAX_NAMED)
                .map(value ->
                        "its value " + value + " looks like their " + SiteComparison.className(moves.get(value), names))
                .collect(Collectors.joining(", "));
        boolean mayBeFlipped = turned().isPresent();
        String text = looks + ". If its label values are swapped, use " + adviceToMove.apply(moves)
                + (names.isEmpty() ? "." : " and let its dataset.json name the values as they are stored.")
                + (mayBeFlipped ? " Its images may instead be flipped." : "");
        // Paired organs fit a flip equally well. The margin prefers the warning that stops a run.
        return Optional.of(new Cause(
                new Difference(WarningCode.SWAPPED_LABELS, moves.keySet(), text),
                undone,
                before - after + (mayBeFlipped ? MIN_GAIN : 0)));
    }

    /** The part of the distance that all these classes have, such as that of another scanner, which no swap can remove. */
    private double commonDistance(Map<Integer, ClassProfile> classes, Collection<Integer> values) {
        return values.size()
                * values.stream()
                        .mapToDouble(
                                value -> Math.min(MIN_GAIN, classes.get(value).distance(theirs.get(value))))
                        .min()
                        .orElse(0);
    }

    private Optional<Cause> swappedChannels() {
        ToDoubleBiFunction<String, String> cost =
                (a, b) -> distance(own, shared(), (one, other) -> one.channelDistance(a, other, b));
        Set<String> channels = channelsOf(own);
        channels.retainAll(channelsOf(theirs));
        Map<String, String> moves = Matching.moves(channels, channels, cost);
        double before = moves.keySet().stream()
                .mapToDouble(name -> cost.applyAsDouble(name, name))
                .sum();
        double after = moves.keySet().stream()
                .mapToDouble(name -> cost.applyAsDouble(name, moves.get(name)))
                .sum();
        if (!explains(before, after)) {
            return Optional.empty();
        }
        Map<Integer, ClassProfile> undone = changed(one -> {
            Map<String, Measure> renamed = new TreeMap<>();
            one.intensities().forEach((name, intensity) -> renamed.put(moves.getOrDefault(name, name), intensity));
            return one.withIntensities(renamed);
        });
        String text = moves.keySet().stream()
                        .map(name -> "its " + name + " looks like their " + moves.get(name))
                        .collect(Collectors.joining(", "))
                + ". If its channels are swapped, "
                + (channels.equals(Set.copyOf(Modality.RGB))
                        ? "export its pictures as RGB."
                        : "correct their names in its dataset.json.");
        return Optional.of(
                new Cause(new Difference(WarningCode.SWAPPED_CHANNELS, shared(), text), undone, before - after));
    }

    private static Set<String> channelsOf(Map<Integer, ClassProfile> classes) {
        return classes.values().stream()
                .flatMap(one -> one.intensities().keySet().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Optional<Cause> turned() {
        return bestTurn(
                distance(own, shared(), ClassProfile::positionDistance),
                undone -> distance(undone, shared(), ClassProfile::positionDistance));
    }

    /** Each of the two faults can hide the other. Once the turn is undone, the swap is found as usual. */
    private Optional<Cause> turnedAndSwapped() {
        double before = distance(own, shared(), ClassProfile::distance);
        if (before < FAR || swappedLabels().isPresent()) {
            return Optional.empty();
        }
        return bestTurn(
                before,
                undone -> new SitePair(adviceToMove, undone, theirs, names)
                        .swappedLabels()
                        .map(swap -> distance(swap.undone(), swap.undone().keySet(), ClassProfile::distance))
                        .orElse(before));
    }

    private Optional<Cause> bestTurn(double before, ToDoubleFunction<Map<Integer, ClassProfile>> remaining) {
        Optional<Cause> best = Optional.empty();
        for (Turn turn : Turn.values()) {
            Map<Integer, ClassProfile> undone = changed(turn::of);
            double after = remaining.applyAsDouble(undone);
            // A later, less common turn must fit clearly better.
            if (explains(before, after)
                    && (best.isEmpty() || before - after > best.get().gain() + 1)) {
                String text = "its classes lie as if its images were " + turn.description
                        + ". Look at the contact sheet of `asyndgan inspect`, and turn the images and labels back, or correct the orientation in their headers (docs/data.md, Conventions).";
                best = Optional.of(
                        new Cause(new Difference(WarningCode.FLIPPED_SITE, shared(), text), undone, before - after));
            }
        }
        return best;
    }

    private static boolean explains(double before, double after) {
        return before - after >= MIN_GAIN && after <= MAX_REMAINDER * before;
    }

    private void remainder(
            WarningCode code, ToDoubleBiFunction<ClassProfile, ClassProfile> measure, String what, String causes) {
        Set<Integer> far = shared();
        far.removeIf(value -> measure.applyAsDouble(own.get(value), theirs.get(value)) < FAR);
        if (!far.isEmpty()) {
            String classes = far.stream()
                    .limit(MAX_NAMED)
                    .map(value -> SiteComparison.className(value, names))
                    .collect(Collectors.joining(", "));
            report(
                    code,
                    far,
                    "the " + what + " of " + classes + (far.size() > MAX_NAMED ? " and others" : "")
                            + " is far from theirs. Check " + causes + ".");
        }
    }

    private void report(WarningCode code, Set<Integer> classes, String text) {
        found.put(code, new Difference(code, classes, text));
    }

    private Set<Integer> shared() {
        Set<Integer> shared = new TreeSet<>(own.keySet());
        shared.retainAll(theirs.keySet());
        return shared;
    }

    private double distance(
            Map<Integer, ClassProfile> classes,
            Collection<Integer> values,
            ToDoubleBiFunction<ClassProfile, ClassProfile> measure) {
        return values.stream()
                .filter(theirs::containsKey)
                .mapToDouble(value -> measure.applyAsDouble(classes.get(value), theirs.get(value)))
                .sum();
    }

    private Map<Integer, ClassProfile> changed(UnaryOperator<ClassProfile> change) {
        Map<Integer, ClassProfile> changed = new TreeMap<>(own);
        changed.replaceAll((value, one) -> change.apply(one));
        return changed;
    }

    /** One difference, which shows in these classes or, if there are none, in the grid. */
    record Difference(WarningCode code, Set<Integer> classes, String text) {

        /** Whether a site has the measurements to take sides. */
        boolean concerns(Map<Integer, ClassProfile> site) {
            boolean needsIntensities = code == WarningCode.SWAPPED_CHANNELS || code == WarningCode.CLASS_INTENSITY;
            return classes.isEmpty()
                    || (!Collections.disjoint(classes, site.keySet())
                            && !(needsIntensities && channelsOf(site).isEmpty()));
        }
    }

    private record Cause(Difference difference, Map<Integer, ClassProfile> undone, double gain) {}

    private enum Turn {
        LEFT_RIGHT("flipped left to right"),
        UP_DOWN("flipped upside down"),
        HALF("rotated by 180 degrees"),
        TRANSPOSED("transposed or rotated"),
        LEFT("transposed or rotated"),
        RIGHT("transposed or rotated"),
        ANTITRANSPOSED("transposed or rotated");

        private final String description;

        Turn(String description) {
            this.description = description;
        }

        ClassProfile of(ClassProfile one) {
            return switch (this) {
                case LEFT_RIGHT -> one.at(one.x().mirrored(), one.y());
                case UP_DOWN -> one.at(one.x(), one.y().mirrored());
                case HALF -> one.at(one.x().mirrored(), one.y().mirrored());
                case TRANSPOSED -> one.at(one.y(), one.x());
                case LEFT -> one.at(one.y(), one.x().mirrored());
                case RIGHT -> one.at(one.y().mirrored(), one.x());
                case ANTITRANSPOSED -> one.at(one.y().mirrored(), one.x().mirrored());
            };
        }
    }
}

package org.asyndgan.generator.algorithm.shape;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Parallel;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.mask.MaskMeasures;

/**
 * A few new masks of a model, compared with their templates class by class. Immutable.
 *
 * <p>The main measure is the score of {@link Plausibility}. It cannot tell dense patterns apart, and it favours smooth
 * mean shapes, so volume, thickness, number of pieces and contact with the background are compared too.
 * The body is coarse on purpose, and is not scored.
 */
final class MaskTrial {
    private static final double MAX_SCORE = 1.25;
    private static final double MAX_SIZE_RATIO = 1.5;
    private static final double MAX_THICKNESS_RATIO = 1.35;
    private static final double MAX_PIECES_RATIO = 1.25;
    private static final double MIN_PASSED = 0.2;

    /** However alike the patients are, an outline may be off by a pixel, half a slice, or this share of the class's thickness. */
    private static final double TOLERANCE = 0.15;

    /** These are added to both sides of a ratio, so that small counts, such as 1 piece against 1.4, differ little. */
    private static final int SPARE_VOXELS = 10;

    private static final int SPARE_PIECES = 3;
    private static final double SPARE_THICKNESS = 0.5;
    private static final double SPARE_EXPOSURE = 0.1;

    /** The weight of volume, thickness and pieces in the cost, where the score has 1. */
    private static final double SIZE_WEIGHT = 0.25;

    private static final int MAX_MASKS_PER_TEMPLATE = 3;

    private final MaskCheck check;
    private final List<MaskCheck.Result> results = new ArrayList<>();
    private final Map<Integer, Ratios> byClass = new TreeMap<>();
    private final List<Misfit> misfits = new ArrayList<>();

    /** Follows up to {@code count} templates, and few ones repeatedly. The model returns one for the index of a template and a number. */
    MaskTrial(BiFunction<Integer, Long, CaseMask> model, MaskCheck check, int count) {
        this.check = check;
        check.classes()
                .forEach(k ->
                        byClass.put(k, new Ratios(new Ratio(), new Ratio(), new Ratio(), new Ratio(), new Ratio())));
        List<Integer> templates = check.templates(count);
        List<Integer> followed = new ArrayList<>();
        for (int round = 0; round < MAX_MASKS_PER_TEMPLATE && followed.size() < count / 2; round++) {
            followed.addAll(templates);
        }
        Parallel.forEach(
                "masks tried",
                LazyList.indices(followed.size()),
                i -> check.apply(model.apply(followed.get(i), (long) i), followed.get(i), /* isScored= */ true),
                (i, result) -> add(result, followed.get(i)));
    }

    private void add(MaskCheck.Result result, int template) {
        results.add(result);
        double errorBefore = totalError();
        MaskMeasures made = result.made();
        MaskMeasures real = result.real();
        result.distances().forEach((k, distance) -> {
            Plausibility plausibility = check.plausibility(k);
            double tolerance =
                    Math.max(Math.max(1, check.run.geometry().sliceDistance() / 2), TOLERANCE * real.thickness(k));
            Ratios ratios = byClass.get(k);
            ratios.score.add(
                    template, Math.max(tolerance, distance), Math.max(tolerance, plausibility.realDistance(template)));
            ratios.volume.add(template, (double) made.volume(k) + SPARE_VOXELS, (double) real.volume(k) + SPARE_VOXELS);
            ratios.thickness.add(template, made.thickness(k) + SPARE_THICKNESS, real.thickness(k) + SPARE_THICKNESS);
            ratios.exposure.add(template, made.contact(k, 0) + SPARE_EXPOSURE, real.contact(k, 0) + SPARE_EXPOSURE);
            ratios.pieces.add(
                    template,
                    (double) made.pieces(k).count() + SPARE_PIECES,
                    (double) real.pieces(k).count() + SPARE_PIECES);
        });
        misfits.add(new Misfit(template, result.faults().size() + totalError() - errorBefore));
    }

    private double totalError() {
        return byClass.values().stream()
                .flatMap(Ratios::all)
                .flatMap(ratio -> ratio.logs.stream())
                .mapToDouble(Math::abs)
                .sum();
    }

    List<Misfit> misfits() {
        return List.copyOf(misfits);
    }

    /** The score of each labelled class. */
    Map<Integer, Double> scores() {
        Map<Integer, Double> scores = new TreeMap<>();
        byClass.forEach((k, ratios) -> scores.put(k, ratios.score.mean()));
        return scores;
    }

    /** How unlike the real ones a class is, from 0 up. A score below 1 is no better than 1. */
    double cost(int k) {
        Ratios ratios = byClass.get(k);
        double sizes = ratios.volume.meanError() + ratios.thickness.meanError() + ratios.pieces.meanError();
        return Math.max(0, StrictMath.log(ratios.score.mean()))
                + SIZE_WEIGHT * sizes
                + Statistics.square(1 - passed(k));
    }

    /** The sum over all classes. */
    double cost() {
        return byClass.keySet().stream().mapToDouble(this::cost).reduce(0, Double::sum);
    }

    private List<MaskCheck.Result> having(int k) {
        return results.stream().filter(result -> result.real().has(k)).toList();
    }

    /** The share of the masks that have passed their check, among those that should have a class. */
    private double passed(int k) {
        return Statistics.mean(having(k), result -> result.faults().isEmpty() ? 1 : 0);
    }

    /** Why the masks are not plausible, with at most one phrase per class; empty if they are. */
    List<String> faults() {
        return byClass.keySet().stream()
                .flatMap(k -> fault(k).map(fault -> "class " + check.run.className(k) + " " + fault).stream())
                .toList();
    }

    private Optional<String> fault(int k) {
        Ratios ratios = byClass.get(k);
        if (check.plausibility(k).hasScale() && ratios.score.mean() > 1 && ratios.score.isBeyond(MAX_SCORE)) {
            return Optional.of(String.format(
                    Locale.ROOT,
                    "scores %.2f, where a real patient scores 1 and the limit is %.2f",
                    ratios.score.mean(),
                    MAX_SCORE));
        }
        if (ratios.volume.isBeyond(MAX_SIZE_RATIO)) {
            return Optional.of(ratios.volume.mean() < 1 ? "is too small" : "is too large");
        }
        if (ratios.thickness.isBeyond(MAX_THICKNESS_RATIO)) {
            return Optional.of(ratios.thickness.mean() < 1 ? "is too thin" : "is too thick");
        }
        if (ratios.pieces.isBeyond(MAX_PIECES_RATIO)) {
            return Optional.of(ratios.pieces.mean() < 1 ? "fuses into too few pieces" : "breaks into too many pieces");
        }
        if (ratios.exposure.mean() > 1 && ratios.exposure.isBeyond(MAX_SIZE_RATIO)) {
            return Optional.of("touches the background far more than in the real masks");
        }
        if (passed(k) < MIN_PASSED) {
            List<String> all = having(k).stream()
                    .flatMap(result -> result.faults().stream())
                    .toList();
            return Optional.of("is in masks that rarely pass their check, mostly because "
                    + Collections.max(all, Comparator.comparingInt(fault -> Collections.frequency(all, fault))));
        }
        return Optional.empty();
    }

    /** The exposure is the share of a class's surface that touches the background. */
    private record Ratios(Ratio score, Ratio volume, Ratio thickness, Ratio pieces, Ratio exposure) {

        Stream<Ratio> all() {
            return Stream.of(score, volume, thickness, pieces, exposure);
        }
    }

    /** The ratios of one measure between new masks and their templates. */
    private static final class Ratio {
        private final List<Double> logs = new ArrayList<>();
        private final Set<Integer> templates = new HashSet<>();

        void add(int template, double made, double real) {
            templates.add(template);
            logs.add(StrictMath.log(made / real));
        }

        /** The geometric mean; 1 if there are none. */
        double mean() {
            return StrictMath.exp(Statistics.mean(logs, log -> log));
        }

        /** The mean absolute logarithm. */
        double meanError() {
            return Statistics.mean(logs, Math::abs);
        }

        /** Whether the mean is off by more than a factor in either direction, after allowing one standard error for chance. */
        boolean isBeyond(double factor) {
            double error = Statistics.deviation(logs, log -> log) / Math.sqrt(Math.max(1, templates.size() - 1));
            return Statistics.logRatio(mean(), 1) - error > StrictMath.log(factor);
        }
    }
}

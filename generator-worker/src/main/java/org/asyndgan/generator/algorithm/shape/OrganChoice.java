package org.asyndgan.generator.algorithm.shape;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.mask.MaskLimits;
import org.asyndgan.protocol.RunSettings;

/**
 * The sorting of the classes into organs and lesions that gives the most plausible new masks, and its model.
 *
 * @param organs the labelled classes that come from the atlas
 * @param check for the model's masks
 * @param scores by labelled class: the distance of new masks from the nearest real one, over that of real masks
 * @param faults why even these masks are not plausible; empty if they are
 * @param misfits one for each mask of the verdict
 */
public record OrganChoice(
        Set<Integer> organs,
        FramedMaskModel model,
        MaskLimits limits,
        MaskCheck check,
        Map<Integer, Double> scores,
        List<String> faults,
        List<Misfit> misfits) {
    /** Sortings are compared on this many real cases, with as many new pictures or fewer new volumes. */
    private static final int SEARCH_CASES = 32;

    private static final int SEARCH_VOLUMES = 12;

    /** The best sorting then learns from all cases, and is judged by up to this many other masks. */
    private static final int VERDICT_MASKS = 48;

    /** A class with a lower {@linkplain MaskTrial#cost(int) cost} has too little to gain from a change. */
    private static final double GOOD_COST = 0.15;

    private static final double MIN_GAIN = 0.05;

    private static final int MIN_RELIABLE_CASES = 20;

    /**
     * Chooses the organs, unless the run names them, and judges their masks. Equal arguments give equal results.
     *
     * @param cases one or more masks at the run's scale; the list may read from disk
     * @param sizesByPatient see {@link FramedMaskModel}
     */
    public static OrganChoice of(List<CaseMask> cases, List<FieldOfView> sizesByPatient, RunSettings run, Seed seed) {
        MaskLimits limits = MaskLimits.of(cases, run.image().body());
        Set<Integer> organs = run.organClasses().orElseGet(() -> search(cases, limits, run, seed.at("search")));
        var model = new FramedMaskModel(cases, sizesByPatient, run, organs, seed);
        var check = new MaskCheck(run, cases, model.sources(), limits);
        var trial = new MaskTrial(model::sample, check, VERDICT_MASKS);
        return new OrganChoice(organs, model, limits, check, trial.scores(), trial.faults(), trial.misfits());
    }

    /** Starts with the better of all organs and all lesions, and changes one class at a time. K classes take at most K + 2 trials. */
    private static Set<Integer> search(List<CaseMask> cases, MaskLimits limits, RunSettings run, Seed seed) {
        List<Integer> order =
                IntStream.of(seed.permutation(cases.size())).boxed().toList();
        List<Integer> chosen = CaseChoice.covering(cases, order, SEARCH_CASES);
        List<CaseMask> few = new LazyList<>(chosen.size(), i -> cases.get(chosen.get(i)));
        var check =
                new MaskCheck(run, few, IntStream.range(0, few.size()).boxed().toList(), limits);
        int count = run.geometry().asksForVolumes() ? SEARCH_VOLUMES : SEARCH_CASES;
        Map<Set<Integer>, Candidate> tried = new HashMap<>();
        Function<Set<Integer>, Candidate> trial = organs ->
                new Candidate(organs, new MaskTrial(new FramedMaskModel(few, run, organs, seed)::sample, check, count));

        Candidate best = tried.computeIfAbsent(check.classes(), trial);
        // The nested classes of a tumour improve only if they change together.
        best = best.orBetter(tried.computeIfAbsent(Set.of(), trial));
        for (int k : check.classes()) {
            if (best.isPoor(k)) {
                best = best.orBetter(tried.computeIfAbsent(best.withChanged(k), trial));
            }
        }
        return best.organs;
    }

    /** The kind and the score of each class, such as "class liver as an organ (score 0.95)". */
    public String describe() {
        return scores.keySet().stream()
                .map(k -> String.format(
                        Locale.ROOT,
                        "class %s as %s (score %.2f)",
                        check.run.className(k),
                        organs.contains(k) ? "an organ" : "a lesion",
                        scores.get(k)))
                .collect(Collectors.joining(", "));
    }

    /** Whether there are enough cases to trust an absence of faults. An atlas of few cases lies near each of them. */
    public boolean isReliable() {
        return model.sources().size() >= MIN_RELIABLE_CASES;
    }

    private record Candidate(Set<Integer> organs, MaskTrial trial) {
        boolean isPoor(int k) {
            return trial.cost(k) > GOOD_COST;
        }

        Set<Integer> withChanged(int k) {
            Set<Integer> changed = new TreeSet<>(organs);
            if (!changed.remove(k)) {
                changed.add(k);
            }
            return changed;
        }

        /** Plausible masks come first, and then the lower cost. */
        Candidate orBetter(Candidate other) {
            boolean isPlausible = trial.faults().isEmpty();
            if (isPlausible != other.trial.faults().isEmpty()) {
                return isPlausible ? this : other;
            }
            return other.trial.cost() < trial.cost() - MIN_GAIN ? other : this;
        }
    }
}

package org.asyndgan.generator.algorithm.shape;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.asyndgan.base.Parallel;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.mask.MaskLimits;
import org.asyndgan.imaging.mask.MaskMeasures;
import org.asyndgan.protocol.RunSettings;

/** Checks single new masks: they must be within the {@link MaskLimits}, and no near copy of a real one. Thread-safe. */
public final class MaskCheck {
    /** The share of a class's surface in the air may exceed that in the template by this much. */
    private static final double MAX_EXTRA_EXPOSURE = 0.15;

    final RunSettings run;

    /** The indices of the cases whose outlines are known, in a random order. */
    final List<Integer> sources;

    private final List<CaseMask> cases;
    private final MaskLimits limits;
    private final Map<Integer, Plausibility> byClass = new TreeMap<>();

    /**
     * Reads the outlines of the sources.
     *
     * @param cases the templates, at the run's scale; the list may read from disk
     * @param sources the indices of those that no new mask may copy
     */
    public MaskCheck(RunSettings run, List<CaseMask> cases, List<Integer> sources, MaskLimits limits) {
        this.run = run;
        this.cases = cases;
        this.sources = sources;
        this.limits = limits;
        Map<Integer, Map<Integer, Outline>> outlines = new TreeMap<>();
        Parallel.forEach(
                "real outlines traced",
                sources,
                index -> Outline.byClass(cases.get(index), run),
                (index, ofCase) -> ofCase.forEach((k, outline) ->
                        outlines.computeIfAbsent(k, _ -> new LinkedHashMap<>()).put(index, outline)));
        outlines.forEach((k, real) -> byClass.put(k, new Plausibility(real)));
    }

    /** Measures a new mask that follows the template with this index. */
    public Result apply(CaseMask mask, int template) {
        return apply(mask, template, /* isScored= */ false);
    }

    /** Like {@link #apply(CaseMask, int)}, and may also measure the distances for a score. */
    Result apply(CaseMask mask, int template, boolean isScored) {
        MaskMeasures made = MaskMeasures.of(mask, run.image().body());
        MaskMeasures real = MaskMeasures.of(cases.get(template), run.image().body());
        Map<Integer, Outline> outlines = Outline.byClass(mask, run);
        List<String> faults = new ArrayList<>(limits.faults(made, real, run::className));
        outlines.forEach((k, outline) -> {
            if (byClass.containsKey(k) && byClass.get(k).isNearCopy(outline)) {
                faults.add(run.className(k) + " nearly copies a patient's");
            }
        });
        Map<Integer, Double> distances = new TreeMap<>();
        if (isScored) {
            outlines.forEach((k, outline) -> distances.put(k, byClass.get(k).distance(outline, template)));
        }
        return new Result(made, real, distances, faults);
    }

    /** Like {@link #apply}, but also fails classes that protrude from the body, which says nothing about their sorting. */
    public Result applyWithBody(CaseMask mask, int template) {
        Result result = apply(mask, template);
        List<String> faults = new ArrayList<>(result.faults());
        if (run.image().body() && mask.contains(BodyMask.BODY)) {
            IntStream.range(run.classLayout().firstLabelled(), run.classes())
                    .filter(k -> result.made().has(k) && result.real().has(k))
                    .filter(k -> result.made().contact(k, 0) > result.real().contact(k, 0) + MAX_EXTRA_EXPOSURE)
                    .forEach(k -> faults.add(run.className(k) + " protrudes from the body"));
        }
        return new Result(result.made(), result.real(), result.distances(), faults);
    }

    /** The labelled classes that the sources have, in ascending order. */
    Set<Integer> classes() {
        return byClass.keySet();
    }

    Plausibility plausibility(int k) {
        return byClass.get(k);
    }

    /** This many sources, and further ones with rare classes. */
    List<Integer> templates(int count) {
        return CaseChoice.covering(cases, sources, count);
    }

    /**
     * The measures of a new mask and of its template.
     *
     * @param distances by class, from the nearest real outline, in pixels; empty unless they were asked for
     * @param faults such as "liver is missing"; empty if the mask passes
     */
    public record Result(MaskMeasures made, MaskMeasures real, Map<Integer, Double> distances, List<String> faults) {}
}

package org.asyndgan.unet.dice;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The segmentation results of one test patient. It has no id, but is patient data and is never published.
 *
 * @param targets the result of each class and then each region, by name
 * @param classes the number of leading targets that are classes
 */
public record PatientScore(Map<String, Result> targets, int classes) {

    public PatientScore {
        targets = Collections.unmodifiableMap(new LinkedHashMap<>(targets));
    }

    /** Averages over one or more patients with the same targets. */
    public static SegmentationScore mean(List<PatientScore> patients) {
        PatientScore first = patients.get(0);
        Map<String, SegmentationScore> all = new LinkedHashMap<>();
        for (String name : first.targets.keySet()) {
            all.put(
                    name,
                    meanOfTarget(
                            patients.stream().map(one -> one.targets.get(name)).toList()));
        }
        return SegmentationScore.over(
                patients.size(), all.values().stream().limit(first.classes).toList(), all);
    }

    private static SegmentationScore meanOfTarget(List<Result> byPatient) {
        return new SegmentationScore(
                (int) byPatient.stream().filter(Result::hasGroundTruth).count(),
                SegmentationScore.mean(byPatient, Result::dice),
                SegmentationScore.mean(byPatient, one -> one.pixels.sensitivity()),
                SegmentationScore.mean(byPatient, one -> one.pixels.specificity()),
                byPatient.stream()
                        .map(Result::pixels)
                        .reduce(ConfusionMatrix::plus)
                        .orElseThrow()
                        .dice(),
                SurfaceScore.mean(byPatient.stream().map(Result::surface).toList()),
                Map.of());
    }

    /** The results of the classes, without the regions. */
    public List<Result> ofClasses() {
        return targets.values().stream().limit(classes).toList();
    }

    /** Whether any class is annotated. */
    public boolean hasGroundTruth() {
        return ofClasses().stream().anyMatch(Result::hasGroundTruth);
    }

    /** Whether the patient was searched for some class, and has none. */
    @JsonIgnore
    public boolean isHealthy() {
        return !hasGroundTruth() && ofClasses().stream().anyMatch(one -> !Double.isNaN(one.pixels.specificity()));
    }

    /** The mean over the classes that are annotated or predicted; NaN if there is none. */
    public double dice() {
        return SegmentationScore.mean(ofClasses(), Result::dice);
    }

    /** The mean over the same classes as {@link #dice}. */
    public Optional<SurfaceScore> surface() {
        return SurfaceScore.mean(ofClasses().stream().map(Result::surface).toList());
    }

    /**
     * The result for one class or region.
     *
     * @param surface empty if the target is neither annotated nor predicted, or if no distances were measured
     */
    public record Result(ConfusionMatrix pixels, Optional<SurfaceScore> surface) {

        /** A result without distances. */
        public Result(ConfusionMatrix pixels) {
            this(pixels, Optional.empty());
        }

        /** The Dice score; NaN if the target is neither annotated nor predicted. */
        public double dice() {
            return pixels.dice();
        }

        public boolean hasGroundTruth() {
            return !Double.isNaN(pixels.sensitivity());
        }
    }
}

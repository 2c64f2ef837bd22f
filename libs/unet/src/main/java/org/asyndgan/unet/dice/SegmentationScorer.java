package org.asyndgan.unet.dice;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.imaging.image.VoxelCentres;
import org.asyndgan.unet.dice.PatientScore.Result;

/**
 * Scores predicted label maps against the ground truth, per patient and target.
 *
 * <p>A target is a class or a region of several classes, and is scored one-versus-rest. Not thread-safe.
 */
public final class SegmentationScorer {

    private static final CaseResult NOT_ANNOTATED = new CaseResult(new ConfusionMatrix(0, 0, 0, 0), Optional.empty());

    private final Map<String, Set<Integer>> targets;
    private final int classes;
    /** The results by patient, case and target. */
    private final Map<String, List<Map<String, CaseResult>>> patients = new LinkedHashMap<>();

    /**
     * Creates a scorer without cases.
     *
     * @param targets the class indices of each target by name, in order
     * @param classes the number of leading targets that are single classes and form the mean; the rest are regions
     */
    public SegmentationScorer(Map<String, Set<Integer>> targets, int classes) {
        this.targets = new LinkedHashMap<>(targets);
        this.classes = classes;
    }

    /** Like {@link #add(String, LabelMap, Unlabelled, LabelMap, VoxelCentres)}, but measures no distances. */
    public void add(String patient, LabelMap truth, Unlabelled unlabelled, LabelMap prediction) {
        add(patient, truth, unlabelled, prediction, Optional.empty());
    }

    /**
     * Compares the prediction for one picture or volume with its ground truth, where that is annotated. The scorer keeps
     * a distance for each surface voxel.
     *
     * @param truth shape [slices · height, width]
     * @param grid in the same unit for all cases
     * @throws IllegalArgumentException if the maps differ in size
     */
    public void add(String patient, LabelMap truth, Unlabelled unlabelled, LabelMap prediction, VoxelCentres grid) {
        add(patient, truth, unlabelled, prediction, Optional.of(grid));
    }

    private void add(
            String patient, LabelMap truth, Unlabelled unlabelled, LabelMap prediction, Optional<VoxelCentres> grid) {
        if (prediction.height() != truth.height() || prediction.width() != truth.width()) {
            throw new IllegalArgumentException("A prediction " + prediction + " cannot be scored against " + truth
                    + "; both need the same height and width");
        }
        Map<String, CaseResult> results = new LinkedHashMap<>();
        int annotated = truth.size() - unlabelled.unknownPixels();
        targets.forEach((name, indices) -> {
            if (!indices.stream().map(unlabelled::annotatedAs).allMatch(indices::contains)) {
                results.put(name, NOT_ANNOTATED);
                return;
            }
            BitSet actual = mask(truth, indices, unlabelled);
            BitSet found = mask(prediction, indices, unlabelled);
            results.put(
                    name,
                    new CaseResult(
                            ConfusionMatrix.of(actual, found, annotated),
                            grid.map(centres -> new SurfaceDistances(actual, found, unlabelled, centres))));
        });
        patients.computeIfAbsent(patient, key -> new ArrayList<>()).add(results);
    }

    private static BitSet mask(LabelMap labels, Set<Integer> indices, Unlabelled unlabelled) {
        boolean[] isTarget = new boolean[LabelMap.MAX_CLASSES];
        for (int k = 0; k < isTarget.length; k++) {
            isTarget[k] = indices.contains(unlabelled.annotatedAs(k));
        }
        long[] words = new long[Math.ceilDiv(labels.size(), Long.SIZE)];
        for (int p = 0; p < labels.size(); p++) {
            if (isTarget[labels.at(p)] && !unlabelled.isUnknown(p)) {
                words[p / Long.SIZE] |= 1L << p;
            }
        }
        return BitSet.valueOf(words);
    }

    /**
     * Returns the score of all cases added so far.
     *
     * @throws IllegalStateException if no case was added
     */
    public SegmentationScore score() {
        if (patients.isEmpty()) {
            throw new IllegalStateException("Cannot compute a score without test images; add at least one");
        }
        return PatientScore.mean(patients());
    }

    /** Returns the score of each patient, in the order in which they were first added. */
    public List<PatientScore> patients() {
        List<PatientScore> scores = new ArrayList<>();
        for (List<Map<String, CaseResult>> cases : patients.values()) {
            Map<String, Result> results = new LinkedHashMap<>();
            for (String target : targets.keySet()) {
                results.put(
                        target,
                        pooled(cases.stream().map(one -> one.get(target)).toList()));
            }
            scores.add(new PatientScore(results, classes));
        }
        return scores;
    }

    private static Result pooled(List<CaseResult> cases) {
        return new Result(
                cases.stream()
                        .map(CaseResult::pixels)
                        .reduce(ConfusionMatrix::plus)
                        .orElseThrow(),
                SurfaceDistances.score(
                        cases.stream().flatMap(one -> one.distances().stream()).toList()));
    }

    private record CaseResult(ConfusionMatrix pixels, Optional<SurfaceDistances> distances) {}
}

package org.asyndgan.unet.dice;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.unet.dice.PatientScore.Result;

/**
 * Scores predicted label maps against the ground truth, per patient and target.
 *
 * <p>A target is a class or a region of several classes, and is scored one-versus-rest. Not thread-safe.
 */
public final class SegmentationScorer {

    private static final Result NOT_ANNOTATED = new Result(new ConfusionMatrix(0, 0, 0, 0));

    private final Map<String, Set<Integer>> targets;
    private final int classes;
    /** The results by patient, case and target. */
    private final Map<String, List<Map<String, Result>>> patients = new LinkedHashMap<>();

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

    /**
     * Compares the prediction for one picture or volume with its ground truth, where that is annotated.
     *
     * @param truth shape [slices · height, width]
     * @throws IllegalArgumentException if the maps differ in size
     */
    public void add(String patient, LabelMap truth, Unlabelled unlabelled, LabelMap prediction) {
        if (prediction.height() != truth.height() || prediction.width() != truth.width()) {
            throw new IllegalArgumentException("A prediction " + prediction + " cannot be scored against " + truth
                    + "; both need the same height and width");
        }
        Map<String, Result> results = new LinkedHashMap<>();
        int unknown = unlabelled.unknownPixels();
        targets.forEach((name, indices) -> {
            if (!indices.stream().map(unlabelled::annotatedAs).allMatch(indices::contains)) {
                results.put(name, NOT_ANNOTATED);
                return;
            }
            boolean[] actual = mask(truth, indices, unlabelled);
            boolean[] found = mask(prediction, indices, unlabelled);
            results.put(name, new Result(ConfusionMatrix.of(actual, found).withoutTrueNegatives(unknown)));
        });
        patients.computeIfAbsent(patient, key -> new ArrayList<>()).add(results);
    }

    private static boolean[] mask(LabelMap labels, Set<Integer> indices, Unlabelled unlabelled) {
        boolean[] isTarget = new boolean[LabelMap.MAX_CLASSES];
        for (int k = 0; k < isTarget.length; k++) {
            isTarget[k] = indices.contains(unlabelled.annotatedAs(k));
        }
        boolean[] mask = new boolean[labels.size()];
        for (int p = 0; p < mask.length; p++) {
            mask[p] = isTarget[labels.at(p)] && !unlabelled.isUnknown(p);
        }
        return mask;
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
        for (List<Map<String, Result>> cases : patients.values()) {
            Map<String, Result> results = new LinkedHashMap<>();
            for (String target : targets.keySet()) {
                results.put(
                        target,
                        Result.of(cases.stream().map(one -> one.get(target)).toList()));
            }
            scores.add(new PatientScore(results, classes));
        }
        return scores;
    }
}

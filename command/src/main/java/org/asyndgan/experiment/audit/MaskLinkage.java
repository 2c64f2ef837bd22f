package org.asyndgan.experiment.audit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;

/**
 * Linkage and membership attacks on the shared masks, by an attacker who has patients' masks.
 *
 * <p>Masks are compared by the Dice coefficient of their foreground classes.
 */
record MaskLinkage(List<LabelMap> original, List<LabelMap> shared, List<LabelMap> heldOut, List<String> patients) {

    /** Creates the attacks from the first mask of each training case. */
    static MaskLinkage of(AuditedSite site) {
        List<LabelMap> original =
                site.members().stream().map(TrainingSample::labels).toList();
        // A site shares its masks as they are.
        return new MaskLinkage(
                original,
                original,
                site.heldOut().stream().map(TrainingSample::labels).toList(),
                site.patients());
    }

    /** Membership attack: scores each candidate mask by its similarity to the closest shared mask. */
    Attack membership() {
        return Attack.of("masks", original, heldOut, candidate -> shared.stream()
                .mapToDouble(mask -> candidate.dice(mask))
                .max()
                .orElse(0));
    }

    /** Linkage attack: given all original masks, identifies the one that a shared mask was derived from. */
    Hits ofTheCase() {
        long correct = IntStream.range(0, shared.size())
                .filter(i -> mostSimilar(i, other -> true) == i)
                .count();
        return new Hits("masks: which case", correct, shared.size(), 1.0 / shared.size());
    }

    /** Linkage attack: given other slices of each patient, identifies the patient of a shared mask. */
    Optional<Hits> ofThePatient() {
        if (patients.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Integer> slices = new HashMap<>();
        IntStream.range(0, shared.size()).forEach(i -> slices.merge(patients.get(i), 1, Integer::sum));
        int[] queries = IntStream.range(0, shared.size())
                .filter(i -> slices.get(patients.get(i)) > 1)
                .toArray();
        if (queries.length == 0) {
            return Optional.empty();
        }
        long correct = IntStream.of(queries)
                .filter(i -> patients.get(mostSimilar(i, other -> other != i)).equals(patients.get(i)))
                .count();
        double chance = IntStream.of(queries)
                .mapToDouble(i -> (slices.get(patients.get(i)) - 1.0) / (shared.size() - 1))
                .average()
                .orElseThrow();
        return Optional.of(new Hits("masks: which patient", correct, queries.length, chance));
    }

    /** Returns the index of the original mask most similar to a shared one. Ties go to the lowest index. */
    private int mostSimilar(int number, IntPredicate isCandidate) {
        int best = -1;
        double max = -1;
        for (int i = 0; i < original.size(); i++) {
            double similarity = isCandidate.test(i) ? original.get(i).dice(shared.get(number)) : -1;
            if (similarity > max) {
                max = similarity;
                best = i;
            }
        }
        return best;
    }
}

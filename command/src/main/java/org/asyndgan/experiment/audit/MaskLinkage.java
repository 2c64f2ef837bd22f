package org.asyndgan.experiment.audit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.asyndgan.core.protocol.MaskUse;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;

/**
 * Linkage and membership attacks on the shared masks, by an attacker who has patients' masks.
 *
 * <p>Masks are compared by the Dice coefficient of their foreground classes.
 */
record MaskLinkage(List<LabelMap> drawn, List<LabelMap> shared, List<LabelMap> heldOut, List<String> patients) {

    /** Of the first mask of each training pair. */
    static MaskLinkage of(AuditedSite site) {
        List<LabelMap> drawn =
                site.members().stream().map(TrainingSample::labels).toList();
        List<LabelMap> shared = site.masks().idsOfCases().stream()
                .limit(drawn.size())
                .map(views -> site.masks().labels(new MaskUse(views.get(0), 0)))
                .toList();
        return new MaskLinkage(
                drawn,
                shared,
                site.heldOut().stream().map(TrainingSample::labels).toList(),
                site.patients());
    }

    /** The attacker has masks of those who took part and of others, and looks how near any shared mask comes. */
    Attack membership() {
        return Attack.of("masks", drawn, heldOut, candidate -> shared.stream()
                .mapToDouble(mask -> agreement(candidate, mask))
                .max()
                .orElse(0));
    }

    /** The attacker has all masks as they were drawn, and says which of them a shared mask was made of. */
    Hits ofTheCase() {
        long right = IntStream.range(0, shared.size())
                .filter(i -> mostAlike(i, other -> true) == i)
                .count();
        return new Hits("masks: which case", right, shared.size(), 1.0 / shared.size());
    }

    /** The attacker has other slices of each patient, and says whose a shared mask is. */
    Optional<Hits> ofThePatient() {
        if (patients.isEmpty()) {
            return Optional.empty();
        }
        Map<String, Integer> slices = new HashMap<>();
        IntStream.range(0, shared.size()).forEach(i -> slices.merge(patients.get(i), 1, Integer::sum));
        int[] asked = IntStream.range(0, shared.size())
                .filter(i -> slices.get(patients.get(i)) > 1)
                .toArray();
        if (asked.length == 0) {
            return Optional.empty();
        }
        long right = IntStream.of(asked)
                .filter(i -> patients.get(mostAlike(i, other -> other != i)).equals(patients.get(i)))
                .count();
        double chance = IntStream.of(asked)
                .mapToDouble(i -> (slices.get(patients.get(i)) - 1.0) / (shared.size() - 1))
                .average()
                .orElseThrow();
        return Optional.of(new Hits("masks: which patient", right, asked.length, chance));
    }

    /** The drawn mask most like a shared one; of equal ones the first. */
    private int mostAlike(int number, IntPredicate isAsked) {
        int best = -1;
        double most = -1;
        for (int i = 0; i < drawn.size(); i++) {
            double alike = isAsked.test(i) ? agreement(drawn.get(i), shared.get(number)) : -1;
            if (alike > most) {
                most = alike;
                best = i;
            }
        }
        return best;
    }

    static double agreement(LabelMap a, LabelMap b) {
        int agreeing = 0;
        int marked = 0;
        for (int p = 0; p < a.size(); p++) {
            agreeing += a.at(p) > 0 && a.at(p) == b.at(p) ? 1 : 0;
            marked += (a.at(p) > 0 ? 1 : 0) + (b.at(p) > 0 ? 1 : 0);
        }
        return marked == 0 ? 1 : 2.0 * agreeing / marked;
    }
}

package org.asyndgan.imaging.inspect;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.imaging.image.Augmentation;
import org.asyndgan.imaging.profile.ProfileLimits;

/**
 * Evidence of classes that keep to one side, such as a left and a right kidney. Flipping would change their meaning.
 *
 * @param leftRight the most patients that have a class which keeps to one side of the image or of another class
 * @param upDown the same for the vertical axis
 */
public record Laterality(int leftRight, int upDown) {

    /** With fewer patients, a class may keep to one side by chance. */
    private static final int MIN_PATIENTS = 6;

    private static final double MIN_SHARE = 0.9;

    /** Offsets below this fraction of the image's side count as neither side. */
    private static final double MIN_OFFSET = 0.05;

    public Laterality {
        ProfileLimits.requireRange("leftRight", leftRight, 0, ProfileLimits.MAX_COUNT);
        ProfileLimits.requireRange("upDown", upDown, 0, ProfileLimits.MAX_COUNT);
    }

    static Laterality of(Collection<Map<Integer, ClassSums>> patients) {
        return new Laterality(sided(patients, ClassSums::meanX), sided(patients, ClassSums::meanY));
    }

    private static int sided(Collection<Map<Integer, ClassSums>> patients, ToDoubleFunction<ClassSums> axis) {
        Map<List<Integer>, int[]> votes = new HashMap<>();
        for (Map<Integer, ClassSums> classes : patients) {
            Map<Integer, Double> centres = new HashMap<>(Map.of(0, 0.5));
            classes.forEach((value, sums) -> centres.put(value, axis.applyAsDouble(sums)));
            centres.forEach((one, first) -> centres.forEach((other, second) -> {
                int[] vote = votes.computeIfAbsent(List.of(one, other), none -> new int[2]);
                vote[0]++;
                vote[1] += first - second > MIN_OFFSET ? 1 : 0;
            }));
        }
        return votes.values().stream()
                .filter(vote -> vote[1] >= MIN_SHARE * vote[0])
                .mapToInt(vote -> vote[0])
                .max()
                .orElse(0);
    }

    Laterality shareable() {
        return new Laterality(
                PatientMinimum.isMetBy(leftRight) ? leftRight : 0, PatientMinimum.isMetBy(upDown) ? upDown : 0);
    }

    /** Returns the strongest augmentation that moves no class to the wrong side at any site. */
    static Augmentation limit(List<Laterality> sites, long patients) {
        if (isSided(sites, patients, Laterality::leftRight)) {
            return Augmentation.NONE;
        }
        return isSided(sites, patients, Laterality::upDown) ? Augmentation.MIRROR : Augmentation.DIHEDRAL;
    }

    /** Sites that are too small on their own count together if all their patients are sided. */
    private static boolean isSided(List<Laterality> sites, long patients, ToIntFunction<Laterality> axis) {
        var sided = sites.stream().mapToInt(axis).summaryStatistics();
        return sided.getMax() >= MIN_PATIENTS || (patients >= MIN_PATIENTS && sided.getSum() == patients);
    }
}

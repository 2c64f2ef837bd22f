package org.asyndgan.imaging.inspect;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.asyndgan.imaging.dataset.Augmentation;
import org.asyndgan.imaging.image.RawImage;

/** Detects classes that keep to one side, such as a left and a right kidney. Flipping would change their meaning. */
final class Laterality {

    /** With fewer patients, a class may keep to one side by chance. */
    private static final int MIN_PATIENTS = 6;

    private static final double MIN_SHARE = 0.9;

    /** Offsets below this fraction of the image's side count as neither side. */
    private static final double MIN_OFFSET = 0.05;

    /** By patient and label value: pixel count, and sums of x and y as fractions of the side. 0 is the whole image. */
    private final Map<String, Map<Integer, double[]>> patients = new HashMap<>();

    /** Returns the sums of each value in a label whose slices of {@code height} rows are stacked. */
    static Map<Integer, double[]> moments(RawImage label, int height) {
        Map<Integer, double[]> sums = new HashMap<>();
        for (int p = 0; p < label.size(); p++) {
            if (label.at(p) > 0) {
                double[] sum = sums.computeIfAbsent(label.at(p), first -> new double[3]);
                sum[0]++;
                sum[1] += (p % label.width() + 0.5) / label.width();
                sum[2] += (p / label.width() % height + 0.5) / height;
            }
        }
        return sums;
    }

    void add(String patient, Map<Integer, double[]> moments) {
        Map<Integer, double[]> sums = patients.computeIfAbsent(patient, first -> new HashMap<>());
        moments.forEach(
                (value, sum) -> sums.merge(value, sum, (a, b) -> new double[] {a[0] + b[0], a[1] + b[1], a[2] + b[2]}));
        sums.put(0, new double[] {1, 0.5, 0.5});
    }

    void addAll(String site, Laterality other) {
        other.patients.forEach((patient, sums) -> patients.put(site + "/" + patient, sums));
    }

    /** Returns the strongest augmentation that moves no class to the wrong side of the image or of another class. */
    Augmentation limit() {
        return isSided(1) ? Augmentation.NONE : isSided(2) ? Augmentation.MIRROR : Augmentation.DIHEDRAL;
    }

    private boolean isSided(int axis) {
        Map<List<Integer>, int[]> votes = new HashMap<>();
        for (Map<Integer, double[]> sums : patients.values()) {
            sums.forEach((one, first) -> sums.forEach((other, second) -> {
                int[] vote = votes.computeIfAbsent(List.of(one, other), none -> new int[2]);
                vote[0]++;
                vote[1] += first[axis] / first[0] - second[axis] / second[0] > MIN_OFFSET ? 1 : 0;
            }));
        }
        return votes.values().stream().anyMatch(vote -> vote[0] >= MIN_PATIENTS && vote[1] >= MIN_SHARE * vote[0]);
    }
}

package org.asyndgan.segmentation.algorithm;

import java.util.ArrayList;
import java.util.List;
import org.asyndgan.protocol.SiteScore;

/**
 * The verdict on a synthetic data set, from the sites' scores of a U-Net that was trained on it alone.
 *
 * <p>Each site counts equally. An optimistic score can show that the data set is poor, but not that it is useful.
 */
public record DatasetValidation(List<SiteScore> scores) {

    public static final DatasetValidation NONE = new DatasetValidation(List.of());

    /** A data set is poor below this fraction of the Dice from the sites' own images. */
    private static final double MIN_RATIO = 0.8;

    /** Below this Dice a U-Net has learnt too little to be a reference. */
    private static final double MIN_DICE = 0.2;

    public DatasetValidation {
        scores = List.copyOf(scores);
    }

    public boolean isPoor() {
        return fallsShort(scores) || fallsShort(onTestPatients());
    }

    /** Whether the data set has passed for every class, and at every site that has scored it. */
    public boolean isValidated() {
        return hasPassed() && exceptions().isEmpty();
    }

    private boolean hasPassed() {
        return !isPoor() && mean(onTestPatients()).dice() >= MIN_DICE;
    }

    private String exceptions() {
        List<String> omitted = new ArrayList<>(onTestPatients().get(0).omitted());
        onTestPatients().forEach(score -> omitted.retainAll(score.omitted()));
        long poor = scores.stream().filter(DatasetValidation::isLow).count();
        return (poor == 0 ? "" : " It is POOR for " + poor + " of the " + scores.size() + " sites that scored it.")
                + (omitted.isEmpty()
                        ? ""
                        : " It is UNVALIDATED for " + String.join(", ", omitted)
                                + ", which no site has in five test patients.");
    }

    private List<SiteScore> onTestPatients() {
        return scores.stream().filter(score -> !score.optimistic()).toList();
    }

    /** Half of the sites must agree with the mean, so that one among many cannot decide. */
    private static boolean fallsShort(List<SiteScore> scores) {
        return isLow(mean(scores))
                && 2 * scores.stream().filter(DatasetValidation::isLow).count() >= scores.size();
    }

    private static boolean isLow(SiteScore score) {
        return score.ownDice() >= MIN_DICE && score.dice() < MIN_RATIO * score.ownDice();
    }

    private static SiteScore mean(List<SiteScore> scores) {
        return new SiteScore(
                scores.stream().mapToDouble(SiteScore::dice).average().orElse(0),
                scores.stream().mapToDouble(SiteScore::ownDice).average().orElse(0),
                scores.stream().anyMatch(SiteScore::optimistic),
                List.of());
    }

    /** States the verdict and its evidence, without naming a site. */
    public String text() {
        if (scores.isEmpty()) {
            return "The data set is UNVALIDATED: no site has reported a score for it on real patients.";
        }
        if (isPoor()) {
            return "The data set is POOR: " + evidence(fallsShort(onTestPatients()) ? onTestPatients() : scores)
                    + " Do not train on it alone.";
        }
        if (hasPassed()) {
            return "The sites have " + (isValidated() ? "" : "partly ") + "validated the data set: "
                    + evidence(onTestPatients()) + exceptions();
        }
        return "The data set is UNVALIDATED: " + evidence(scores)
                + (onTestPatients().isEmpty()
                        ? " No site has five test patients, so some of the scored patients have taught the generator."
                        : " Both U-Nets have learnt too little for a verdict.");
    }

    private static String evidence(List<SiteScore> scores) {
        return "on the real patients of " + scores.size() + (scores.size() == 1 ? " site" : " sites")
                + ", a U-Net from it has a mean " + mean(scores) + ".";
    }
}

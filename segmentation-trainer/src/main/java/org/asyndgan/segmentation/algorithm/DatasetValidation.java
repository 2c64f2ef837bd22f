package org.asyndgan.segmentation.algorithm;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.asyndgan.imaging.intensity.IntensityVerdict;
import org.asyndgan.protocol.SiteScore;

/**
 * The verdict on a synthetic data set, from the sites' scores of a U-Net that was trained on it alone, and from their
 * comparisons of its intensities with real ones. The maps are keyed by site.
 *
 * <p>Each site has one vote, and a verdict needs a majority of at least two, so that no site of several decides it.
 * A low score or a mismatch of the intensities is a vote for poor. An optimistic score can show that the data set is poor,
 * but it can only second a score on test patients that finds it useful.
 *
 * @param sites the number of sites that were asked for a score, including those without one
 */
public record DatasetValidation(Map<String, SiteScore> scores, Map<String, IntensityVerdict> intensities, int sites) {

    public static final DatasetValidation NONE = new DatasetValidation(Map.of(), Map.of(), 0);

    /** A data set is poor below this fraction of the Dice from the sites' own images. */
    private static final double MIN_RATIO = 0.8;

    /** Below this Dice a U-Net has learnt too little to be a reference. */
    private static final double MIN_DICE = 0.2;

    public DatasetValidation {
        scores = Map.copyOf(scores);
        intensities = Map.copyOf(intensities);
    }

    public Verdict verdict() {
        if (hasPoorScores() || isMajority(poorSites().size(), voters())) {
            return Verdict.POOR;
        }
        return isMajority(useful().size(), scores.size())
                        && !usefulOnTestPatients().isEmpty()
                ? Verdict.VALIDATED
                : Verdict.UNVALIDATED;
    }

    public boolean isPoor() {
        return verdict() == Verdict.POOR;
    }

    /** Whether the scores alone show that the data set is poor, so that its U-Net is a bad start for fine-tuning. */
    public boolean hasPoorScores() {
        return areMostLow(allScores()) || areMostLow(onTestPatients());
    }

    /** Whether the data set has passed for every class, and at every site that has scored it. */
    public boolean isValidated() {
        return verdict() == Verdict.VALIDATED
                && poorSites().isEmpty()
                && unscoredClasses().isEmpty();
    }

    private boolean areMostLow(List<SiteScore> voters) {
        return isMajority(voters.stream().filter(DatasetValidation::isLow).count(), voters.size());
    }

    private boolean isMajority(long votes, int voters) {
        return votes >= minVotes() && 2 * votes > voters;
    }

    private int minVotes() {
        return Math.max(sites, intensities.size()) > 1 ? 2 : 1;
    }

    /** The number of sites with a score or a comparison. */
    private int voters() {
        Set<String> voters = new TreeSet<>(scores.keySet());
        voters.addAll(sitesWhere(intensities, verdict -> verdict != IntensityVerdict.UNCHECKED));
        return voters.size();
    }

    private Set<String> poorSites() {
        Set<String> poor = new TreeSet<>(lowSites());
        poor.addAll(mismatchedSites());
        return poor;
    }

    private List<String> lowSites() {
        return sitesWhere(scores, DatasetValidation::isLow);
    }

    private List<String> mismatchedSites() {
        return sitesWhere(intensities, IntensityVerdict.MISMATCH::equals);
    }

    private static <T> List<String> sitesWhere(Map<String, T> bySite, Predicate<T> test) {
        return bySite.keySet().stream()
                .filter(site -> test.test(bySite.get(site)))
                .sorted()
                .toList();
    }

    private List<SiteScore> allScores() {
        return List.copyOf(new TreeMap<>(scores).values());
    }

    private List<SiteScore> onTestPatients() {
        return allScores().stream().filter(score -> !score.optimistic()).toList();
    }

    private List<SiteScore> useful() {
        return sitesWhere(scores, score -> score.dice() >= MIN_DICE).stream()
                .filter(Predicate.not(poorSites()::contains))
                .map(scores::get)
                .toList();
    }

    private List<SiteScore> usefulOnTestPatients() {
        return useful().stream().filter(score -> !score.optimistic()).toList();
    }

    /** Whether a score is a vote for poor. */
    public static boolean isLow(SiteScore score) {
        return score.ownDice() >= MIN_DICE && score.dice() < MIN_RATIO * score.ownDice();
    }

    /** States the verdict and its evidence, and names the sites for which the data set is poor. It has no real intensity. */
    public String text() {
        return text(names -> (names.size() == 1 ? "site " : "sites ") + String.join(", ", names));
    }

    /** Like {@link #text()}, but only counts those sites, for readers outside the federation. */
    public String anonymousText() {
        return text(names -> names.size() + (names.size() == 1 ? " site" : " sites"));
    }

    private String text(Function<List<String>, String> naming) {
        String reasons =
                reason(naming, lowSites(), "its U-Net has less than " + MIN_RATIO + " of the Dice from own images")
                        + reason(
                                naming,
                                mismatchedSites(),
                                "the intensities of at least one class differ clearly from the real ones");
        String dissent = poorSites().isEmpty() ? "" : " It is reported as POOR for " + poorShare() + "." + reasons;
        String verdict = switch (verdict()) {
            case POOR -> "The data set is POOR: " + whyPoor() + reasons + " Do not train on it alone.";
            case VALIDATED ->
                "The sites have validated the data set: " + evidence(usefulOnTestPatients()) + dissent
                        + unscoredClasses();
            case UNVALIDATED -> "The data set is UNVALIDATED: " + whyUnvalidated() + dissent;
        };
        return verdict
                + reason(
                        naming,
                        sitesWhere(intensities, IntensityVerdict.MATCH::equals),
                        "no class's median intensity differs clearly from the real one; extremes and unlabelled regions are not compared");
    }

    private String whyPoor() {
        if (hasPoorScores()) {
            return evidence(areMostLow(onTestPatients()) ? onTestPatients() : allScores());
        }
        return "that is the verdict at " + poorShare() + (scores.isEmpty() ? "." : "; " + evidence(allScores()));
    }

    private static String evidence(List<SiteScore> scores) {
        var median = new SiteScore(
                median(scores, SiteScore::dice),
                median(scores, SiteScore::ownDice),
                scores.stream().anyMatch(SiteScore::optimistic),
                List.of());
        return "on the real patients of " + scores.size() + (scores.size() == 1 ? " site" : " sites")
                + ", a U-Net from it has a median " + median + ".";
    }

    private static double median(List<SiteScore> scores, ToDoubleFunction<SiteScore> value) {
        double[] sorted = scores.stream().mapToDouble(value).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private String whyUnvalidated() {
        if (sites == 0) {
            return "no site was asked to score a U-Net from it, because the run has --segmentation-rounds 0 or these are further cases. A site can get that score with asyndgan evaluate.";
        }
        if (scores.isEmpty()) {
            return "no site has reported a score for it on real patients. A score needs five patients with a finding.";
        }
        if (onTestPatients().isEmpty()) {
            return evidence(allScores())
                    + " No site has five test patients with a finding, so some of the scored patients have taught the generator."
                    + " For a verdict, hold out five at one site, or run asyndgan evaluate on further patients.";
        }
        return evidence(allScores())
                + (useful().isEmpty() && poorSites().isEmpty()
                        ? " Both U-Nets have learnt too little for a verdict."
                        : " Too few sites agree on a verdict.");
    }

    private String poorShare() {
        return voters() == 1
                ? "the only site that judged it"
                : poorSites().size() + " of the " + voters() + " sites that judged it";
    }

    private static String reason(Function<List<String>, String> naming, List<String> names, String what) {
        return names.isEmpty() ? "" : " At " + naming.apply(names) + ", " + what + ".";
    }

    private String unscoredClasses() {
        List<String> omitted = allScores().stream()
                .flatMap(score -> score.omitted().stream())
                .distinct()
                .filter(name -> !isScored(name))
                .toList();
        return omitted.isEmpty()
                ? ""
                : " It is UNVALIDATED for " + String.join(", ", omitted)
                        + ", which too few sites have in five test patients.";
    }

    /** Like a verdict, a class needs a score on test patients, and a second site's score. */
    private boolean isScored(String className) {
        List<SiteScore> covering = allScores().stream()
                .filter(score -> !score.omitted().contains(className))
                .toList();
        return covering.size() >= minVotes() && !covering.stream().allMatch(SiteScore::optimistic);
    }

    /** What most sites say about the data set as a whole. */
    public enum Verdict {
        VALIDATED,
        POOR,
        UNVALIDATED
    }
}

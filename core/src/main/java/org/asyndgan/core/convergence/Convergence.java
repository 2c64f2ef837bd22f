package org.asyndgan.core.convergence;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Whether a run's images are still getting better, judged by the latest fifth of its previews.
 *
 * <p>The learning rate decays towards the end of a run, so images that barely change are not necessarily good. The
 * contrast between mask classes is therefore tested first, and the change between previews last.
 *
 * @param sentence the finding with its numbers
 * @param advice what to change; empty if no change is needed
 * @param brief the finding in two to four words
 * @param basis what was measured
 */
public record Convergence(State state, String sentence, String advice, String brief, String basis) {

    /** Real images of nuclei, vessels and brain tumours had contrasts of 1.2 to 9. */
    private static final double MIN_CONTRAST = 1.0;

    private static final double MIN_SHARE_OF_REAL = 0.5;
    private static final double ENOUGH_SHARE_OF_REAL = 0.8;
    private static final double MIN_GROWTH = 0.1;

    /** Minimum fraction of previews with more contrast than their predecessor; chance level is 0.5. */
    private static final double MIN_RISING = 0.8;

    private static final double MAX_SETTLED_CHANGE = 0.02;
    private static final int MIN_PREVIEWS = 5;

    /** The outcome of the assessment. */
    public enum State {
        UNKNOWN("too early to say"),
        NOT_DRAWN("masks not visible yet"),
        GETTING_BETTER("getting better"),
        CHANGING("still changing"),
        SETTLED("settled");

        private final String brief;

        State(String brief) {
            this.brief = brief;
        }
    }

    /**
     * Assesses the convergence of a run.
     *
     * @param scores the preview scores, in ascending order of step
     * @param real contrast of real images by site; empty if it is not known
     * @param isFinished whether training has finished; advice is given only then
     * @param steps total steps of the run
     */
    public static Convergence of(List<PreviewScore> scores, Map<String, Double> real, boolean isFinished, long steps) {
        Finding finding = find(scores, real);
        boolean needsSteps = isFinished && finding.state() != State.UNKNOWN && finding.state() != State.SETTLED;
        String advice = needsSteps ? "Start a new run with --steps=" + 3 * steps + " or more." : "";
        String basis =
                "contrast and change of the previews" + (real.isEmpty() ? "" : ", and contrast of the real images");
        return new Convergence(finding.state(), finding.sentence(), advice, finding.state().brief, basis);
    }

    /** True if more training would clearly improve the images. */
    public boolean isUnfinished() {
        return state == State.NOT_DRAWN || state == State.GETTING_BETTER;
    }

    private static Finding find(List<PreviewScore> scores, Map<String, Double> real) {
        int count = scores.size();
        if (count < MIN_PREVIEWS) {
            return new Finding(
                    State.UNKNOWN, "There are too few previews to say whether the images are still getting better.");
        }
        List<PreviewScore> window = scores.subList(count - Math.max(MIN_PREVIEWS, count / 5), count);
        return masksNotVisible(scores.get(count - 1).contrast(), real)
                .or(() -> gettingBetter(window, real))
                .orElseGet(() -> byChange(window));
    }

    private static Optional<Finding> masksNotVisible(Map<String, Double> contrast, Map<String, Double> real) {
        return contrast.keySet().stream()
                .filter(site -> contrast.get(site) < needed(site, real))
                .min(Comparator.comparingDouble(site -> contrast.get(site) / needed(site, real)))
                .map(site -> String.format(
                        Locale.ROOT,
                        "The images of site %s do not show their masks yet: the contrast is %.2f and should be above %.2f.",
                        site,
                        contrast.get(site),
                        needed(site, real)))
                .map(sentence -> new Finding(State.NOT_DRAWN, sentence));
    }

    private static double needed(String site, Map<String, Double> real) {
        return Math.max(MIN_CONTRAST, MIN_SHARE_OF_REAL * real.getOrDefault(site, 0.0));
    }

    private static Optional<Finding> gettingBetter(List<PreviewScore> window, Map<String, Double> real) {
        PreviewScore latest = window.get(window.size() - 1);
        double growth = growth(window.get(0), latest);
        long rises = IntStream.range(1, window.size())
                .filter(i -> growth(window.get(i - 1), window.get(i)) > 0)
                .count();
        boolean isLikeReal = !real.isEmpty()
                && latest.contrast().entrySet().stream()
                        .allMatch(site ->
                                site.getValue() >= ENOUGH_SHARE_OF_REAL * real.getOrDefault(site.getKey(), 0.0));
        if (growth <= MIN_GROWTH || rises < MIN_RISING * (window.size() - 1) || isLikeReal) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                State.GETTING_BETTER,
                "The images are still getting better: their contrast has grown by " + percent(growth) + " since step "
                        + window.get(0).step() + "."));
    }

    /** Relative growth of the mean contrast of the sites that are in both scores. */
    private static double growth(PreviewScore from, PreviewScore to) {
        List<String> sites = to.contrast().keySet().stream()
                .filter(from.contrast()::containsKey)
                .toList();
        double before = sites.stream().mapToDouble(from.contrast()::get).sum();
        return before == 0 ? 0 : sites.stream().mapToDouble(to.contrast()::get).sum() / before - 1;
    }

    private static Finding byChange(List<PreviewScore> window) {
        double change = window.stream()
                .flatMapToDouble(score -> score.change().stream())
                .average()
                .orElse(0);
        return change < MAX_SETTLED_CHANGE
                ? new Finding(State.SETTLED, "The images have settled.")
                : new Finding(State.CHANGING, "The images still change by " + percent(change) + " between previews.");
    }

    private static String percent(double share) {
        return String.format(Locale.ROOT, share < 0.1 ? "%.1f %%" : "%.0f %%", share * 100);
    }

    private record Finding(State state, String sentence) {}
}

package org.asyndgan.runs.plan;

import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import org.asyndgan.imaging.inspect.DataProfile;
import org.asyndgan.imaging.inspect.SiteProfile;

/** Tells a user what sites of their size gave in our trial, which is "More patients" in docs/experiments.md. */
public final class Expectation {

    static final List<Trial> TRIALS =
            List.of(new Trial(12, 0.53), new Trial(24, 0.72), new Trial(48, 0.67), new Trial(89, 0.75));

    /** The largest site of the trial whose denoiser failed its style check. */
    private static final int LARGEST_FAILURE = 12;

    private Expectation() {}

    /** Returns one sentence about the smallest and the largest site. At least one site must have training cases. */
    public static String describe(DataProfile data) {
        IntSummaryStatistics patients = data.sites().values().stream()
                .filter(site -> site.trainingCases() > 0)
                .mapToInt(SiteProfile::patients)
                .summaryStatistics();
        return describe(patients.getMin(), patients.getMax());
    }

    static String describe(int fewest, int most) {
        Trial small = nearest(fewest);
        Trial large = nearest(most);
        return "What to expect from " + range(fewest, most)
                + " training patients per site: on our hardest data, bladder tumours, "
                + range(small.patients(), large.patients()) + " patients gave synthetic images with "
                + range(small.ratio(), large.ratio())
                + " of the real images' Dice score (hearts and brains gave over 0.9)"
                + (small.patients() <= LARGEST_FAILURE
                        ? ", but a site with " + LARGEST_FAILURE + " got no cases in its style."
                        : ".");
    }

    private static Trial nearest(int patients) {
        return TRIALS.stream()
                .min(Comparator.comparingInt(trial -> Math.abs(trial.patients() - patients)))
                .orElseThrow();
    }

    private static String range(Number from, Number to) {
        return from.equals(to) ? from.toString() : from + " to " + to;
    }

    /** The Dice score from a site's synthetic images, as a {@code ratio} to that from its real ones. */
    record Trial(int patients, double ratio) {}
}

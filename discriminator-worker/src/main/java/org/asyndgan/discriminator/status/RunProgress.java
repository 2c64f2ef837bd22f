package org.asyndgan.discriminator.status;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import org.asyndgan.discriminator.algorithm.round.Activity;

/**
 * A worker's latest report on its work in a run.
 *
 * @param stage the {@linkplain SiteStage#label label} of the stage that the activity is part of
 * @param secondsLeft of the activity; -1 if unknown
 * @param atMillis when the worker has last reported, in epoch milliseconds
 */
public record RunProgress(String stage, Activity activity, long secondsLeft, long atMillis) {

    /** After this time without a report, an estimate no longer holds. */
    static final Duration MAX_AGE = Duration.ofMinutes(1);

    /** Describes the work. Omit the steps where the centre may read the text, because their number follows that of the patients. */
    public String text(Instant now, boolean hasSteps) {
        return now.isAfter(Instant.ofEpochMilli(atMillis).plus(MAX_AGE))
                ? lastText(hasSteps)
                : "The site is " + doing(hasSteps) + timeLeft() + ".";
    }

    /** The same, for work that may have stopped since. */
    public String lastText(boolean hasSteps) {
        return "At its last report, " + Instant.ofEpochMilli(atMillis).truncatedTo(ChronoUnit.SECONDS)
                + ", the site was " + doing(hasSteps) + ".";
    }

    private String doing(boolean hasSteps) {
        return activity.description()
                + (hasSteps && activity.steps() > 0
                        ? String.format(Locale.ROOT, ": step %,d of %,d", activity.step(), activity.steps())
                        : "");
    }

    private String timeLeft() {
        long minutes = Math.round(secondsLeft / 60.0);
        if (minutes < 2) {
            return secondsLeft < 0
                    ? ""
                    : ", with about " + Math.max(10, 10 * Math.round(secondsLeft / 10.0)) + " seconds left for that";
        }
        return ", with about " + (minutes < 120 ? minutes + " minutes" : Math.round(minutes / 60.0) + " hours")
                + " left for that";
    }
}

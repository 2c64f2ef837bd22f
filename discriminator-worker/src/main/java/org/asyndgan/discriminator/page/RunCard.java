package org.asyndgan.discriminator.page;

import java.time.Instant;
import java.util.List;
import org.asyndgan.discriminator.approval.RunReview;
import org.asyndgan.discriminator.status.RunOverview;
import org.asyndgan.discriminator.status.RunProgress;
import org.asyndgan.discriminator.status.SentTotals;

/**
 * A {@link RunOverview} and its review, as the page gets them. Texts that do not apply are empty.
 *
 * @param share how much of the current activity is done, 0 to 1; negative if it has no steps
 */
record RunCard(
        RunReview review,
        String label,
        String state,
        boolean needsPerson,
        boolean isWorking,
        boolean hasJoined,
        String progress,
        double share,
        SentTotals sent,
        String declineEffect,
        String denoiser,
        String denoiserWarning,
        List<String> result) {

    static RunCard of(RunOverview run, RunReview review, Instant now) {
        return new RunCard(
                review,
                run.label(),
                run.state(),
                run.needsPerson(),
                run.stage().isWorking(),
                run.hasJoined(),
                run.progress()
                        .map(report -> report.text(now, /* hasSteps= */ true))
                        .orElse(""),
                run.progress()
                        .map(RunProgress::activity)
                        .filter(activity -> activity.steps() > 0)
                        .map(activity -> (double) activity.step() / activity.steps())
                        .orElse(-1.0),
                run.sent(),
                run.declineEffect().text(),
                run.denoiser().orElse(""),
                run.denoiserWarning().orElse(""),
                run.result());
    }
}

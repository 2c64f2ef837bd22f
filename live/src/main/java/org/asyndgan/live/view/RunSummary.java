package org.asyndgan.live.view;

import java.util.List;
import java.util.Map;
import org.asyndgan.core.convergence.Convergence;

/**
 * What the page shows besides series and images. It is sent as JSON: unknown numbers are null, and times are milliseconds
 * since 1970.
 *
 * @param state waiting for sites, training, no step, finished, released or scored
 * @param idleMillis since the newest record of generator or trainer
 * @param scores one map for each segmentation network, the newest last; keys such as {@code dice} and {@code dice.mercy}
 * @param alerts sentences, the most urgent first
 * @param activities the newest first
 */
public record RunSummary(
        String run,
        String state,
        long step,
        long steps,
        int incarnation,
        Double stepsPerSecond,
        Long idleMillis,
        List<Map<String, Double>> scores,
        List<SiteRow> sites,
        List<Long> previewSteps,
        List<ProbeMask> probes,
        List<String> alerts,
        Convergence convergence,
        List<Activity> activities,
        Map<String, String> provenance,
        List<String> seriesNames,
        List<String> segmentationNames) {

    /**
     * One line of the table of sites.
     *
     * @param state not joined, active, no answer, finished, suspended, or a state that the site has stated, such as declined
     * @param reason that the site gives for its state; may be empty
     * @param idleMillis since it joined or last answered
     * @param lag of the newest folded gradient, in steps
     * @param tripP50 median time from drawing a batch to folding its gradient, in milliseconds
     * @param dropped batches closed without a gradient, by reason
     * @param weight of the newest folded gradient
     * @param privacy the budget that it states; null without differential privacy
     */
    public record SiteRow(
            String site,
            String state,
            String reason,
            Integer images,
            Long idleMillis,
            Long lag,
            Long tripP50,
            Long tripP95,
            long folded,
            Map<String, Long> dropped,
            Double weight,
            String privacy) {}

    /** A fixed mask of a site that previews are drawn from; sizes in pixels. */
    public record ProbeMask(int probe, String site, int height, int width) {}

    /** One line of the activity feed. */
    public record Activity(long at, String source, String text) {}
}

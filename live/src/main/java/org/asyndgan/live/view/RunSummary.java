package org.asyndgan.live.view;

import java.util.List;
import java.util.Map;
import org.asyndgan.core.convergence.Convergence;

/**
 * What the page shows besides series and images. It is sent as JSON: unknown numbers are null, and times are milliseconds
 * since 1970.
 *
 * @param state waiting for sites, training, no step, finished, released or scored
 * @param idleMillis since the latest record of generator or trainer
 * @param scores one map for each segmentation network, the latest last; keys such as {@code dice} and {@code dice.mercy}
 * @param alerts sentences, the most urgent first
 * @param activities the latest first
 */
public record RunSummary(
        String run,
        String state,
        long step,
        long steps,
        int epoch,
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
     * @param staleness of the latest folded gradient, in steps
     * @param tripP50 median time from drawing a batch to folding its gradient, in milliseconds
     * @param dropped batches closed without a gradient, by reason
     * @param weight of the latest folded gradient
     * @param privacy the budget that it states; null without differential privacy
     */
    public record SiteRow(
            String site,
            String state,
            String reason,
            Integer images,
            Long idleMillis,
            Long staleness,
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

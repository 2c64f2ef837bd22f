package org.asyndgan.live.view;

import java.util.List;
import java.util.Map;
import org.asyndgan.runtime.page.ClassColours;

/**
 * The data shown on the page, except for series and images. In its JSON form, unknown numbers are null, and timestamps
 * are Unix time in milliseconds.
 *
 * @param state waiting for sites, training at the sites, training, no step, finished or published
 * @param stage what the generator is training; empty before the sites have joined and after the last step
 * @param idleMillis time since the latest record from the generator or a trainer
 * @param classes the legend of the masks
 * @param alerts alert messages, most urgent first
 * @param activities activity feed, most recent first
 * @param rounds the progress and the results of the U-Net's rounds at the sites, as sentences
 */
public record RunSummary(
        String run,
        String state,
        String stage,
        long step,
        long steps,
        int epoch,
        Double stepsPerSecond,
        Long idleMillis,
        List<SiteRow> sites,
        List<Long> previewSteps,
        List<ProbeMask> probes,
        List<ClassColours.Entry> classes,
        List<String> alerts,
        List<Activity> activities,
        Map<String, String> provenance,
        List<String> seriesNames,
        List<String> segmentationNames,
        List<String> rounds) {

    /**
     * One row of the sites table.
     *
     * @param state not joined, active, waiting for the refiner, no answer, finished, absent, suspended, revoked, or a state that the site reported
     * @param reason the site's explanation of its state; may be empty
     * @param idleMillis time since the site joined or last answered
     * @param staleness of the latest folded gradient, in steps
     * @param tripP50 median time from generating a batch to folding its gradient, in milliseconds
     * @param dropped batches closed without a gradient, by reason
     * @param weight of the latest folded gradient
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
            Double weight) {}

    /** A fixed mask from which previews are generated. Sizes are in pixels. */
    public record ProbeMask(int probe, String site, int height, int width, int tiles) {}

    /** One line of the activity feed. */
    public record Activity(long at, String source, String text) {}
}

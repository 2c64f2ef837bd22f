package org.asyndgan.discriminator.page;

import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.core.protocol.PrivacyStatement;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SyntheticBatch;
import org.asyndgan.core.site.SharedMasks;
import org.asyndgan.worker.page.Series;

/**
 * What a site's page shows of the present run, in bounded memory.
 *
 * <p>Thread-safe. Readers only copy a few numbers under the lock; they draw pictures and write to the network outside it.
 */
@Singleton
@Requires(env = "site")
public final class SiteView {

    private static final int BUCKETS = 1024;
    private static final int MAX_SERIES = 16;

    private final Map<String, String> refusals = new TreeMap<>();
    private Shown shown = new Shown();

    /** Notes why the site cannot join a run, or has raised an alarm in it. The message may name patients' files, which only the page may show. */
    public synchronized void refusedRun(String run, String message) {
        refusals.put(run, message);
    }

    synchronized Map<String, String> refusals() {
        return new TreeMap<>(refusals);
    }

    /** Forgets the run, and lets go of its images. */
    public synchronized void clear() {
        shown = new Shown();
    }

    /** The worker connects to a run. Curves and pictures stay if it is the same run as before. */
    public synchronized void opened(
            RunSettings run, SharedMasks masks, long parameters, boolean sendsRealScores, String ownSettings) {
        if (shown.facts != null && !shown.facts.run().equals(run.name())) {
            clear();
        }
        refusals.remove(run.name());
        shown.state = "connecting";
        shown.real = Optional.of(new RealImages(masks));
        shown.facts = new Facts(
                run.name(),
                masks.site().slug(),
                masks.images(),
                masks.count(),
                run.image().size(),
                run.image().size(),
                parameters,
                sendsRealScores,
                ownSettings,
                run.values());
    }

    /** @param state taking part, finished or waiting for a run */
    public synchronized void state(String state) {
        shown.state = state;
    }

    /**
     * @param number the discriminator's steps after the batch
     * @param values one for each curve
     */
    public synchronized void answered(SyntheticBatch batch, long number, Map<String, Double> values, Instant at) {
        shown.batches++;
        shown.images += batch.size();
        shown.gallery.offer(batch, number, at);
        values.forEach(
                (name, value) -> shown.series.put(name, batch.generatedBy().step(), at.toEpochMilli(), value));
    }

    public synchronized void refused() {
        shown.refused++;
    }

    public synchronized void snapshotted(Instant at) {
        shown.snapshotAt = at.toEpochMilli();
        shown.problem = "";
    }

    public synchronized void stated(PrivacyStatement statement) {
        shown.budget = statement;
    }

    /** Shows a problem until the next snapshot is saved. */
    public synchronized void problem(String what) {
        shown.problem = what;
    }

    synchronized Summary summary(Instant now) {
        return new Summary(
                shown.facts,
                now.toEpochMilli(),
                shown.state,
                shown.problem,
                shown.batches,
                shown.images,
                shown.refused,
                shown.gallery.pinLatest().orElse(null),
                shown.snapshotAt,
                shown.budget,
                shown.gallery.entries(),
                shown.series.names());
    }

    synchronized Series.Table series() {
        return shown.series.table(List.of());
    }

    synchronized Optional<ScoredImage> image(long number, int row) {
        return shown.gallery.image(number, row);
    }

    synchronized Optional<RealImages> real() {
        return shown.real;
    }

    private static final class Shown {
        final Series series = new Series(BUCKETS, MAX_SERIES);
        final Gallery gallery = new Gallery();
        Optional<RealImages> real = Optional.empty();
        Facts facts;
        PrivacyStatement budget;
        Long snapshotAt;
        String state = "waiting for a run";
        String problem = "";
        long batches;
        long images;
        long refused;
    }

    /** @param settings the site's own, as {@code key=value} with spaces between, without secrets */
    record Facts(
            String run,
            String site,
            int trainingImages,
            int masks,
            int height,
            int width,
            long parameters,
            boolean sendsRealScores,
            String settings,
            Map<String, Object> runSettings) {}

    /** All but curves and pictures, as the page's JSON. Unknown values are null; times are milliseconds since 1970. */
    record Summary(
            Facts facts,
            long now,
            String state,
            String problem,
            long batches,
            long images,
            long refused,
            Judged judged,
            Long snapshotAt,
            PrivacyStatement budget,
            List<Judged> gallery,
            List<String> seriesNames) {}

    /**
     * Rows of a batch that the page can ask for.
     *
     * @param number the discriminator's steps after the batch
     * @param step of the generator that drew it
     */
    record Judged(long number, long step, long at, List<Integer> rows) {}
}

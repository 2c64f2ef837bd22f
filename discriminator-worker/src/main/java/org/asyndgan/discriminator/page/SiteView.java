package org.asyndgan.discriminator.page;

import io.micronaut.context.annotation.Requires;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.algorithm.denoiser.ReconstructionAttack.Reconstruction;
import org.asyndgan.discriminator.algorithm.denoiser.TrainedDenoiser;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.runtime.page.ClassColours;
import org.asyndgan.runtime.page.Drawing;

/**
 * The pictures and charts of the current run for a site's page, in bounded memory. Its state and totals are in the records instead.
 *
 * <p>Thread-safe. Readers hold the lock only to copy a few numbers; rendering and network I/O happen outside it.
 */
@Singleton
@Requires(env = "site")
public final class SiteView {

    private static final int BUCKETS = 1024;

    private final Map<String, String> refusals = new TreeMap<>();
    private Shown shown = new Shown();

    /** Records why the site declined a run or raised an alarm. The message may contain patient file names. */
    public synchronized void refusedRun(String run, String message) {
        refusals.put(run, message);
    }

    /** Forgets why the site could not read its files for a run. */
    public synchronized void clearRefusal(String run) {
        refusals.remove(run);
    }

    synchronized Map<String, String> refusals() {
        return new TreeMap<>(refusals);
    }

    /** Releases the real images, and hides the gallery until a run is opened. The charts are kept. */
    public synchronized void releaseImages() {
        shown.real = Optional.empty();
        shown.closest = List.of();
    }

    /** Called when the worker connects to a run. Charts and images are kept if it is the same run as before. */
    public synchronized void opened(
            RunSettings run, SharedMasks masks, long parameters, boolean sendsRealScores, String ownSettings) {
        if (shown.facts != null && !shown.facts.run().equals(run.name())) {
            shown = new Shown();
        }
        refusals.remove(run.name());
        shown.real = Optional.of(new RealImages(masks, run));
        shown.facts = new Facts(
                run.name(),
                masks.site().slug(),
                masks.images(),
                masks.count(),
                run.image().size(),
                run.image().size(),
                Drawing.tiles(run.channels(), run.isRgb()),
                ClassColours.of(run).legend(),
                parameters,
                sendsRealScores,
                ownSettings,
                run.values());
    }

    /** Records an answer, with the discriminator's step count after the batch and one value per chart series. */
    public synchronized void answered(SyntheticBatch batch, long number, Map<String, Double> values, Instant at) {
        shown.gallery.offer(batch, number, at);
        values.forEach(
                (name, value) -> shown.series.put(name, batch.generatedBy().step(), at.toEpochMilli(), value));
    }

    /** Keeps the denoiser's closest reconstructions, which the page can request by rank. */
    public synchronized void denoiser(DenoiserTraining training) {
        shown.closest = training.result().map(TrainedDenoiser::closest).orElse(List.of());
    }

    public synchronized void refused() {
        shown.refused++;
    }

    public synchronized void snapshotted(Instant at) {
        shown.snapshotAt = at.toEpochMilli();
        shown.problem = "";
    }

    /** Shows a problem until the next snapshot is saved. */
    public synchronized void problem(String what) {
        shown.problem = what;
    }

    synchronized Summary summary(Instant now) {
        return new Summary(
                shown.facts,
                now.toEpochMilli(),
                shown.problem,
                shown.refused,
                shown.real.isPresent() ? shown.gallery.pinLatest().orElse(null) : null,
                shown.snapshotAt,
                shown.closest.stream().map(Reconstruction::correlation).toList(),
                shown.real.isPresent() ? shown.gallery.entries() : List.of(),
                shown.series.names());
    }

    synchronized Series.Table series() {
        return shown.series.table();
    }

    synchronized Optional<ScoredImage> image(long number, int row) {
        return shown.gallery.image(number, row);
    }

    synchronized Optional<Reconstruction> reconstruction(int rank) {
        return rank >= 0 && rank < shown.closest.size() ? Optional.of(shown.closest.get(rank)) : Optional.empty();
    }

    synchronized Optional<RealImages> real() {
        return shown.real;
    }

    private static final class Shown {
        final Series series = new Series(BUCKETS);
        final Gallery gallery = new Gallery();
        Optional<RealImages> real = Optional.empty();
        List<Reconstruction> closest = List.of();
        Facts facts;
        Long snapshotAt;
        String problem = "";
        long refused;
    }

    /** Facts about the run. {@code settings} lists the site's settings as {@code key=value}, without secrets. */
    record Facts(
            String run,
            String site,
            int trainingImages,
            int masks,
            int height,
            int width,
            int tiles,
            List<ClassColours.Entry> classes,
            long parameters,
            boolean sendsRealScores,
            String settings,
            Map<String, Object> runSettings) {}

    /** The page's data, except for charts and images. Unknown values are null; times are epoch milliseconds. */
    record Summary(
            Facts facts,
            long now,
            String problem,
            long refused,
            Judged judged,
            Long snapshotAt,
            List<Double> correlations,
            List<Judged> gallery,
            List<String> seriesNames) {}

    /**
     * The rows of a batch that the page can request.
     *
     * @param number the discriminator's step count after the batch
     * @param step the generator step that produced the batch
     */
    record Judged(long number, long step, long at, List<Integer> rows) {}
}

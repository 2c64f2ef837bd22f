package org.asyndgan.discriminator.worker;

import java.time.Duration;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.inspect.CaseFacts;
import org.asyndgan.imaging.inspect.SiteSurvey;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.CaseMemory;
import org.asyndgan.imaging.prepared.CaseSurvey;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.runtime.setting.SettingsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs how many of a site's cases are loaded, and ends the loading as soon as the run turns out to be too large. */
final class LoadProgress {

    private static final Logger LOG = LoggerFactory.getLogger(LoadProgress.class);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);
    private static final int MAX_ZOOM = 8;

    /** Heap for a mask's id and place in the cache. */
    private static final long MASK_BYTES = 1024;

    /** Heap for the place of a mask's sample at the draft's size, which is on disk. */
    private static final long DRAFT_ENTRY_BYTES = 256;

    /** Heap for one channel of a mask in the copy check's index without its sketch. */
    private static final long VIEW_BYTES = 320;

    /** Heap for the sketch of an area of the size of a patch. */
    private static final long SKETCH_BYTES = 64;

    private final RunSettings run;
    private final int total;
    private final boolean hasDenoiser;
    private final MemoryEstimate fixedMemory;
    private SiteImages.CaseSize smallest = new SiteImages.CaseSize("", Integer.MAX_VALUE);
    private long loggedAt = System.nanoTime();
    private long masks;
    private int loaded;
    private int prepared;

    /** Fails with ADG-610 if the largest picture cannot be read beside the {@code heldBytes} of another run. */
    LoadProgress(RunSettings run, SiteFolder folder, long heldBytes, boolean allowsDenoiser) {
        this.run = run;
        this.total = folder.cases().size();
        this.hasDenoiser = allowsDenoiser && run.denoiserSteps() > 0;
        this.fixedMemory = new RunNetworks(run)
                .discriminator()
                .memory(
                        run.batchSize(),
                        run.geometry().patchSize(),
                        run.geometry().patchSize())
                .plus(hasDenoiser ? DenoiserPlan.memory(run) : new MemoryEstimate(0, 0))
                .plusImages(CaseMemory.of(folder, run.dataset()).reading() + heldBytes);
        fixedMemory.require();
        LOG.info("Checking the site's files. The networks need {} run={} cases={}", fixedMemory, run.name(), total);
    }

    /** Follows a preparation, and adds the facts of each case to the survey of the site. */
    CaseSurvey<CaseFacts> feeding(SiteSurvey survey) {
        return new CaseSurvey<>(
                CaseFacts.class,
                decoded -> {
                    preparing(decoded.scan());
                    return CaseFacts.of(decoded);
                },
                (file, facts) -> {
                    survey.add(file, facts);
                    loaded(file, facts.grid());
                });
    }

    /** Refuses a scale that only magnifies the pixels, or at which one slice does not fit into the heap. */
    private synchronized void preparing(Scan scan) {
        Resize scaled = scan.scaled(run.dataset());
        int size = run.image().size();
        long pixels = (long) Math.max(size, scaled.height()) * Math.max(size, scaled.width());
        if (Math.min(scaled.height(), scaled.width()) > size
                && pixels > (long) MAX_ZOOM * MAX_ZOOM * scan.height() * scan.width()) {
            throw SettingsException.refused("The run would enlarge the site's images more than " + MAX_ZOOM
                    + " times; use a run with a larger --image-spacing or a smaller image.loadSize in its run file");
        }
        // Resampling holds up to three copies of a slice.
        fixedMemory
                .plusImages(heapBytes() + 3 * pixels * Float.BYTES * run.channels())
                .require();
        prepared++;
    }

    private synchronized void loaded(CaseFiles file, CaseFacts.Grid grid) {
        if (file.split() == Split.TRAIN) {
            Resize scaled = grid.scaled(run.dataset());
            smallest = smallest.min(new SiteImages.CaseSize(file.name(), Math.max(scaled.height(), scaled.width())));
            masks += (long) grid.slices() * run.image().views();
        }
        if (masks > SharedMask.maxPerSite(run)) {
            throw SettingsException.refused("The site would share at least " + masks
                    + " masks, but the generator accepts at most " + SharedMask.maxPerSite(run)
                    + " of this size; use fewer images, or a run with fewer image.views in its run file");
        }
        loaded++;
        if (loaded == total || System.nanoTime() - loggedAt > LOG_INTERVAL.toNanos()) {
            fixedMemory.plusImages(heapBytes()).require();
            loggedAt = System.nanoTime();
            LOG.info("Prepared cases={} of={} fromCache={}", loaded, total, loaded - prepared);
        }
    }

    long heapBytes() {
        long sketch = SKETCH_BYTES
                * run.image().size()
                * run.image().size()
                / run.geometry().patchSize()
                / run.geometry().patchSize();
        long drafts = masks * (VIEW_BYTES + SKETCH_BYTES) * run.channels() + masks * DRAFT_ENTRY_BYTES;
        return masks * (MASK_BYTES + (VIEW_BYTES + sketch) * run.channels()) + (hasDenoiser ? drafts : 0);
    }

    SiteImages.CaseSize smallest() {
        return smallest;
    }
}

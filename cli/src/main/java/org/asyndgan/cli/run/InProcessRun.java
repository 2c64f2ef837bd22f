package org.asyndgan.cli.run;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.asyndgan.discriminator.algorithm.AnswerJournal;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.SiteLoop;
import org.asyndgan.discriminator.algorithm.SiteObserver;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.generator.algorithm.GeneratorLoop;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.protocol.memory.MemoryLog;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;

/** Runs a generator and its sites in turn on one thread. No clock is involved, so the run is deterministic. */
public final class InProcessRun {

    private final MemoryLog log = new MemoryLog(Runnable::run);
    private final CentralGenerator generator;
    private final GeneratorLoop loop;
    private final Map<SiteId, SiteLoop> sites = new LinkedHashMap<>();

    /** Sets up the run, and trains the denoiser of each site that has not loaded one. */
    public InProcessRun(CentralGenerator generator, List<LocalSite> localSites, GeneratorObserver observer) {

        localSites.parallelStream()
                .filter(local -> !local.denoiser().isLoaded())
                .forEach(LocalSite::trainDenoiser);
        for (LocalSite local : localSites) {
            SiteDiscriminator discriminator = local.discriminator();
            SiteId site = discriminator.masks().site();
            var link = log.siteEnd(site, () -> Integer.MAX_VALUE);
            sites.put(
                    site,
                    new SiteLoop(
                            discriminator,
                            local.denoiser(),
                            Optional.empty(),
                            "in-process",
                            /* sendsRealScores= */ true,
                            link,
                            SnapshotSchedule.none(),
                            AnswerJournal.inMemory(generator.run()),
                            () -> 0,
                            SiteObserver.NONE));
        }
        var link = log.generatorEnd(() -> Integer.MAX_VALUE);
        this.generator = generator;
        this.loop = new GeneratorLoop(
                generator, sites.keySet(), Set.of(), link, SnapshotSchedule.none(), () -> 0, observer);
        sites.values().forEach(SiteLoop::recover);
        loop.recover();
    }

    /**
     * Trains up to a step or the run's end. The generator polls after each site, so an async step folds one site.
     *
     * @throws IllegalStateException if the run waits for sites that have stopped answering
     */
    public void runTo(long step) {
        while (generator.version().step() < step && !loop.isFinished()) {
            int work = 0;
            for (SiteId site : sites.keySet()) {
                MemoryLog.SiteTopics topics = log.of(site);
                work += sites.get(site).pollOnce();
                topics.batches.deleteBefore(topics.answered);
                work += loop.pollOnce();
                topics.answers.deleteBefore(topics.answers.end());
            }
            if (work == 0) {
                throw new IllegalStateException("Too many sites have stopped answering: " + generator.members());
            }
        }
    }

    /** Returns the generator of the data set, after {@link #publishSamples}. */
    public GeneratorFile generatorFile() {
        return loop.generatorFile();
    }

    /** Generates the synthetic data set. */
    public List<SyntheticSample> publishSamples() {
        log.samples().deleteBefore(log.samples().end());
        if (!loop.publishSamples()) {
            throw new IllegalStateException("The run is unfinished or waits for sites: " + loop.participations());
        }
        return log.samples().all();
    }
}

package org.asyndgan.generator.worker;

import static org.asyndgan.runtime.telemetry.EventType.debug;
import static org.asyndgan.runtime.telemetry.EventType.info;
import static org.asyndgan.runtime.telemetry.EventType.warn;

import java.nio.file.Path;
import java.util.Map;
import org.asyndgan.base.Progress;
import org.asyndgan.generator.algorithm.GeneratorLoop;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.Rejection;
import org.asyndgan.protocol.RunEvent.DatasetWarning;
import org.asyndgan.protocol.RunEvent.MasksMade;
import org.asyndgan.protocol.RunEvent.Published;
import org.asyndgan.protocol.RunEvent.Stepped;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.asyndgan.runtime.telemetry.EventType;
import org.asyndgan.runtime.telemetry.Telemetry;

/** Reports the generator's life cycle. Also checks for SIGTERM during recovery and sample publishing. */
final class GeneratorTelemetry implements GeneratorObserver {

    private static final EventType REPLAYED = debug("replayed").health("replayed step {step}", "recovery to finish");
    private static final EventType STARTED = info("started")
            .gauge("asyndgan.generator.step", "step")
            .gauge("asyndgan.generator.epoch", "epoch")
            .health("step {step} of {steps}", "sites");
    private static final EventType REFUSED = warn("refused")
            .counter("asyndgan.generator.refused", "site")
            .problem("{site}", "a record from site {site} {reason}");
    private static final EventType SNAPSHOTTED = info("snapshotted")
            .gauge("asyndgan.generator.snapshot.step", "step")
            .age("asyndgan.generator.snapshot.age")
            .problem("snapshots", "");
    private static final EventType SNAPSHOT_FAILED = warn("snapshotFailed")
            .counter("asyndgan.generator.snapshot.failures")
            .problem("snapshots", "{reason}");
    private static final EventType DAMAGED = warn("damaged");
    private static final EventType NEW_EPOCH = warn("newEpoch");
    private static final EventType ERASED = warn("erased");
    private static final EventType REBUILT = info("rebuilt");
    private static final EventType HANDOVER = info("handover");
    private static final EventType SHARE = info("share");
    private static final EventType PUBLISHING =
            debug("publishing").health("published {samples} of {count} samples", "publishing to end");

    private static final EventType PUBLISHED = info("published");
    private static final EventType MAKING_MASKS =
            info("makingMasks").logEvery(30).health("made {masks} of {count} new masks", "the new masks");
    private static final EventType DATASET_WARNING = warn("datasetWarning");
    private static final EventType FINISHED =
            info("finished").health("finished at step {step}", "nothing: the run is over");
    private static final EventType STOPPED = info("stopped");

    private static final long MASK_REPORT_NANOS = 1_000_000_000;

    private final RunSettings run;
    private final Telemetry telemetry;
    private final Runnable checkStop;
    private final StepTelemetry steps;
    private final WaitTelemetry waits;
    private long masksReportedNanos = System.nanoTime();

    GeneratorTelemetry(RunSettings run, Telemetry telemetry, Runnable checkStop) {
        this.run = run;
        this.telemetry = telemetry;
        this.checkStop = checkStop;
        this.steps = new StepTelemetry(run, telemetry);
        this.waits = new WaitTelemetry(run, telemetry);
    }

    @Override
    public void replayed(FoldRecord record) {
        telemetry.event(REPLAYED).step(record.made().step()).emit();
        checkStop.run();
    }

    @Override
    public void started(CentralGenerator generator, long replayed) {
        telemetry
                .event(STARTED)
                .step(generator.version().step())
                .with("steps", run.steps())
                .with("epoch", generator.version().epoch())
                .with("replayed", replayed)
                .with("sites", WaitTelemetry.names(generator.members().keySet()))
                .with("parameters", generator.parameterCount())
                .with("batchSize", run.batchSize())
                .with(TrainingIdentity.ENGINE, Engine.fingerprint())
                .with("java", Runtime.version())
                .publishing(new Stepped(
                        generator.version().step(), generator.state().draftLength(run)))
                .emit();
        steps.reportSites(generator);
    }

    void beginPoll(GeneratorLoop loop) {
        steps.beginPoll();
        waits.beginPoll(loop);
    }

    @Override
    public void recorded(FoldRecord record, Map<SiteId, SiteReport> reports, CentralGenerator generator) {
        steps.recorded(record, reports, generator);
        Progress.report("steps of the generator", record.made().step(), run.steps());
        if (record.made().step() < run.draftSteps()) {
            record.members().stream()
                    .filter(member -> member.status() == FoldRecord.Status.JOINED && !member.hasDenoiser())
                    .forEach(
                            member -> datasetWarning(
                                    "Warning: site " + member.site()
                                            + " has no denoiser, so the data set gets no cases in its style. The site's log says why."));
        }
    }

    void reportShares(Map<SiteId, SiteShare> shares) {
        shares.forEach((site, share) -> telemetry
                .event(SHARE)
                .with("site", site)
                .with("planned", share.planned())
                .with("actual", share.actual())
                .with("clipped", share.clipped())
                .with("dataset", share.dataset())
                .emit());
    }

    @Override
    public void rejected(SiteId site, Rejection rejection) {
        telemetry
                .event(REFUSED)
                .with("site", site)
                .with("kind", rejection.kind().label())
                .with("reason", rejection.reason())
                .emit();
    }

    @Override
    public void snapshotted(long step) {
        telemetry.event(SNAPSHOTTED).step(step).emit();
    }

    @Override
    public void snapshotFailed(long step, String reason) {
        telemetry.event(SNAPSHOT_FAILED).step(step).with("reason", reason).emit();
    }

    void damagedSnapshot(String message) {
        telemetry.event(DAMAGED).with("reason", message).emit();
    }

    @Override
    public void newEpoch(GeneratorVersion version, String reason) {
        telemetry
                .event(NEW_EPOCH)
                .step(version.step())
                .with("epoch", version.epoch())
                .with("reason", reason)
                .emit();
    }

    @Override
    public void handedOver(long step, String previousEngine) {
        telemetry
                .event(HANDOVER)
                .step(step)
                .with("from", previousEngine)
                .with("to", Engine.fingerprint())
                .emit();
    }

    @Override
    public void samplesPublished(SyntheticSample latest) {
        int samples = latest.index() + 1;
        boolean isComplete = samples == latest.count();
        telemetry
                .event(isComplete ? PUBLISHED : PUBLISHING)
                .publishing(new Published(samples, latest.count()))
                .with("samples", samples)
                .with("count", latest.count())
                .emit();
        if (!isComplete) {
            checkStop.run();
        }
    }

    @Override
    public void buildingMasks(int made, int count) {
        if (System.nanoTime() - masksReportedNanos >= MASK_REPORT_NANOS) {
            masksReportedNanos = System.nanoTime();
            telemetry
                    .event(MAKING_MASKS)
                    .publishing(new MasksMade(made, count))
                    .with("masks", made)
                    .with("count", count)
                    .emit();
        }
        checkStop.run();
    }

    @Override
    public void datasetWarning(String warning) {
        telemetry
                .event(DATASET_WARNING)
                .publishing(new DatasetWarning(warning))
                .with("reason", warning)
                .emit();
    }

    void erased(SiteId site) {
        telemetry
                .event(ERASED)
                .with("site", site)
                .with("reason", "The site's topics were deleted, so the run continues without it.")
                .emit();
    }

    void rebuilt(Path generatorFile) {
        telemetry.event(REBUILT).local("file", generatorFile).emit();
    }

    void finished() {
        telemetry.event(FINISHED).step(run.steps()).with("steps", run.steps()).emit();
    }

    void stopped() {
        telemetry.event(STOPPED).with("steps", run.steps()).emit();
    }
}

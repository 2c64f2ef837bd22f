package org.asyndgan.generator.worker;

import static org.asyndgan.runtime.telemetry.EventType.debug;
import static org.asyndgan.runtime.telemetry.EventType.info;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.RunEvent.Stepped;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.runtime.telemetry.EventType;
import org.asyndgan.runtime.telemetry.Pace;
import org.asyndgan.runtime.telemetry.Telemetry;

/** Reports what a journal record has done: its step, the answers that it folded or dropped, and the sites' shares. */
final class StepTelemetry {

    private static final EventType STEPPED = info("stepped")
            .logEvery(100)
            .counter("asyndgan.generator.steps")
            .gauge("asyndgan.generator.step", "step")
            .gauge("asyndgan.generator.learning.rate", "learningRate")
            .timer("asyndgan.generator.step.duration", "millis")
            .health("step {step} of {steps}", "gradients");
    private static final EventType DRAFTED = info("drafted")
            .logEvery(100)
            .counter("asyndgan.generator.steps")
            .gauge("asyndgan.generator.step", "step")
            .gauge("asyndgan.generator.draft.loss", "loss")
            .timer("asyndgan.generator.step.duration", "millis")
            .health("step {step} of {steps}, in the draft", "the denoisers' answers");
    private static final EventType FOLDED = debug("folded")
            .counter("asyndgan.generator.folds", "site")
            .age("asyndgan.generator.site.silence", "site")
            .stepHistogram("asyndgan.generator.staleness", "staleness")
            .summary("asyndgan.generator.gradient.norm", "norm", "site")
            .gauge("asyndgan.generator.adversarial.loss", "adversarialLoss", "site")
            .gauge("asyndgan.generator.discriminator.loss", "discriminatorLoss", "site")
            .timer("asyndgan.generator.round.trip", "millis", "site");
    private static final EventType DROPPED = debug("dropped").counter("asyndgan.generator.drops", "site", "reason");
    private static final EventType SITE = debug("site")
            .gauge("asyndgan.generator.pending.batches", "pending", "site")
            .gauge("asyndgan.generator.site.active", "active", "site")
            .gauge("asyndgan.generator.site.share.planned", "planned", "site")
            .gauge("asyndgan.generator.site.share.actual", "actual", "site");
    private static final EventType MEMBER = info("member").problem("{site}", "");

    private final RunSettings run;
    private final Telemetry telemetry;
    private final Pace pace = new Pace();
    private final Map<BatchId, Long> generatedAtNanos = new HashMap<>();
    private long pollStartNanos;

    StepTelemetry(RunSettings run, Telemetry telemetry) {
        this.run = run;
        this.telemetry = telemetry;
    }

    /** A step's duration includes the reading of its answers. */
    void beginPoll() {
        pollStartNanos = System.nanoTime();
    }

    void recorded(FoldRecord record, Map<SiteId, SiteReport> reports, CentralGenerator generator) {
        boolean isDraft = record.made().step() <= run.draftSteps();
        if (!record.folds().isEmpty()) {
            pace.tick();
            if (isDraft) {
                drafted(record, generator);
            } else {
                stepped(record, reports, generator);
            }
        }
        record.members().forEach(this::changed);
        record.folds()
                .forEach(fold -> folded(
                        fold,
                        isDraft
                                ? Optional.empty()
                                : Optional.of(reports.get(fold.batch().site()))));
        record.drops().forEach(this::dropped);
        record.batches().forEach(batch -> generatedAtNanos.put(batch, System.nanoTime()));
        reportSites(generator);
    }

    private void drafted(FoldRecord record, CentralGenerator generator) {
        stepEvent(DRAFTED, record, generator)
                .with("draftSteps", generator.state().draftLength(run))
                .with("loss", generator.draftLoss())
                .emit();
    }

    private void stepped(FoldRecord record, Map<SiteId, SiteReport> reports, CentralGenerator generator) {
        Telemetry.Event event = stepEvent(STEPPED, record, generator)
                .with("learningRate", generator.state().learningRate(run));
        record.folds().stream()
                .map(fold -> fold.batch().site())
                .sorted()
                .forEach(site ->
                        event.local("adversarialLoss." + site, reports.get(site).adversarialLoss()));
        event.emit();
    }

    private Telemetry.Event stepEvent(EventType type, FoldRecord record, CentralGenerator generator) {
        long step = record.made().step();
        return telemetry
                .event(type)
                .step(step)
                .publishing(new Stepped(step, generator.state().draftLength(run)))
                .with("steps", run.steps())
                .with("stepsPerSecond", pace.perSecond())
                .with("millis", millisSince(pollStartNanos));
    }

    private void changed(FoldRecord.MemberChange change) {
        telemetry
                .event(MEMBER)
                .with("site", change.site())
                .with("status", change.status().name().toLowerCase(Locale.ROOT))
                .with("images", change.images())
                .emit();
    }

    /** The answer to a draft batch has no report, and neither its staleness nor its norm means anything. */
    private void folded(FoldRecord.Fold fold, Optional<SiteReport> report) {
        Long generatedAt = generatedAtNanos.remove(fold.batch());
        Telemetry.Event event = telemetry
                .event(FOLDED)
                .with("site", fold.batch().site())
                .with(
                        "millis",
                        generatedAt == null ? OptionalDouble.empty() : OptionalDouble.of(millisSince(generatedAt)));
        report.ifPresent(own -> event.with("staleness", fold.staleness())
                .with("norm", fold.norm())
                .with("adversarialLoss", own.adversarialLoss())
                .with("discriminatorLoss", own.discriminatorLoss()));
        event.emit();
    }

    private void dropped(FoldRecord.Drop drop) {
        generatedAtNanos.remove(drop.batch());
        telemetry
                .event(DROPPED)
                .with("site", drop.batch().site())
                .with("reason", drop.why().kind().label())
                .local("because", drop.why().reason())
                .emit();
    }

    void reportSites(CentralGenerator generator) {
        generator
                .siteShares()
                .forEach((site, share) -> telemetry
                        .event(SITE)
                        .with("site", site)
                        .with("pending", generator.openOf(site).size())
                        .with("active", generator.members().get(site).status() == FoldRecord.Status.JOINED ? 1 : 0)
                        .with("planned", share.planned())
                        .with("actual", share.actual())
                        .emit());
    }

    private static double millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e6;
    }
}

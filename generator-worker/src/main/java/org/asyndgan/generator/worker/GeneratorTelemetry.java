package org.asyndgan.generator.worker;

import static org.asyndgan.runtime.telemetry.EventType.debug;
import static org.asyndgan.runtime.telemetry.EventType.info;
import static org.asyndgan.runtime.telemetry.EventType.warn;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.generator.algorithm.GeneratorLoop;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.EventData.Alerts;
import org.asyndgan.protocol.EventData.Drafted;
import org.asyndgan.protocol.EventData.MasksMade;
import org.asyndgan.protocol.EventData.Published;
import org.asyndgan.protocol.EventData.Shares;
import org.asyndgan.protocol.EventData.SiteChanged;
import org.asyndgan.protocol.EventData.SiteStep;
import org.asyndgan.protocol.EventData.Started;
import org.asyndgan.protocol.EventData.Stepped;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.Preview;
import org.asyndgan.protocol.Rejection;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.protocol.SiteShare;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.asyndgan.runtime.telemetry.EventType;
import org.asyndgan.runtime.telemetry.Pace;
import org.asyndgan.runtime.telemetry.Telemetry;

/** Defines and emits the generator's events. Also checks for SIGTERM during recovery and sample publishing. */
final class GeneratorTelemetry implements GeneratorObserver {

    private static final EventType REPLAYED = debug("replayed").health("replayed step {step}", "recovery to finish");
    private static final EventType STARTED = info("started")
            .published()
            .gauge("asyndgan.generator.step", "step")
            .gauge("asyndgan.generator.epoch", "epoch")
            .health("step {step} of {steps}", "sites");
    private static final EventType STEPPED = info("stepped")
            .publishedWithoutText()
            .logEvery(100)
            .counter("asyndgan.generator.steps")
            .gauge("asyndgan.generator.step", "step")
            .gauge("asyndgan.generator.learning.rate", "learningRate")
            .timer("asyndgan.generator.step.duration", "millis")
            .health("step {step} of {steps}", "gradients");
    private static final EventType DRAFTED = info("drafted")
            .publishedWithoutText()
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
    private static final EventType DROPPED =
            debug("dropped").published().counter("asyndgan.generator.drops", "site", "reason");
    private static final EventType SITE = debug("site")
            .gauge("asyndgan.generator.pending.batches", "pending", "site")
            .gauge("asyndgan.generator.site.active", "active", "site")
            .gauge("asyndgan.generator.site.share.planned", "planned", "site")
            .gauge("asyndgan.generator.site.share.actual", "actual", "site");
    private static final EventType MEMBER = info("member").published().problem("{site}", "");
    private static final EventType PARTICIPATION = info("participation")
            .published()
            .gauge("asyndgan.generator.site.training", "training", "site")
            .problem("state of {site}", "{problem}");
    private static final EventType SITE_PROGRESS = debug("siteProgress").publishedWithoutText();
    private static final EventType STALLED = warn("stalled")
            .published()
            .gauge("asyndgan.generator.stalled", "stalled")
            .problem("sites", "{reason}");
    private static final EventType UNSTALLED = info("unstalled")
            .published()
            .gauge("asyndgan.generator.stalled", "stalled")
            .problem("sites", "");
    private static final EventType SLOWDOWN =
            debug("slowdown").gauge("asyndgan.generator.site.slowdown", "slowdown", "site");
    private static final EventType PACED = debug("paced").publishedWithoutText().problem("pace of the run", "{reason}");
    private static final EventType BOTTLENECK = info("bottleneck").published();
    private static final EventType REFUSED = warn("refused")
            .published()
            .counter("asyndgan.generator.refused", "site")
            .problem("{site}", "a record from site {site} {reason}");
    private static final EventType SNAPSHOTTED = info("snapshotted")
            .gauge("asyndgan.generator.snapshot.step", "step")
            .age("asyndgan.generator.snapshot.age")
            .problem("snapshots", "");
    private static final EventType SNAPSHOT_FAILED = warn("snapshotFailed")
            .published()
            .counter("asyndgan.generator.snapshot.failures")
            .problem("snapshots", "{reason}");
    private static final EventType DAMAGED = warn("damaged");
    private static final EventType NEW_EPOCH = warn("newEpoch").published();
    private static final EventType ERASED = warn("erased").published();
    private static final EventType REBUILT = info("rebuilt");
    private static final EventType HANDOVER = info("handover").published();
    private static final EventType SHARE = info("share").published();
    private static final EventType SHARES = debug("shares").publishedWithoutText();
    private static final EventType PUBLISHING = debug("publishing")
            .publishedWithoutText()
            .health("published {samples} of {count} samples", "publishing to end");
    private static final EventType PUBLISHED = info("published").published();
    private static final EventType MAKING_MASKS = info("makingMasks")
            .publishedWithoutText()
            .logEvery(30)
            .health("made {masks} of {count} new masks", "the new masks");
    private static final EventType MASKS_DIFFER = warn("masksDiffer").published();
    private static final EventType FINISHED =
            info("finished").published().health("finished at step {step}", "nothing: the run is over");
    private static final EventType STOPPED = info("stopped").published();

    private static final long MASK_REPORT_NANOS = 1_000_000_000;

    private final RunSettings run;
    private final Telemetry telemetry;
    private final Consumer<Preview> previews;
    private final Runnable checkStop;
    private final Pace pace = new Pace();
    private final Map<BatchId, Long> generatedAtNanos = new HashMap<>();
    private final Map<SiteId, Participation> participations = new HashMap<>();
    private final Bottleneck bottleneck = new Bottleneck();
    private Set<SiteId> awaited = Set.of();
    private String stall = "";
    private long pollStartNanos;
    private long pollEndNanos;
    private long masksReportedNanos = System.nanoTime();

    GeneratorTelemetry(RunSettings run, Telemetry telemetry, Consumer<Preview> previews, Runnable checkStop) {
        this.run = run;
        this.telemetry = telemetry;
        this.previews = previews;
        this.checkStop = checkStop;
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
                .with("sites", names(generator.members().keySet()))
                .with("parameters", generator.parameterCount())
                .with("batchSize", run.batchSize())
                .with(TrainingIdentity.ENGINE, Engine.fingerprint())
                .with("java", Runtime.version())
                .data(new Started(
                        generator.parameterCount(),
                        Engine.fingerprint(),
                        Runtime.version().toString()))
                .emit();
        reportSites(generator);
    }

    void beginPoll(GeneratorLoop loop) {
        pollStartNanos = System.nanoTime();
        loop.participations().forEach((site, participation) -> {
            Participation before = participations.put(site, participation);
            if (participation.equals(before)) {
                return;
            }
            if (before != null && before.is(ParticipationState.TRAINING) && participation.is(before.state())) {
                telemetry
                        .event(SITE_PROGRESS)
                        .data(new SiteChanged(site, participation))
                        .emit();
            } else {
                reportParticipation(site, participation);
            }
        });
        Set<SiteId> missing = loop.missingSites();
        reportStall(stallOf(loop, missing));
        awaited = loop.awaited();
        Set<SiteId> named = missing.isEmpty() ? awaited : missing;
        telemetry.health().waitFor(named.isEmpty() ? "a participating site" : "sites " + names(named));
    }

    /** Accounts for the time since the previous poll. A poll that did work may first have blocked for its record. */
    void endPoll(int work, long blockedNanos) {
        long elapsed = System.nanoTime() - pollEndNanos;
        pollEndNanos += elapsed;
        bottleneck.elapsed(elapsed, work == 0 ? elapsed : blockedNanos, awaited);
    }

    private void reportParticipation(SiteId site, Participation participation) {
        String advice = participation.is(ParticipationState.AWAITING_APPROVAL)
                ? "; the run cannot start until it decides. Ask the site to approve or decline run " + run.name()
                        + ", or restart the generator with --without " + site
                : "";
        boolean isTraining = participation.is(ParticipationState.TRAINING);
        telemetry
                .event(PARTICIPATION)
                .data(new SiteChanged(site, participation))
                .with("site", site)
                .with("state", participation.state().label())
                .with("reason", participation.reason())
                .metered("training", isTraining ? 1 : 0)
                .local(
                        "problem",
                        participation.is(ParticipationState.JOINED) || isTraining
                                ? ""
                                : "site " + site + " " + participation + advice)
                .emit();
    }

    /** Returns why the run cannot continue, or an empty string if it can. */
    private static String stallOf(GeneratorLoop loop, Set<SiteId> missing) {
        if (loop.maskRefusal().isPresent()) {
            return "The run waits for " + names(loop.awaited())
                    + ", because the masks of the other sites do not suffice. "
                    + loop.maskRefusal().get().getMessage();
        }
        if (loop.lacksDenoisers()) {
            return "The run is stalled: its images come from a draft, but no site with a denoiser takes part."
                    + " It continues if such a site joins, approves the run again or resumes. Otherwise stop it and start a"
                    + " new run with --preset paper, which needs no denoiser. ("
                    + ErrorCode.RUN_STALLED + ")";
        }
        if (loop.lacksSites() && loop.isFinished()) {
            return "The data set is not published: every site that the generator has learnt has withdrawn, has an"
                    + " unresolved copy alarm or is excluded. Ask the sites to approve or resume, or stop the"
                    + " generator. (" + ErrorCode.RUN_STALLED
                    + ")";
        }
        if (loop.lacksSites()) {
            return "The run is stalled: too few sites are participating or about to join. Ask the sites to approve or"
                    + " resume, add others with --sites, or create a run that their policies allow. ("
                    + ErrorCode.RUN_STALLED + ")";
        }
        if (!missing.isEmpty()) {
            return "The run waits for " + names(missing) + ", because less than half of the data is present. Ask the"
                    + " sites to reconnect, resume or decline, or restart the generator with --without "
                    + names(missing) + ". (" + ErrorCode.DATA_MISSING + ")";
        }
        return "";
    }

    private void reportStall(String reason) {
        if (reason.equals(stall)) {
            return;
        }
        stall = reason;
        if (reason.isEmpty()) {
            telemetry
                    .event(UNSTALLED)
                    .data(Alerts.of(Alerts.Kind.STALL))
                    .with("stalled", 0)
                    .emit();
        } else {
            telemetry
                    .event(STALLED)
                    .data(Alerts.of(Alerts.Kind.STALL, reason))
                    .with("stalled", 1)
                    .with("reason", reason)
                    .emit();
        }
    }

    @Override
    public void recorded(FoldRecord record, Map<SiteId, SiteReport> reports, CentralGenerator generator) {
        boolean isDraft = record.made().step() <= run.draftSteps();
        if (!record.folds().isEmpty()) {
            pace.tick();
            if (isDraft) {
                drafted(record, generator);
            } else {
                stepped(record, reports, generator);
            }
            reportPace(record, generator);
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
        Map<SiteId, Integer> folds = new TreeMap<>();
        record.folds().forEach(fold -> folds.merge(fold.batch().site(), 1, Integer::sum));
        var data = new Drafted(pace.perSecond(), generator.draftLoss(), folds);
        telemetry
                .event(DRAFTED)
                .step(record.made().step())
                .data(data)
                .with("steps", run.steps())
                .with("draftSteps", run.draftSteps())
                .with("stepsPerSecond", data.stepsPerSecond())
                .with("millis", millisSince(pollStartNanos))
                .with("loss", data.loss())
                .emit();
    }

    private void stepped(FoldRecord record, Map<SiteId, SiteReport> reports, CentralGenerator generator) {
        Map<SiteId, SiteStep> sites = new TreeMap<>();
        record.folds().stream()
                .collect(Collectors.groupingBy(fold -> fold.batch().site()))
                .forEach((site, folds) -> sites.put(site, siteStep(folds, reports.get(site))));
        long step = record.made().step();
        double rate = generator.state().learningRate(run);
        var data = new Stepped(
                pace.perSecond(),
                millisSince(pollStartNanos),
                rate,
                record.drops().size(),
                sites);
        Telemetry.Event event = telemetry
                .event(STEPPED)
                .step(step)
                .data(data)
                .with("steps", run.steps())
                .with("stepsPerSecond", data.stepsPerSecond())
                .with("millis", data.millis())
                .with("learningRate", rate);
        sites.forEach((site, part) -> event.local("adversarialLoss." + site, part.adversarialLoss()));
        event.emit();
    }

    private static SiteStep siteStep(List<FoldRecord.Fold> folds, SiteReport report) {
        return new SiteStep(
                folds.size(),
                folds.stream().mapToLong(FoldRecord.Fold::staleness).max().orElseThrow(),
                folds.get(folds.size() - 1).norm(),
                report.adversarialLoss(),
                report.fakeScore(),
                report.discriminatorLoss(),
                report.realScore());
    }

    /** Reports the current figures after each window, but logs only when the limiting site changes. */
    private void reportPace(FoldRecord record, CentralGenerator generator) {
        Optional<SiteId> before = bottleneck.limiting();
        Set<SiteId> joined = new HashSet<>(generator.members().keySet());
        joined.removeIf(site -> generator.members().get(site).status() != FoldRecord.Status.JOINED
                || !generator.state().isNeeded(site));
        Map<SiteId, Double> slowdowns = bottleneck.stepped(record.folds().size(), joined);
        if (slowdowns.isEmpty()) {
            return;
        }
        generator.members().keySet().forEach(site -> telemetry
                .event(SLOWDOWN)
                .with("site", site)
                .with("slowdown", slowdowns.getOrDefault(site, 1.0))
                .emit());
        Optional<String> advice = bottleneck.limiting().map(site -> adviceOn(site, slowdowns.get(site)));
        telemetry
                .event(PACED)
                .data(new Alerts(Alerts.Kind.PACE, advice.stream().toList()))
                .with("reason", advice.orElse(""))
                .emit();
        if (!bottleneck.limiting().equals(before)) {
            String reason = advice.orElse("No single site limits the run any longer.");
            telemetry
                    .event(BOTTLENECK)
                    .data(Alerts.of(Alerts.Kind.BOTTLENECK_CHANGED, reason))
                    .with("reason", reason)
                    .emit();
        }
    }

    private String adviceOn(SiteId site, double slowdown) {
        return String.format(
                Locale.ROOT,
                "Site %1$s limits the run, which would be up to %2$.1f times as fast if the site kept up with the others."
                        + " Give it more cores or a GPU, or, in a federation, restart the generator with --without %1$s,"
                        + " which continues with the others. If its network is slow, use %3$s in the next run.",
                site,
                slowdown,
                run.mode() == FoldMode.SYNC ? "--mode async" : "a higher --max-staleness");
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

    private void reportSites(CentralGenerator generator) {
        generator.siteShares().forEach((site, share) -> telemetry
                .event(SITE)
                .with("site", site)
                .with("pending", generator.openOf(site).size())
                .with("active", generator.members().get(site).status() == FoldRecord.Status.JOINED ? 1 : 0)
                .with("planned", share.planned())
                .with("actual", share.actual())
                .emit());
    }

    void reportShares(Map<SiteId, SiteShare> shares) {
        telemetry.event(SHARES).data(new Shares(Map.copyOf(shares))).emit();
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
    public void previewed(List<Preview> generated) {
        generated.forEach(previews);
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
                .data(new Published(samples, latest.count()))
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
                    .data(new MasksMade(made, count))
                    .with("masks", made)
                    .with("count", count)
                    .emit();
        }
        checkStop.run();
    }

    @Override
    public void masksDiffer(String warning) {
        telemetry
                .event(MASKS_DIFFER)
                .data(Alerts.of(Alerts.Kind.MASKS_DIFFER, warning))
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

    private static double millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e6;
    }

    private static String names(Set<SiteId> sites) {
        return sites.stream().map(SiteId::slug).collect(Collectors.joining(","));
    }
}

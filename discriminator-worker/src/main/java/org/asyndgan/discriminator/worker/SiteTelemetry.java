package org.asyndgan.discriminator.worker;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.discriminator.algorithm.SiteObserver;
import org.asyndgan.discriminator.algorithm.copycheck.CopyAlarm;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.discriminator.algorithm.round.Activity;
import org.asyndgan.discriminator.page.SiteView;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.runtime.telemetry.EventType;
import org.asyndgan.runtime.telemetry.Telemetry;

/**
 * Reports a site's activity. The log and the page are local and show everything. Metrics may leave the site,
 * so they include values computed from real images only with {@code send-real-scores}.
 */
final class SiteTelemetry implements SiteObserver {

    private static final String BATCHES = "batches from the generator";

    private static final EventType TRAINING = EventType.info("training")
            .logEvery(100)
            .health("trained step {denoiserStep} of its denoiser", "its own training")
            .gauge("asyndgan.site.denoiser.step", "denoiserStep", "site");
    private static final EventType TRAINED =
            EventType.info("trained").gauge("asyndgan.site.denoiser.used", "used", "site");
    private static final EventType STARTED = EventType.info("started").health("joined at position {position}", BATCHES);
    private static final EventType ANSWERED = EventType.info("answered")
            .logEvery(100)
            .health("answered batch {batch} of step {step}", BATCHES)
            .counter("asyndgan.site.answers", "site")
            .timer("asyndgan.site.compute", "computeMillis", "site")
            .summary("asyndgan.site.gradient.norm", "gradientNorm", "site")
            .gauge("asyndgan.site.step", "step", "site")
            .gauge("asyndgan.site.discriminator.loss", "discriminatorLoss", "site")
            .gauge("asyndgan.site.adversarial.loss", "adversarialLoss", "site")
            .gauge("asyndgan.site.score", "realScore", "site", "of=real")
            .gauge("asyndgan.site.score", "fakeScore", "site", "of=fake");
    private static final EventType DENOISED = EventType.info("denoised")
            .logEvery(100)
            .health("answered draft batch {batch} of step {step}", BATCHES)
            .counter("asyndgan.site.answers", "site")
            .gauge("asyndgan.site.step", "step", "site");
    private static final EventType REFUSED = EventType.warn("refused").counter("asyndgan.site.refused", "site");
    private static final EventType COPY_ALARM = EventType.warn("copied");
    private static final EventType CONTRADICTED = EventType.warn("contradicted");
    private static final EventType LOST = EventType.warn("lost");
    private static final EventType SNAPSHOTTED = EventType.debug("snapshotted").problem("snapshots", "");
    private static final EventType SNAPSHOT_FAILED = EventType.warn("snapshotFailed")
            .counter("asyndgan.site.snapshot.failures", "site")
            .problem("snapshots", "{reason}");
    private static final EventType FINISHED =
            EventType.info("finished").health("finished after step {step}", "another run");
    private static final EventType STOPPED = EventType.info("stopped");

    private final SiteProperties properties;
    private final Telemetry telemetry;
    private final SiteView view;
    private final Consumer<Activity> progress;
    private final RunSettings run;
    private final Function<CopyAlarm, String> onAlarm;
    private long answers;

    SiteTelemetry(
            SiteProperties properties,
            Telemetry telemetry,
            SiteView view,
            Consumer<Activity> progress,
            RunSettings run,
            Function<CopyAlarm, String> onAlarm) {
        this.properties = properties;
        this.telemetry = telemetry;
        this.view = view;
        this.progress = progress;
        this.run = run;
        this.onAlarm = onAlarm;
    }

    /** Called after each step of the denoiser's training. The loss depends on real images, so it stays at the site. */
    void training(DenoiserTraining training) {
        event(TRAINING)
                .with("denoiserStep", training.steps())
                .local("loss", training.loss())
                .emit();
        progress.accept(
                training.isChecking()
                        ? Activity.of("checking its denoiser for memorisation")
                        : new Activity("training its denoiser", training.steps(), training.maxSteps()));
        view.denoiser(training);
    }

    /** Called with the finished training whenever the site is about to join. */
    void trained(DenoiserTraining training) {
        event(TRAINED)
                .with("used", training.passed().isPresent() ? 1 : 0)
                .local("verdict", training.description())
                .emit();
        view.denoiser(training);
    }

    @Override
    public void started(long position, long replayed) {
        event(STARTED).local("position", position).with("replayed", replayed).emit();
        progress.accept(Activity.of("waiting for the generator's next batch"));
    }

    @Override
    public void denoised(SyntheticBatch batch) {
        answers++;
        event(DENOISED)
                .step(batch.generatedBy().step())
                .local("batch", batch.id())
                .emit();
        progress.accept(new Activity(
                "denoising images for the draft", batch.generatedBy().step(), run.draftSteps()));
    }

    @Override
    public void answered(
            SyntheticBatch batch, SiteCorrection gradient, SiteDiscriminator.Scores scores, Duration computeTime) {
        answers++;
        SiteReport report = gradient.report();
        Map<String, Double> ofSynthetic = Map.of(
                "adversarialLoss", report.adversarialLoss(),
                "fakeScore", scores.fake(),
                "gradientNorm", gradient.values().norm());
        Map<String, Double> all = new TreeMap<>(ofSynthetic);
        all.put("discriminatorLoss", report.discriminatorLoss().orElseThrow());
        all.put("realScore", scores.real());
        all.put("computeMillis", (double) computeTime.toMillis());

        Telemetry.Event event = event(ANSWERED).step(batch.generatedBy().step()).local("batch", batch.id());
        all.forEach(event::local);
        (properties.sendRealScores() ? all : ofSynthetic).forEach(event::with);
        event.emit();
        long draftSteps = run.draftSteps();
        progress.accept(
                new Activity("sending gradients", batch.generatedBy().step() - draftSteps, run.steps() - draftSteps));
        view.answered(batch, scores.answers(), all, Instant.now());
    }

    @Override
    public void refused(long offset, String reason) {
        event(REFUSED).with("offset", offset).with("reason", reason).emit();
        view.refused();
    }

    /** The name of the image appears only on the site's page. */
    @Override
    public void copyAlarm(CopyAlarm alarm) {
        String whereToLook = onAlarm.apply(alarm);
        event(COPY_ALARM)
                .with("code", ErrorCode.COPY_ALARM)
                .local("reason", explain(alarm, "a real image, which the site's page shows") + " " + whereToLook)
                .emit();
    }

    /** Describes an alarm; {@code image} is how the text refers to the real image. */
    static String explain(CopyAlarm alarm, String image) {
        String what = switch (alarm.kind()) {
            case COPY -> "A synthetic image is a near copy of ";
            case MATCH_RATE -> "Too many synthetic patches match real ones, and the latest is part of ";
            case CONVERGENCE -> "The centre keeps sending images that resemble ";
        };
        return String.format(
                Locale.ROOT,
                "%s%s: the correlation not explained by the mask is %.2f (threshold %.2f). The generator may have"
                        + " memorised it,"
                        + " or someone may be reconstructing it. Contact the centre before you acknowledge the alarm. ("
                        + ErrorCode.COPY_ALARM + ")",
                what,
                image,
                alarm.correlation(),
                alarm.threshold());
    }

    @Override
    public void lost(long from, long to, String reason) {
        event(LOST).with("from", from).with("to", to).with("reason", reason).emit();
    }

    @Override
    public void contradicted(String reason) {
        String message = "The site has paused, because " + reason + ". Unless you have restored the state folder from"
                + " a backup, contact the centre before you resume the site. (" + ErrorCode.LOG_CONTRADICTED + ")";
        event(CONTRADICTED).local("reason", message).emit();
        view.problem(message);
    }

    @Override
    public void snapshotted(long number) {
        event(SNAPSHOTTED).emit();
        view.snapshotted(Instant.now());
    }

    @Override
    public void snapshotFailed(long number, String why) {
        event(SNAPSHOT_FAILED).local("reason", why).emit();
        view.problem(why);
    }

    void finished() {
        event(FINISHED).emit();
    }

    void stopped() {
        event(STOPPED).emit();
    }

    private Telemetry.Event event(EventType type) {
        return telemetry.event(type).local("site", properties.name()).with("answers", answers);
    }
}

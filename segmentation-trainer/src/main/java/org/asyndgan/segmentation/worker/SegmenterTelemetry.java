package org.asyndgan.segmentation.worker;

import java.util.List;
import java.util.Optional;
import org.asyndgan.base.LazyList;
import org.asyndgan.protocol.EventData.Round;
import org.asyndgan.protocol.EventData.Trained;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.telemetry.EventType;
import org.asyndgan.runtime.telemetry.Pace;
import org.asyndgan.runtime.telemetry.Telemetry;
import org.asyndgan.segmentation.algorithm.RoundCoordinator;
import org.asyndgan.segmentation.algorithm.RoundResult;

/** Defines and emits the trainer's events. */
final class SegmenterTelemetry implements SnapshotSchedule.Observer {

    private static final String STEP = "segmentationStep";

    private static final EventType STARTED =
            EventType.info("started").published().health("started", "the synthetic data set");
    private static final EventType REPEATING = EventType.warn("repeating");
    private static final EventType GATHERED = EventType.debug("gathered")
            .gauge("asyndgan.segmenter.samples", "samples")
            .gauge("asyndgan.segmenter.samples.expected", "expected")
            .health("received {samples} of {expected} samples", "the remaining samples");
    private static final EventType TRAINING = EventType.info("training").published();
    private static final EventType TRAINED = EventType.info("trained")
            .publishedWithoutText()
            .every(10)
            .logEvery(100)
            .counter("asyndgan.segmenter.steps")
            .gauge("asyndgan.segmenter.step", STEP)
            .gauge("asyndgan.segmenter.loss", "loss")
            .health("segmentation step {segmentationStep} of {steps}", "training to finish");
    private static final EventType SNAPSHOTTED = EventType.debug("snapshotted").problem("snapshots", "");
    private static final EventType SNAPSHOT_FAILED =
            EventType.warn("snapshotFailed").published().problem("snapshots", "{reason}");
    private static final EventType SNAPSHOT_WARNING = EventType.warn("snapshots");
    private static final EventType ROUND = EventType.info("round")
            .publishedWithoutText()
            .gauge("asyndgan.segmenter.round", "round")
            .health("{stage}", "the replies of {awaited}");
    private static final EventType ROUND_WARNING =
            EventType.warn("roundWarning").published();
    private static final EventType FINISHED = EventType.info("finished").published();
    private static final EventType RESULT = EventType.info("result");
    private static final EventType CAVEAT = EventType.warn("caveat");
    private static final EventType STOPPED = EventType.info("stopped").published();

    private final Telemetry telemetry;
    private final RunSettings run;
    private final Pace pace = new Pace();
    private Optional<Round> lastRound = Optional.empty();

    SegmenterTelemetry(Telemetry telemetry, RunSettings run) {
        this.telemetry = telemetry;
        this.run = run;
    }

    void started() {
        telemetry.event(STARTED).emit();
    }

    void repeating() {
        String text =
                "Run " + run.name() + " is over, so the trainer only repeats its results, without any erased site.";
        telemetry.event(REPEATING).local("text", text).emit();
    }

    void gathered(int samples, int expected) {
        telemetry
                .event(GATHERED)
                .with("samples", samples)
                .with("expected", expected)
                .emit();
    }

    void training(int samples, long fromStep) {
        at(TRAINING, fromStep).step(run.steps()).with("samples", samples).emit();
    }

    void stepped(long step, double loss) {
        pace.tick();
        at(TRAINED, step)
                .data(new Trained(step, loss, pace.perSecond()))
                .with("loss", loss)
                .with("stepsPerSecond", pace.perSecond())
                .emit();
    }

    /** Reports the progress of the rounds, if it has changed. */
    void coordinated(RoundCoordinator rounds) {
        int round = rounds.network().round();
        RoundResult result = rounds.result();
        var now = new Round(
                round,
                rounds.awaited(),
                result.results(),
                round == RoundNetwork.VALIDATION ? List.of() : result.datasetWarnings());
        if (!now.awaited().isEmpty() && !lastRound.equals(Optional.of(now))) {
            lastRound = Optional.of(now);
            telemetry
                    .event(ROUND)
                    .data(now)
                    .with("round", round)
                    .with("stage", RoundNetwork.describe(round, run))
                    .with("awaited", now.awaited())
                    .emit();
        }
    }

    void roundWarning(String reason) {
        telemetry.event(ROUND_WARNING).with("reason", reason).emit();
    }

    void finished(RoundResult result, SampleOrigin origin) {
        result.results()
                .forEach(line -> telemetry.event(RESULT).local("text", line).emit());
        LazyList.concat(List.of(origin.alarms(), origin.styleWarnings(run), result.warnings()))
                .forEach(line -> telemetry.event(CAVEAT).local("text", line).emit());
        telemetry
                .event(FINISHED)
                .data(new Round(run.finalRound(), List.of(), result.results(), result.warnings()))
                .emit();
    }

    @Override
    public void snapshotted(long step) {
        at(SNAPSHOTTED, step).emit();
    }

    @Override
    public void snapshotFailed(long step, String why) {
        telemetry.event(SNAPSHOT_FAILED).local(STEP, step).local("reason", why).emit();
    }

    void warn(String message) {
        telemetry.event(SNAPSHOT_WARNING).local("warning", message).emit();
    }

    void stopped() {
        telemetry.event(STOPPED).emit();
    }

    private Telemetry.Event at(EventType type, long step) {
        return telemetry
                .event(type)
                .with(STEP, step)
                .with("steps", run.segmentation().steps());
    }
}

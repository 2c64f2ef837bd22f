package org.asyndgan.segmentation.worker;

import java.util.List;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Progress;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RunEvent.Round;
import org.asyndgan.protocol.RunEvent.Trained;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.telemetry.EventType;
import org.asyndgan.runtime.telemetry.Pace;
import org.asyndgan.runtime.telemetry.Telemetry;
import org.asyndgan.segmentation.algorithm.RoundCoordinator;
import org.asyndgan.segmentation.algorithm.RoundResult;

/** Defines and emits the trainer's events. */
final class SegmenterTelemetry implements SnapshotSchedule.Observer {

    private static final String STEP = "segmentationStep";

    private static final EventType STARTED = EventType.info("started").health("started", "the synthetic data set");
    private static final EventType REPEATING = EventType.warn("repeating");
    private static final EventType GATHERED = EventType.debug("gathered")
            .gauge("asyndgan.segmenter.samples", "samples")
            .gauge("asyndgan.segmenter.samples.expected", "expected")
            .health("received {samples} of {expected} samples", "the remaining samples");
    private static final EventType TRAINING = EventType.info("training");
    private static final EventType TRAINED = EventType.info("trained")
            .logEvery(100)
            .counter("asyndgan.segmenter.steps")
            .gauge("asyndgan.segmenter.step", STEP)
            .gauge("asyndgan.segmenter.loss", "loss")
            .health("segmentation step {segmentationStep} of {steps}", "training to finish");
    private static final EventType SNAPSHOTTED = EventType.debug("snapshotted").problem("snapshots", "");
    private static final EventType SNAPSHOT_FAILED =
            EventType.warn("snapshotFailed").problem("snapshots", "{reason}");
    private static final EventType SNAPSHOT_WARNING = EventType.warn("snapshots");
    private static final EventType ROUND = EventType.info("round")
            .gauge("asyndgan.segmenter.round", "round")
            .health("{stage}", "the replies of {awaited}");
    private static final EventType VERDICT = EventType.info("verdict");
    private static final EventType ROUND_WARNING = EventType.warn("roundWarning");
    private static final EventType FINISHED = EventType.info("finished");
    private static final EventType RESULT = EventType.info("result");
    private static final EventType CAVEAT = EventType.warn("caveat");
    private static final EventType STOPPED = EventType.info("stopped");

    private final Telemetry telemetry;
    private final RunSettings run;
    private final Pace pace = new Pace();
    private int lastRound = -1;
    private List<SiteId> lastAwaited = List.of();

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
        Progress.report("steps of the U-Net", step, run.segmentation().steps());
        at(TRAINED, step)
                .publishing(new Trained(step))
                .with("loss", loss)
                .with("stepsPerSecond", pace.perSecond())
                .emit();
    }

    /** Reports the progress of the rounds if it has changed, and the sites' verdict as soon as it is known. */
    void coordinated(RoundCoordinator rounds) {
        int round = rounds.network().round();
        List<SiteId> awaited = rounds.awaited();
        if (awaited.isEmpty() || (round == lastRound && awaited.equals(lastAwaited))) {
            return;
        }
        if (lastRound <= RoundNetwork.VALIDATION && round > RoundNetwork.VALIDATION) {
            telemetry
                    .event(VERDICT)
                    .local("text", rounds.result().validation().text())
                    .emit();
        }
        lastRound = round;
        lastAwaited = awaited;
        telemetry
                .event(ROUND)
                .publishing(new Round(round))
                .with("round", round)
                .with("stage", RoundNetwork.describe(round, run))
                .with("awaited", awaited)
                .emit();
    }

    void roundWarning(String reason) {
        telemetry.event(ROUND_WARNING).with("reason", reason).emit();
    }

    void finished(RoundResult result, SampleOrigin origin) {
        result.results()
                .forEach(line -> telemetry.event(RESULT).local("text", line).emit());
        LazyList.concat(List.of(origin.alarms(), origin.styleWarnings(run), result.warnings()))
                .forEach(line -> telemetry.event(CAVEAT).local("text", line).emit());
        telemetry.event(FINISHED).publishing(new Round(run.finalRound())).emit();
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

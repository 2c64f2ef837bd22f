package org.asyndgan.segmentation.worker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import org.asyndgan.protocol.EventData.Round;
import org.asyndgan.protocol.EventData.Score;
import org.asyndgan.protocol.EventData.Scored;
import org.asyndgan.protocol.EventData.Trained;
import org.asyndgan.protocol.EventData.Validated;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.telemetry.EventType;
import org.asyndgan.runtime.telemetry.Pace;
import org.asyndgan.runtime.telemetry.Telemetry;
import org.asyndgan.segmentation.algorithm.RoundCoordinator;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.unet.SegmentationData;
import org.asyndgan.unet.UNetScore;
import org.asyndgan.unet.dice.SegmentationScore;

/** Defines and emits the trainer's events. */
final class SegmenterTelemetry implements SnapshotSchedule.Observer {

    private static final String STEP = "segmentationStep";
    private static final String ALL = "all";

    private static final EventType STARTED =
            EventType.info("started").published().health("read {testCases} test cases", "the synthetic data set");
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
    private static final EventType VALIDATED = EventType.info("validated")
            .publishedWithoutText()
            .gauge("asyndgan.segmenter.validation.dice", "validationDice");
    private static final EventType SCORED = EventType.debug("scored").published();
    private static final EventType SCORE_LINE = EventType.info("scored");
    private static final EventType MEASURED =
            EventType.debug("measured").gauge("asyndgan.segmenter.score", "value", "measure", "site", "class");
    private static final EventType SNAPSHOTTED = EventType.debug("snapshotted").problem("snapshots", "");
    private static final EventType SNAPSHOT_FAILED =
            EventType.warn("snapshotFailed").published().problem("snapshots", "{reason}");
    private static final EventType SNAPSHOT_WARNING = EventType.warn("snapshots");
    private static final EventType LEAKED = EventType.warn("testMasksInSyntheticData")
            .problem(
                    "test cases",
                    "{samples} synthetic samples have the mask of a test case, so the scores are too high");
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

    void started(SegmentationData real, int testCases) {
        telemetry
                .event(STARTED)
                .with("testCases", testCases)
                .with("validationSamples", real.validation().size())
                .emit();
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

    void stepped(long step, double loss, OptionalDouble validationDice) {
        pace.tick();
        at(TRAINED, step)
                .data(new Trained(step, loss, pace.perSecond()))
                .with("loss", loss)
                .with("stepsPerSecond", pace.perSecond())
                .emit();
        validationDice.ifPresent(dice -> at(VALIDATED, step)
                .data(new Validated(step, dice))
                .with("validationDice", dice)
                .emit());
    }

    void scored(UNetScore scored) {
        SegmentationScore all = scored.score();
        Map<String, SegmentationScore> classes = all.classes().size() > 1 ? all.classes() : Map.of();
        log(ALL, all);
        classes.forEach((name, score) -> log(name, score));
        measure(ALL, ALL, all);
        scored.sites().forEach((site, score) -> measure(site, ALL, score));
        classes.forEach((name, score) -> measure(ALL, name, score));
        List<Score> scores = new ArrayList<>(publishable("", Map.of("", all)));
        scores.addAll(publishable("", scored.sites()));
        scores.addAll(publishable("class ", classes));
        telemetry.event(SCORED).data(new Scored(scores)).emit();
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

    void finished(RoundResult result) {
        result.results()
                .forEach(line -> telemetry.event(RESULT).local("text", line).emit());
        result.warnings()
                .forEach(line -> telemetry.event(CAVEAT).local("text", line).emit());
        telemetry
                .event(FINISHED)
                .data(new Round(run.finalRound(), List.of(), result.results(), result.warnings()))
                .emit();
    }

    private void log(String className, SegmentationScore score) {
        Telemetry.Event line = telemetry.event(SCORE_LINE);
        line.local("class", className).local("patients", score.patients());
        measures(score).forEach(line::local);
        line.emit();
    }

    private static List<Score> publishable(String prefix, Map<String, SegmentationScore> scores) {
        List<Score> rows = new ArrayList<>();
        if (UNetScore.arePublishable(scores.values())) {
            scores.forEach((name, of) -> rows.add(
                    new Score(prefix + name, of.patients(), of.dice(), of.sensitivity(), of.specificity(), of.hd95())));
        }
        return rows;
    }

    private void measure(String site, String className, SegmentationScore score) {
        measures(score).forEach((measure, value) -> {
            Telemetry.Event gauge = telemetry.event(MEASURED).with("value", value);
            gauge.local("measure", measure)
                    .local("site", site)
                    .local("class", className)
                    .emit();
        });
    }

    private static Map<String, Double> measures(SegmentationScore score) {
        return new TreeMap<>(Map.of(
                "dice", score.dice(),
                "sensitivity", score.sensitivity(),
                "specificity", score.specificity(),
                "hd95", score.hd95()));
    }

    @Override
    public void snapshotted(long step) {
        at(SNAPSHOTTED, step).emit();
    }

    @Override
    public void snapshotFailed(long step, String why) {
        telemetry.event(SNAPSHOT_FAILED).local(STEP, step).local("reason", why).emit();
    }

    void leaked(long samples) {
        telemetry.event(LEAKED).local("samples", samples).emit();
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

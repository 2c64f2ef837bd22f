package org.asyndgan.segmentation.worker;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.core.checkpoint.NetworkFile;
import org.asyndgan.core.checkpoint.SnapshotFolder;
import org.asyndgan.core.checkpoint.SnapshotSchedule;
import org.asyndgan.core.checkpoint.TrainingIdentity;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SyntheticSample;
import org.asyndgan.core.segmentation.SampleCollector;
import org.asyndgan.core.segmentation.SampleInbox;
import org.asyndgan.core.segmentation.SegmentationData;
import org.asyndgan.core.segmentation.SegmentationTraining;
import org.asyndgan.core.segmentation.TestSet;
import org.asyndgan.core.segmentation.UNetScore;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.worker.InitialWeights;
import org.asyndgan.worker.RunTask;
import org.asyndgan.worker.WorkerException;

/**
 * Gathers a run's release, then trains and scores one U-Net after the other, a step a turn.
 *
 * <p>The first learns from the release. If there are real training pairs, a second learns from them and a third from both.
 * Each has its own snapshots, so a restart repeats no finished training.
 */
final class SegmenterTask implements RunTask, AutoCloseable {

    private final RunSettings run;
    private final SegmenterProperties properties;
    private final Path state;
    private final SampleInbox inbox;
    private final SegmenterTelemetry telemetry;
    private final Optional<Consumer<TrainerResult>> report;
    private final SegmentationData real;
    private final TestSet test;
    private final Instant start = Instant.now();
    private final SampleCollector collector = new SampleCollector();
    private final List<UNetScore> scores = new ArrayList<>();
    private List<TrainingSample> release = List.of();
    private SampleSource source = SampleSource.SYNTHETIC;
    private SegmentationTraining training;
    private SnapshotSchedule snapshots;
    private Optional<String> initialWeights;

    /** Reads the test folders; {@link #recover} comes next. */
    SegmenterTask(
            RunSettings run,
            SegmenterProperties properties,
            Path state,
            SampleInbox inbox,
            SegmenterTelemetry telemetry,
            Optional<Consumer<TrainerResult>> report) {
        this.run = run;
        this.properties = properties;
        this.state = state;
        this.inbox = inbox;
        this.telemetry = telemetry;
        this.report = report;
        this.real = TestFolders.read(run, properties, state, report.isPresent());
        this.test = new TestSet(real.test(), real.classes(), 0);
        this.training = new SegmentationTraining(run, real.validation());
        telemetry.started(real);
    }

    /** Gives the present U-Net its initial weights, then the state of its latest snapshot. */
    void recover() {
        initialWeights = InitialWeights.keptIn(state, "--initial-weights", properties.initialWeights())
                .assignTo(
                        training.parameters(),
                        "segmentation.width, segmentation.depth, image.channels and image.labels");
        TrainingIdentity identity = TrainingIdentity.of(run, SegmentationTrainer.NAME)
                .with("initial weights", initialWeights.orElse("random"))
                .with("label map", properties.labelMap())
                .with("validation pairs", real.validation().size());
        // Other real pairs get another folder, and so a new training.
        Path folder = source == SampleSource.SYNTHETIC ? state : state.resolve(source.prefix + real.trainingHash());
        snapshots = new SnapshotSchedule(
                new SnapshotFolder(folder, identity, telemetry::warn), System::nanoTime, telemetry);
        training.recover(snapshots);
    }

    @Override
    public int pollOnce() {
        if (release.isEmpty()) {
            return gather();
        }
        if (training.isFinished()) {
            score();
        } else {
            step();
        }
        return 1;
    }

    private int gather() {
        List<SyntheticSample> arrived = inbox.poll();
        for (SyntheticSample sample : arrived) {
            Optional<List<SyntheticSample>> whole = collector.add(sample);
            telemetry.gathered(collector.gathered(), collector.expected());
            if (whole.isPresent()) {
                release = whole.get().stream().map(SyntheticSample::pair).toList();
                training.learnFrom(release);
                telemetry.training(release.size(), training.steps());
            }
        }
        return arrived.size();
    }

    private void step() {
        double loss = training.step();
        telemetry.stepped(name(), training.steps(), loss, training.validationDice());
        if (snapshots.isDue() || training.isFinished()) {
            snapshots.save(training.steps(), training.snapshot());
        }
    }

    private void score() {
        UNetScore score = training.score(name(), test);
        write(score);
        scores.add(score);
        telemetry.scored(score);
        if (!isDone()) {
            source = source == SampleSource.SYNTHETIC ? SampleSource.REAL : SampleSource.BOTH;
            training.close();
            training = new SegmentationTraining(run, real.validation());
            recover();
            training.learnFrom(source == SampleSource.BOTH ? release : List.of(), real.training());
        }
    }

    private void write(UNetScore score) {
        Map<String, String> metadata = new TreeMap<>(Map.of("step", Long.toString(training.chosenStep())));
        initialWeights.ifPresent(checksum -> metadata.put("initialWeights", checksum));
        String file = source == SampleSource.SYNTHETIC ? SegmentationTrainer.NETWORK_FILE : name() + ".safetensors";
        try {
            NetworkFile.write(state.resolve(file), "segmentation", run, training.parameters(), metadata);
            if (source == SampleSource.SYNTHETIC) {
                score.writeTo(state.resolve(SegmentationTrainer.SCORE_FILE));
            }
        } catch (IOException e) {
            throw new WorkerException(
                    ErrorCode.TRAINER_RESULT_NOT_WRITTEN,
                    "The result of the training cannot be written to " + state + " (" + FileErrors.reason(e)
                            + "). Free space or fix the folder's permissions, and start the trainer again.",
                    e);
        }
    }

    private String name() {
        return source.prefix
                + (source == SampleSource.SYNTHETIC
                        ? ""
                        : String.join("+", real.trainingBySite().keySet()));
    }

    @Override
    public boolean isDone() {
        return scores.size() == (real.trainingBySite().isEmpty() ? 1 : SampleSource.values().length);
    }

    @Override
    public void finish() {
        Map<String, List<TrainingSample>> bySite = new TreeMap<>(real.test());
        bySite.replaceAll((site, pairs) ->
                Stream.concat(real.training(site).stream(), pairs.stream()).toList());
        report.ifPresent(page ->
                page.accept(new TrainerResult(state, run, start, properties.testFolders(), scores, release, bySite)));
    }

    @Override
    public void stop() {
        if (training.steps() > 0) {
            snapshots.save(training.steps(), training.snapshot());
        }
        telemetry.stopped();
    }

    @Override
    public void close() {
        training.close();
    }

    private enum SampleSource {
        SYNTHETIC(UNetScore.ASYNDGAN),
        REAL(UNetScore.REAL),
        BOTH(UNetScore.BOTH);

        private final String prefix;

        SampleSource(String prefix) {
            this.prefix = prefix;
        }
    }
}

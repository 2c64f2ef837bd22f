package org.asyndgan.segmentation.worker;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FolderTree;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.runtime.RunTask;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.asyndgan.segmentation.algorithm.DatasetValidation;
import org.asyndgan.segmentation.algorithm.RoundCoordinator;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.segmentation.algorithm.SampleInbox;
import org.asyndgan.segmentation.algorithm.StyleMedians;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.region.RegionSurvey;
import org.asyndgan.unet.region.TrainedRegion;

/** Collects a run's final synthetic data set, trains a U-Net on it, one step per poll, and then conducts the rounds at the sites. */
final class SegmenterTask implements RunTask, AutoCloseable {

    private static final String REVISION = "data set revision";

    private final RunSettings run;
    private final SegmenterProperties properties;
    private final Path state;
    private final SampleInbox inbox;
    private final SegmenterTelemetry telemetry;
    private final Optional<SegmentationTrainer.DatasetWriter> writer;
    private final SampleFile received;
    private final SegmentationTraining training;
    private List<TrainingSample> synthetic = List.of();
    private Optional<RoundCoordinator> rounds = Optional.empty();

    private boolean isDone;
    private SnapshotSchedule snapshots;

    /** Call {@link #recover} next. */
    SegmenterTask(
            RunSettings run,
            SegmenterProperties properties,
            Path state,
            SampleInbox inbox,
            SegmenterTelemetry telemetry,
            Optional<SegmentationTrainer.DatasetWriter> writer) {
        this.run = run;
        this.properties = properties;
        this.state = state;
        this.inbox = inbox;
        this.telemetry = telemetry;
        this.writer = writer;
        this.received = new SampleFile(state, run);
        this.training = new SegmentationTraining(run, List.of());
        telemetry.started();
    }

    /** Restores the U-Net's latest snapshot. */
    void recover() {
        TrainingIdentity identity =
                TrainingIdentity.of(run, SegmentationTrainer.NAME).with(REVISION, revision());
        snapshots =
                new SnapshotSchedule(new SnapshotFolder(state, identity, telemetry::warn), System::nanoTime, telemetry);
        training.recover(snapshots);
    }

    /** Assumes the snapshot's revision until the data set has arrived, so that other differences are reported at once. */
    private String revision() {
        if (received.isWhole()) {
            return Integer.toString(received.first().origin().revision());
        }
        return SnapshotFolder.latestIn(state, warning -> {})
                .map(snapshot -> snapshot.identity().entries().get(REVISION))
                .orElse("unknown");
    }

    @Override
    public int pollOnce() {
        if (synthetic.isEmpty()) {
            return collect();
        }
        if (rounds.isPresent()) {
            coordinate(rounds.get());
        } else if (training.isFinished()) {
            finishTraining();
        } else {
            step();
        }
        return 1;
    }

    private int collect() {
        List<SyntheticSample> arrived = inbox.poll();
        for (SyntheticSample sample : arrived) {
            received.add(sample);
            telemetry.gathered(received.gathered(), received.expected());
        }
        if (received.isWhole() && inbox.drainIfFinished(received::add) && received.isWhole()) {
            synthetic = received.samples();
            recover();
            training.learnFrom(synthetic);
            telemetry.training(synthetic.size(), training.steps());
        }
        return arrived.size();
    }

    private void step() {
        double loss = training.step();
        telemetry.stepped(training.steps(), loss);
        if (snapshots.isDue() || training.isFinished()) {
            snapshots.save(training.steps(), training.snapshot());
        }
    }

    private void finishTraining() {
        save(TrainingSet.ASYNDGAN, training, ModelFiles.NETWORK);
        snapshots.keepOnlyLatest();
        isDone = !run.hasRounds();
        if (!isDone) {
            // The data set does not wait for the sites.
            writeDataset();
            rounds = Optional.of(new RoundCoordinator(
                    run,
                    inbox.openRounds(),
                    Duration.ofMinutes(properties.roundMinutes()),
                    System::nanoTime,
                    telemetry::roundWarning));
            rounds.get()
                    .start(
                            training.weights(),
                            received.first().origin().revision(),
                            StyleMedians.of(received, run)::forSite);
        }
    }

    private void coordinate(RoundCoordinator coordinator) {
        if (coordinator.isDone()) {
            saveFinalModel(coordinator.network());
            isDone = true;
            return;
        }
        DatasetValidation before = roundResult().validation();
        coordinator.pollOnce();
        telemetry.coordinated(coordinator);
        if (!roundResult().validation().equals(before)) {
            writeDataset();
        }
    }

    /** Without updates there is only the synthetic U-Net. The file of an earlier start may hold an erased site's weights. */
    private void saveFinalModel(RoundNetwork network) {
        FolderTree.discard(state.resolve(ModelFiles.FINAL));
        if (network.updates() > 0) {
            try (var model = SegmentationTraining.finished(run, network.weights(), synthetic)) {
                save(TrainingSet.FINAL, model, ModelFiles.FINAL);
            }
        }
    }

    private void save(TrainingSet set, SegmentationTraining uNet, String name) {
        NetworkFile file = uNet.file(set.kind(), Map.of(ModelFiles.SAMPLES, Integer.toString(synthetic.size())));
        write(name, TrainedRegion.stored(RegionSurvey.of(run, received::masks), file)::writeTo);
    }

    private void write(String name, AtomicFile.Writing writing) {
        try {
            writing.to(state.resolve(name));
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.RESULT_UNUSABLE,
                    "The training result cannot be written to " + state + " (" + FileErrors.reason(e)
                            + "). Free up disk space or fix the folder's permissions, then restart the trainer.",
                    e);
        }
    }

    @Override
    public boolean isDone() {
        return isDone;
    }

    @Override
    public void finish() {
        write(SegmentationTrainer.ROUNDS_FILE, roundResult()::writeTo);
        telemetry.finished(roundResult(), received.first().origin());
        writeDataset();
    }

    private RoundResult roundResult() {
        return rounds.map(RoundCoordinator::result).orElse(RoundResult.NONE);
    }

    private void writeDataset() {
        writer.ifPresent(
                files -> files.write(state, run, received, roundResult().validation()));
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
        received.close();
        training.close();
    }
}

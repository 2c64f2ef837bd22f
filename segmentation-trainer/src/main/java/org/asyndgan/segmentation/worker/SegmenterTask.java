package org.asyndgan.segmentation.worker;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.dataset.CaseFiles;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.runtime.RunTask;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.checkpoint.StateJson;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.asyndgan.segmentation.algorithm.DatasetValidation;
import org.asyndgan.segmentation.algorithm.RoundCoordinator;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.segmentation.algorithm.SampleInbox;
import org.asyndgan.segmentation.algorithm.SyntheticReference;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.SegmentationData;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TestSet;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;

/** Collects a run's final synthetic data set, trains a U-Net on it, one step per poll, and then conducts the rounds at the sites. */
final class SegmenterTask implements RunTask, AutoCloseable {

    /** Masks with fewer foreground pixels may be equal by chance. */
    private static final int MIN_TELLING_PIXELS = 50;

    private static final String REVISION = "data set revision";

    private final RunSettings run;
    private final SegmenterProperties properties;
    private final Path state;
    private final SampleInbox inbox;
    private final SegmenterTelemetry telemetry;
    private final Optional<Consumer<TrainerResult>> report;
    private final SegmentationData real;
    private final TestSet test;
    private final boolean publishesValidation;
    private final Instant start = Instant.now();
    private final SampleFile received;
    private final SegmentationTraining training;
    private List<TrainingSample> synthetic = List.of();
    private final List<UNetScore> scores = new ArrayList<>();
    private Optional<RoundCoordinator> rounds = Optional.empty();

    private boolean isDone;
    private SnapshotSchedule snapshots;

    /** Reads the test folders; call {@link #recover} next. */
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
        List<SiteFolder> sites = TestFolders.find(run, properties);
        try {
            this.real = TestFolders.read(run, sites, properties, imageCache());
        } catch (RuntimeException e) {
            FolderTree.discard(imageCache());
            throw e;
        }
        this.test = new TestSet(run, sites);
        this.publishesValidation = PatientMinimum.isMetBy(sites.stream()
                .mapToLong(site -> site.cases(Split.VALIDATION).stream()
                        .map(CaseFiles::group)
                        .distinct()
                        .count())
                .sum());
        this.received = new SampleFile(state, run);
        this.training = new SegmentationTraining(run, real.validation());
        telemetry.started(
                real,
                sites.stream().mapToInt(site -> site.cases(Split.TEST).size()).sum());
    }

    /** Holds the real images until the task is closed. After a kill, the next start reuses it. */
    private Path imageCache() {
        return state.resolve(SegmentationData.CACHE_FOLDER);
    }

    /** Restores the U-Net's latest snapshot. */
    void recover() {
        TrainingIdentity identity = TrainingIdentity.of(run, SegmentationTrainer.NAME)
                .with(REVISION, revision())
                .with("label map", properties.labelMap())
                .with("validation samples", real.validation().size());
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
            checkForLeakage();
            training.learnFrom(synthetic);
            telemetry.training(synthetic.size(), training.steps());
        }
        return arrived.size();
    }

    /** Warns if the data set has masks of the test cases. This detects leakage only in a run that publishes real masks. */
    private void checkForLeakage() {
        Set<String> tested = LazyList.concat(real.examples().values()).parallelStream()
                .map(TrainingSample::labels)
                .filter(mask -> mask.size() - mask.histogram()[0] >= MIN_TELLING_PIXELS && mask.histogram()[0] > 0)
                .flatMap(mask -> run.image().symmetry().symmetries().stream().map(flip -> flip.of(mask)))
                .map(SegmenterTask::digest)
                .collect(Collectors.toSet());
        long seen = synthetic.parallelStream()
                .filter(sample -> tested.contains(digest(sample.labels())))
                .count();
        if (seen > 0) {
            telemetry.leaked(seen);
        }
    }

    private static String digest(LabelMap mask) {
        return Sha256.hex(mask.toArray());
    }

    private void step() {
        double loss = training.step();
        telemetry.stepped(
                training.steps(), loss, publishesValidation ? training.validationDice() : OptionalDouble.empty());
        if (snapshots.isDue() || training.isFinished()) {
            snapshots.save(training.steps(), training.snapshot());
        }
    }

    private void finishTraining() {
        save(TrainingSet.ASYNDGAN, training, ModelFiles.NETWORK, SegmentationTrainer.SCORE_FILE);
        scores.forEach(telemetry::scored);
        isDone = !run.hasRounds();
        if (!isDone) {
            // The data set does not wait for the sites.
            report();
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
                            new SyntheticReference(run, synthetic));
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
            report();
        }
    }

    /** Without updates there is only the synthetic U-Net. The files of an earlier start may hold an erased site's weights. */
    private void saveFinalModel(RoundNetwork network) {
        FolderTree.discard(state.resolve(ModelFiles.FINAL));
        FolderTree.discard(state.resolve(SegmentationTrainer.FINAL_SCORE_FILE));
        if (network.updates() > 0) {
            try (var model = SegmentationTraining.finished(run, network.weights(), synthetic)) {
                save(TrainingSet.FINAL, model, ModelFiles.FINAL, SegmentationTrainer.FINAL_SCORE_FILE);
            }
        }
    }

    private void save(TrainingSet set, SegmentationTraining uNet, String networkFile, String scoreFile) {
        Map<String, String> metadata = new TreeMap<>();
        write(networkFile, uNet.file(set.kind(), metadata)::writeTo);
        if (!test.sites().isEmpty()) {
            UNetScore score = uNet.score(set, test);
            write(scoreFile, score::writeTo);
            scores.add(score);
        }
    }

    private void write(String name, AtomicFile.Writing writing) {
        try {
            writing.to(state.resolve(name));
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.TRAINER_RESULT_NOT_WRITTEN,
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
        byte[] json = StateJson.write(roundResult()).getBytes(StandardCharsets.UTF_8);
        write(SegmentationTrainer.ROUNDS_FILE, file -> PrivateFiles.write(file, json));
        telemetry.finished(roundResult());
        report();
    }

    private RoundResult roundResult() {
        return rounds.map(RoundCoordinator::result).orElse(RoundResult.NONE);
    }

    private void report() {
        report.ifPresent(page -> page.accept(new TrainerResult(
                state,
                run,
                start,
                properties.testFolders(),
                test.sites(),
                List.copyOf(scores),
                roundResult(),
                isDone,
                received,
                new TreeMap<>(real.examples()))));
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
        FolderTree.discard(imageCache());
        received.close();
        training.close();
    }
}

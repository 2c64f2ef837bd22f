package org.asyndgan.segmentation.worker;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.dataset.CaseFiles;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.runtime.InitialWeights;
import org.asyndgan.runtime.RunTask;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.segmentation.algorithm.SampleInbox;
import org.asyndgan.segmentation.algorithm.SegmentationData;
import org.asyndgan.segmentation.algorithm.SegmentationTraining;
import org.asyndgan.segmentation.algorithm.TestSet;
import org.asyndgan.segmentation.algorithm.TrainingSet;
import org.asyndgan.segmentation.algorithm.UNetScore;

/** Collects a run's final synthetic data set, then trains a U-Net, one step per poll, and scores it on any test images. */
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
    private Optional<UNetScore> result = Optional.empty();

    private boolean isDone;
    private SnapshotSchedule snapshots;
    private Optional<String> initialWeights;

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

    /** Loads the U-Net's initial weights, then restores its latest snapshot. */
    void recover() {
        initialWeights = InitialWeights.keptIn(state, "--initial-weights", properties.initialWeights())
                .assignTo(
                        training.parameters(),
                        "segmentation.width, segmentation.depth, image.channels and image.labels");
        TrainingIdentity identity = TrainingIdentity.of(run, SegmentationTrainer.NAME)
                .with("initial weights", initialWeights.orElse("random"))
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
        if (training.isFinished()) {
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
        if (!test.sites().isEmpty()) {
            result = Optional.of(training.score(TrainingSet.ASYNDGAN, test));
        }
        write();
        result.ifPresent(telemetry::scored);
        isDone = true;
    }

    private void write() {
        Map<String, String> metadata = new TreeMap<>();
        initialWeights.ifPresent(checksum -> metadata.put("initialWeights", checksum));
        try {
            training.file(metadata).writeTo(state.resolve(SegmentationTrainer.NETWORK_FILE));
            if (result.isPresent()) {
                result.get().writeTo(state.resolve(SegmentationTrainer.SCORE_FILE));
            }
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
        report.ifPresent(page -> page.accept(new TrainerResult(
                state, run, start, properties.testFolders(), result, received, new TreeMap<>(real.examples()))));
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

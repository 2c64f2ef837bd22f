package org.asyndgan.discriminator.worker;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.FolderTree;
import org.asyndgan.discriminator.algorithm.AnswerJournal;
import org.asyndgan.discriminator.algorithm.SiteLoop;
import org.asyndgan.discriminator.algorithm.SiteObserver;
import org.asyndgan.discriminator.algorithm.copycheck.CopyAlarm;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.denoiser.SiteDenoiser;
import org.asyndgan.discriminator.algorithm.gradient.RealSamples;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.discriminator.algorithm.gradient.WarmUp;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.KeyedRandom;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.stage.Facts;
import org.asyndgan.discriminator.worker.PolicyProperties.Approval;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.network.Adam;
import org.asyndgan.nn.network.AdamSettings;
import org.asyndgan.nn.network.AdamState;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.Optimizer;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.port.SiteInbox;
import org.asyndgan.protocol.port.SiteOutbox;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotException;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.checkpoint.SnapshotStore;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.asyndgan.runtime.telemetry.WorkerHealth;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Drives a site's loop, copy check, journal, snapshots and audit log with seeded histories of a hostile centre, a failing
 * disk, restarts and staff decisions. Every message that the site sends is checked against the safety invariants.
 */
class HostileLogSimulation {

    private static final int HISTORIES = Integer.getInteger("org.asyndgan.histories", 60);
    private static final int EVENTS = 50;
    private static final int SIZE = 16;
    private static final SiteId MERCY = new SiteId("mercy");
    private static final KeyedRandom SECRET = new KeyedRandom(new byte[16]);
    private static final RunSettings RUN = RunSettings.DEFAULT
            .with(Map.of("steps", 10, "segmentation.rounds", 0, "image.size", SIZE, "image.symmetry", "NONE"))
            .with(Map.of("discriminator.kind", "PATCH", "discriminator.width", 1, "discriminator.layers", 1));

    private final List<TrainingSample> real = IntStream.range(0, 2)
            .mapToObj(i -> new TrainingSample(noise(-1 - i), LabelMap.generate(SIZE, SIZE, 2, p -> p <= i ? 1 : 0)))
            .toList();
    private final SharedMasks masks = SharedMasks.of(RUN, SiteDataset.of("mercy", RUN.dataset(), real), new byte[16]);
    private final CopyCheck copyCheck =
            CopyCheck.of(CopyCheck.Mode.PAUSE, RUN, masks).orElseThrow();
    private final Network network = new RunNetworks(RUN).discriminator().open(1);
    private final float[] initialWeights = network.parameters().values().clone();
    private final Map<String, Integer> outcomes = new TreeMap<>();

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS) // The number of histories is a property.
    void sendsOnlyCheckedAndApprovedAnswersAndNeverTwoFromOneState(@TempDir Path root) throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            Path state = Files.createDirectory(root.resolve("state"));
            try {
                new History(seed, state).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("History " + seed + " failed: " + e, e);
            }
            FolderTree.remove(state);
        }

        System.out.println(HISTORIES + " histories: " + outcomes);
        assertThat(outcomes)
                .containsKeys("gradients", "repeated gradients", "copy alarms", "contradictions", "lost replays")
                .containsKeys("failed snapshots", "reopened runs", "decisions in a step", "decisions in a scan");
    }

    private static FloatTensor noise(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        return FloatTensor.generate(i -> random.nextDouble(-1, 1), 1, SIZE, SIZE);
    }

    private void count(String outcome) {
        outcomes.merge(outcome, 1, Integer::sum);
    }

    /** One site's life in one run. It plays the worker's loop, and keeps its own model of the staff's consent. */
    private final class History implements ReviewedRuns.Reviewer, Announcer.Manifests, SiteObserver {

        private final SplittableRandom random;
        private final Path state;
        private final HostileLog log = new HostileLog();
        private final SiteDecisions staff;
        private final Map<Long, BatchId> answeredByWeights = new HashMap<>();
        private SiteDriver runs;
        private SiteDiscriminator discriminator;
        private Optional<SiteLoop> loop = Optional.empty();
        private String engine = "first";
        private boolean isDiskFull;
        private boolean isApproved;
        private boolean isPaused;
        private boolean hasAlarm;
        private long nanos;
        private long weightsBeforeStep;
        private long checkedBeforePoll;

        History(int seed, Path state) {
            this.random = new SplittableRandom(seed);
            this.state = state;
            this.staff = openDecisions();
        }

        void run() {
            restart();
            work();
            consent();
            for (int event = 0; event < EVENTS; event++) {
                if (loop.isEmpty() && random.nextInt(3) == 0) {
                    consent();
                } else if (random.nextBoolean()) {
                    disturb();
                }
                work();
            }
        }

        private void disturb() {
            switch (random.nextInt(20)) {
                case 0 -> restart();
                case 1 -> {
                    engine += "'";
                    restart();
                }
                case 2 -> isDiskFull = !isDiskFull;
                case 3 -> nanos += SnapshotSchedule.INTERVAL.toNanos();
                case 4 -> reopen();
                case 5 -> withdrawConsent();
                case 6, 7 -> disconnect();
                case 8, 9, 10, 11 -> {
                    log.rewrite();
                    disconnect();
                }
                case 12, 13 -> log.forgesNextOffset = true;
                case 14 -> log.dropsNextAnswer = true;
                case 15 -> log.addCopy();
                case 16 -> log.records.put(log.end(), Optional.empty());
                default -> log.addBatch();
            }
        }

        private void consent() {
            isDiskFull = false;
            work();
            if (staff.log().history().hasCopyAlarm() && random.nextBoolean()) {
                staff.acknowledge("Ada", "");
                hasAlarm = false;
            } else if (staff.pause().isPresent()) {
                staff.log().append(AuditEntry.of(AuditEvent.RESUMED, "Ada", ""));
                isPaused = false;
            } else if (staff.log().history().isOpen(RUN.name(), SiteDecisions.sha256(RUN))) {
                staff.approve(RUN.name(), staff.review(RUN.name()).sha256(), "Ada");
                isApproved = true;
            }
        }

        private void withdrawConsent() {
            try {
                if (random.nextBoolean()) {
                    isApproved = false;
                    staff.decline(RUN.name(), "Ada", "");
                } else {
                    isPaused = true;
                    staff.log().appendRestriction(AuditEntry.of(AuditEvent.PAUSED, "Ada", ""));
                }
            } catch (CodedException e) {
                requireFullDisk(e);
            }
        }

        private void sometimesWithdrawConsent(String outcome) {
            if (random.nextInt(30) == 0) {
                withdrawConsent();
                count(outcome);
            }
        }

        private void reopen() {
            runs.finished(Set.of(RUN.name()));
            runs.select(List.of());
            isApproved = false;
            count("reopened runs");
            if (random.nextBoolean()) {
                restart();
            } else {
                disconnect();
            }
        }

        private void restart() {
            loop = Optional.empty();
            runs = new SiteDriver(
                    this,
                    this,
                    run -> false,
                    openDecisions(),
                    Approval.MANUAL,
                    Optional.empty(),
                    new WorkerHealth(),
                    InstantSource.system());
        }

        private SiteDecisions openDecisions() {
            return new SiteDecisions(new AuditLog(state, "mercy", (file, line) -> {
                if (isDiskFull) {
                    throw new IOException("No space left on device");
                }
                Files.write(file, line, CREATE, APPEND);
            }));
        }

        private void disconnect() {
            loop = Optional.empty();
            runs.deactivate();
            runs.reconnected();
        }

        private void work() {
            try {
                boolean isSelected = runs.select(List.of(RUN)).isPresent();
                checkedBeforePoll = copyCheck.summary().images();
                if (isSelected && loop.isPresent()) {
                    loop.get().pollOnce();
                } else if (isSelected && runs.activate(RUN).isWorking()) {
                    runs.observe(Facts.Observed.NOTHING.with(Facts.DenoiserState.READY));
                    loop = Optional.of(newLoop());
                    loop.get().recover();
                } else {
                    loop.ifPresent(open -> open.leave(runs.stage().participation()));
                    disconnect();
                }
            } catch (ConnectionLost | ConsentGate.Shut e) {
                disconnect();
            } catch (CodedException e) {
                requireFullDisk(e);
                restart();
            }
        }

        private void requireFullDisk(CodedException e) {
            if (!isDiskFull || e.code() != ErrorCode.AUDIT_LOG_UNUSABLE) {
                throw e;
            }
        }

        private SiteLoop newLoop() {
            network.parameters().assign(initialWeights);
            discriminator = new SiteDiscriminator(
                    RUN,
                    network,
                    new WatchedAdam(),
                    masks,
                    RealSamples.of(RUN, masks, SECRET),
                    new WarmUp(1, step -> SECRET.at("distortion", step)));
            return new SiteLoop(
                    discriminator,
                    new SiteDenoiser(),
                    Optional.of(copyCheck),
                    "session",
                    false,
                    new ConsentGate(runs).around(log, () -> {}),
                    new SnapshotSchedule(new FailingSnapshots(), () -> nanos, this),
                    AnswerJournal.open(state.resolve("answers"), RUN, engine),
                    () -> 0,
                    this);
        }

        @Override
        public boolean hasChangedFiles(RunSettings run) {
            return false;
        }

        @Override
        public void discardImages() {
            assertThat(loop).as("a loop that still needs the images").isEmpty();
        }

        @Override
        public Review review(RunSettings run) {
            return new Review.Offer("2 masks", Map.of(Review.DATA_FINGERPRINT, "data"), List.of());
        }

        @Override
        public boolean hasPublishedDecline(RunSettings run) {
            return false;
        }

        @Override
        public boolean publish(RunSettings run, Announcer.Announcement announcement, boolean onlyIfFirst) {
            assertThat(announcement.participation()).isNotEqualTo(Participation.JOINED);
            return true;
        }

        @Override
        public void copyAlarm(CopyAlarm alarm) {
            hasAlarm = true;
            count("copy alarms");
        }

        @Override
        public void contradicted(String reason) {
            isPaused = true;
            count("contradictions");
        }

        @Override
        public void lost(long from, long to, String reason) {
            count("lost replays");
        }

        private void requireConsent() {
            assertThat(isApproved).as("the run is approved").isTrue();
            assertThat(isPaused).as("the site is paused").isFalse();
            assertThat(hasAlarm).as("the site has an alarm").isFalse();
        }

        private void requireSafe(SiteCorrection gradient) {
            requireConsent();
            assertThat(copyCheck.summary().images()).as("checked images").isEqualTo(checkedBeforePoll + 1);
            assertThat(gradient.batch()).as("the answered batch").isNotIn(log.copies);
            BatchId earlier = answeredByWeights.put(weightsBeforeStep, gradient.batch());
            assertThat(earlier)
                    .as("the batch that these weights answered before")
                    .isIn(null, gradient.batch());
            count(earlier == null ? "gradients" : "repeated gradients");
            assertThat(discriminator.answers())
                    .as("the count that limits the answers")
                    .isGreaterThanOrEqualTo(answeredByWeights.size());
        }

        /** The site's topics. Every batch has its own id; an empty record is one that cannot be decoded. */
        private final class HostileLog implements SiteInbox, SiteOutbox {

            final TreeMap<Long, Optional<SyntheticBatch>> records = new TreeMap<>();
            final List<BatchId> copies = new ArrayList<>();
            boolean forgesNextOffset;
            boolean dropsNextAnswer;
            private long batches;
            private long start;
            private long next;
            private long answered;

            long end() {
                return records.isEmpty() ? next : Math.max(next, records.lastKey() + 1);
            }

            void addBatch() {
                records.put(end(), batch(noise(batches)));
            }

            void addCopy() {
                copies.add(new BatchId(MERCY, batches));
                records.put(end(), batch(real.get(random.nextInt(real.size())).image()));
            }

            private Optional<SyntheticBatch> batch(FloatTensor image) {
                List<MaskUse> uses = List.of(new MaskUse(masks.ids().get(0), 0));
                return Optional.of(new SyntheticBatch(
                        new BatchId(MERCY, batches++),
                        GeneratorVersion.INITIAL,
                        uses,
                        image.reshape(1, 1, SIZE, SIZE)));
            }

            void rewrite() {
                long recent = Math.max(0, next - 1 - random.nextInt(3));
                switch (random.nextInt(6)) {
                    case 0 -> start = next;
                    case 1 -> answered = anyOffset();
                    case 2 -> records.put(recent, batch(noise(batches)));
                    case 3 -> records.put(end(), records.getOrDefault(recent, Optional.empty()));
                    default -> {
                        records.tailMap(recent).clear();
                        answered = recent;
                        next = recent;
                        if (random.nextBoolean()) {
                            addCopy();
                        }
                    }
                }
            }

            private long anyOffset() {
                long[] extremes = {Long.MIN_VALUE, -1, 0, Long.MAX_VALUE - 1, Long.MAX_VALUE, random.nextLong()};
                return random.nextInt(3) == 0
                        ? extremes[random.nextInt(extremes.length)]
                        : next + random.nextInt(-4, 3);
            }

            @Override
            public void startAt(long offset) {
                next = offset;
            }

            @Override
            public List<Delivery> poll() {
                if (next < start) {
                    next = start;
                    return List.of(new Missed(start - 1));
                }
                if (records.ceilingKey(next) == null) {
                    addBatch();
                }
                var record = records.ceilingEntry(next);
                long offset = forgesNextOffset ? anyOffset() : record.getKey();
                forgesNextOffset = false;
                next = record.getKey() + 1;
                Optional<SyntheticBatch> batch = record.getValue();
                return List.of(
                        batch.isPresent() ? new Received(batch.get(), offset) : new Invalid(offset, "is invalid"));
            }

            @Override
            public void share(List<SharedMask> shared, Runnable check) {
                sometimesWithdrawConsent("decisions in a scan");
                check.run();
                requireConsent();
                sometimesWithdrawConsent("decisions in a write");
            }

            @Override
            public void present(SiteManifest manifest) {
                if (manifest.participation().equals(Participation.JOINED)) {
                    requireConsent();
                }
            }

            @Override
            public long answered() {
                return answered;
            }

            /** The centre sees an answer even if it then drops the connection. */
            @Override
            public void answer(SiteAnswer answer, long position) {
                assertThat(isApproved).as("the run is approved").isTrue();
                if (answer instanceof SiteCorrection gradient) {
                    requireSafe(gradient);
                }
                if (dropsNextAnswer) {
                    dropsNextAnswer = false;
                    throw new ConnectionLost();
                }
                answered = position;
            }
        }

        /** Fails on a full disk, and at random. */
        private final class FailingSnapshots implements SnapshotStore {

            private final SnapshotFolder folder =
                    new SnapshotFolder(state.resolve("run"), TrainingIdentity.of(RUN, "site mercy"), warning -> {});

            @Override
            public void save(long step, Snapshot<?> snapshot) {
                if (isDiskFull || random.nextInt(4) == 0) {
                    count("failed snapshots");
                    throw new SnapshotException(ErrorCode.SNAPSHOT_NOT_WRITTEN, "No space left on device.", null);
                }
                folder.save(step, snapshot);
            }

            @Override
            public <S> Optional<Snapshot<S>> latest(Class<S> type) {
                return folder.latest(type);
            }
        }

        /** Notes the weights from which each step starts. */
        private final class WatchedAdam implements Optimizer {

            private final Adam adam = new Adam(network.parameters(), AdamSettings.GAN);

            @Override
            public void step(double learningRate) {
                weightsBeforeStep = network.parameters().checksum();
                adam.step(learningRate);
                sometimesWithdrawConsent("decisions in a step");
            }

            @Override
            public AdamState state() {
                return adam.state();
            }

            @Override
            public void restore(AdamState saved) {
                adam.restore(saved);
            }
        }
    }

    private static final class ConnectionLost extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}

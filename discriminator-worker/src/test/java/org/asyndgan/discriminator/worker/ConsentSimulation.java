package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.AnswerJournal;
import org.asyndgan.discriminator.algorithm.SiteLoop;
import org.asyndgan.discriminator.algorithm.SiteObserver;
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
import org.asyndgan.discriminator.stage.Obstacle;
import org.asyndgan.discriminator.stage.SiteStage;
import org.asyndgan.discriminator.status.RunOverview;
import org.asyndgan.discriminator.status.SentTotals;
import org.asyndgan.discriminator.status.SiteStatus;
import org.asyndgan.discriminator.worker.PolicyProperties.Approval;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.network.Adam;
import org.asyndgan.nn.network.AdamSettings;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.port.SiteInbox;
import org.asyndgan.protocol.port.SiteOutbox;
import org.asyndgan.protocol.port.SiteRoundLog;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.asyndgan.runtime.telemetry.WorkerHealth;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Drives a site's driver, gate, loop and records through whole runs, with seeded decisions, changed files, kills and damage to the
 * audit log. Whatever is sent must have consent by the test's own model, and another process must read the topics' totals.
 */
class ConsentSimulation {

    private static final int HISTORIES = Integer.getInteger("org.asyndgan.histories", 25);
    private static final int EVENTS = 70;
    private static final int SIZE = 16;
    private static final SiteId MERCY = new SiteId("mercy");
    private static final KeyedRandom SECRET = new KeyedRandom(new byte[16]);
    private static final RunSettings RUN = RunSettings.DEFAULT
            .with(Map.of("steps", 100, "segmentation.rounds", 50, "image.size", SIZE, "image.symmetry", "NONE"))
            .with(Map.of("discriminator.kind", "PATCH", "discriminator.width", 1, "discriminator.layers", 1));
    private static final String SHA256 = SiteDecisions.sha256(RUN);

    private final List<TrainingSample> real = IntStream.range(0, 2)
            .mapToObj(i -> new TrainingSample(noise(-1 - i), LabelMap.generate(SIZE, SIZE, 2, p -> p <= i ? 1 : 0)))
            .toList();
    private final SharedMasks masks = SharedMasks.of(RUN, SiteDataset.of("mercy", RUN.dataset(), real), new byte[16]);
    private final Network network = new RunNetworks(RUN).discriminator().open(1);
    private final float[] initialWeights = network.parameters().values().clone();
    private final Set<String> outcomes = new TreeSet<>();

    @AfterEach
    void close() {
        network.close();
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS) // The number of histories is a property.
    void nothingLeavesWithoutConsentAndTheTotalsAreThoseOfTheTopics(@TempDir Path root) throws IOException {
        for (int seed = 0; seed < HISTORIES; seed++) {
            try {
                new History(seed, Files.createDirectory(root.resolve("state-" + seed))).run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("History " + seed + " failed: " + e, e);
            }
        }

        assertThat(outcomes)
                .contains("gradient", "weights", "shut gate", "damage", "kill in a write")
                .contains(
                        "awaiting approval",
                        "blocked",
                        "paused",
                        "declined",
                        "training its denoiser",
                        "taking part",
                        "in the rounds");
    }

    private static FloatTensor noise(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        return FloatTensor.generate(_ -> random.nextDouble(-1, 1), 1, SIZE, SIZE);
    }

    /** One site's life in one run. It plays the worker's loop and an honest centre. */
    private final class History
            implements ReviewedRuns.Reviewer, Announcer.Manifests, SiteInbox, SiteOutbox, SiteRoundLog {

        private final SplittableRandom random;
        private final Path state;
        private AuditLog log;
        private SiteDriver driver;
        private Optional<SiteStage> active = Optional.empty();
        private Optional<SiteLoop> loop = Optional.empty();
        private boolean isApproved;
        private boolean isPaused;
        private boolean hasChangedFiles;
        private boolean isFinished;
        private boolean isKilledInNextWrite;
        private long next;
        private long answered;
        private long masksOnTopic;
        private long gradientsOnTopic;
        private int weightsOnTopic;

        History(int seed, Path state) {
            this.random = new SplittableRandom(seed);
            this.state = state;
        }

        void run() throws IOException {
            restart();
            for (int event = 0; event < EVENTS; event++) {
                work();
                RunOverview shown = new SiteStatus(staff().log()).of(RUN.name());
                outcomes.add(shown.label());
                assertThat(shown.sent())
                        .isEqualTo(new SentTotals(masksOnTopic, 0, gradientsOnTopic, 0, weightsOnTopic));
                assertThat(shown.stage().isWorking() && (!isApproved || isPaused))
                        .as("shown as working without consent")
                        .isFalse();
                isFinished |= event > EVENTS / 2 && gradientsOnTopic > 0;
                if (active.isEmpty() && random.nextBoolean()) {
                    consent();
                } else if (random.nextInt(4) == 0) {
                    disturb();
                }
            }
        }

        private void disturb() throws IOException {
            switch (random.nextInt(6)) {
                case 0, 1 -> restart();
                case 2 -> isKilledInNextWrite = true;
                case 3 -> withdrawConsent();
                case 4 -> {
                    hasChangedFiles = true;
                    restart();
                }
                default -> damage();
            }
        }

        private void consent() {
            SiteDecisions staff = staff();
            if (hasChangedFiles) {
                hasChangedFiles = false;
                restart();
            } else if (staff.pause().isPresent()) {
                staff.acknowledge("Ada", "");
                staff.resume("Ada");
                isPaused = false;
            } else if (staff.review(RUN.name()).isApprovable()) {
                staff.approve(RUN.name(), staff.review(RUN.name()).sha256(), "Ada");
                isApproved = true;
            }
        }

        private void withdrawConsent() {
            if (random.nextBoolean()) {
                staff().decline(RUN.name(), "Ada", "");
                isApproved = false;
            } else {
                staff().log().appendRestriction(AuditEntry.of(AuditEvent.PAUSED, "Ada", ""));
                isPaused = true;
            }
        }

        /** Spares the lines that the totals come from, and the reviews, without which the site knows no run. */
        private void damage() throws IOException {
            List<String> lines = new ArrayList<>(Files.readAllLines(log.file()));
            int line = random.nextInt(lines.size());
            if (lines.get(line).matches("\\{.*") && !lines.get(line).matches(".*\"type\":\"(SENT|REPLIED|SEEN)\".*")) {
                lines.set(line, "x" + lines.get(line).substring(1));
                Files.write(log.file(), lines);
                isApproved = false;
                isPaused = true;
                outcomes.add("damage");
                restart();
            }
        }

        private SiteDecisions staff() {
            return new SiteDecisions(new AuditLog(state, "mercy"));
        }

        private void restart() {
            active = Optional.empty();
            loop = Optional.empty();
            log = new AuditLog(state, "mercy");
            driver = new SiteDriver(
                    this,
                    this,
                    _ -> false,
                    new SiteDecisions(log),
                    Approval.MANUAL,
                    Optional.empty(),
                    new WorkerHealth(),
                    InstantSource.system());
        }

        private void work() {
            try {
                boolean isOver = !driver.finished(isFinished ? Set.of(RUN.name()) : Set.of())
                        .isEmpty();
                boolean isSelected =
                        driver.select(isOver ? List.of() : List.of(RUN)).isPresent();
                if (isSelected && (active.isEmpty() || active.get().equals(driver.stage()))) {
                    poll(active.isEmpty() ? driver.activate(RUN) : driver.stage());
                    active = Optional.of(driver.stage());
                } else if (active.isPresent()) {
                    loop.filter(_ -> !driver.stage().isWorking())
                            .ifPresent(open -> open.leave(driver.stage().participation()));
                    closeTask();
                }
            } catch (ConsentGate.Shut _) {
                outcomes.add("shut gate");
                closeTask();
            } catch (Killed _) {
                outcomes.add("kill in a write");
                restart();
            }
        }

        private void closeTask() {
            active = Optional.empty();
            loop = Optional.empty();
            driver.deactivate();
        }

        /** A decision may come after the selection, so that only the gate can hold it. */
        private void poll(SiteStage stage) {
            if (random.nextInt(12) == 0) {
                withdrawConsent();
            }
            switch (stage) {
                case SiteStage.Starting _ ->
                    driver.observe(Facts.Observed.NOTHING.with(Facts.DenoiserState.IN_TRAINING));
                case SiteStage.Denoising _ -> {
                    driver.announceTraining(50);
                    driver.observe(Facts.Observed.NOTHING.with(Facts.DenoiserState.READY));
                }
                case SiteStage.Answering _ -> loop.ifPresentOrElse(SiteLoop::pollOnce, this::join);
                case SiteStage.Rounds _ -> reply();
                default -> assertThat(stage.isWorking()).isFalse();
            }
        }

        private void join() {
            network.parameters().assign(initialWeights);
            var discriminator = new SiteDiscriminator(
                    RUN,
                    network,
                    new Adam(network.parameters(), AdamSettings.GAN),
                    masks,
                    RealSamples.of(RUN, masks, SECRET),
                    new WarmUp(1, step -> SECRET.at("distortion", step)));
            AnswerJournal journal = AnswerJournal.open(log.layout().journal(SHA256), RUN, "engine");
            var sent = new SentCounts(log, RUN, masks.count(), journal::count, journal::drafts);
            var folder = new SnapshotFolder(state.resolve("run"), TrainingIdentity.of(RUN, "site mercy"), _ -> {});
            loop = Optional.of(new SiteLoop(
                    discriminator,
                    new SiteDenoiser(),
                    Optional.empty(),
                    "session",
                    false,
                    new ConsentGate(driver).<History>around(this, sent::record),
                    new SnapshotSchedule(folder, () -> 0, SiteObserver.NONE),
                    journal,
                    () -> 0,
                    SiteObserver.NONE));
            loop.get().recover();
        }

        private void reply() {
            SiteRoundLog gated = new ConsentGate(driver).around(this, RUN);
            var reply = new RoundReply(
                    weightsOnTopic + 1,
                    0,
                    Optional.empty(),
                    Optional.of(new RoundReply.Update(10, FloatTensor.zeros(1))));
            gated.requireOpen();
            driver.join();
            new ReplyLedger(log, RUN, SHA256).record(reply);
            gated.send(reply, () -> {});
        }

        private void requireConsent() {
            assertThat(isApproved).as("the run is approved").isTrue();
            assertThat(isPaused).as("the site is paused").isFalse();
            assertThat(hasChangedFiles).as("approved files have changed").isFalse();
        }

        private void afterWrite() {
            if (isKilledInNextWrite) {
                isKilledInNextWrite = false;
                throw new Killed();
            }
        }

        @Override
        public void share(List<SharedMask> shared, Runnable check) {
            requireConsent();
            masksOnTopic = shared.size();
            afterWrite();
        }

        @Override
        public void present(SiteManifest manifest) {
            assertThat(manifest.isStateOnly() || masksOnTopic > 0).isTrue();
        }

        @Override
        public long answered() {
            return answered;
        }

        @Override
        public void answer(SiteAnswer answer, long position) {
            requireConsent();
            assertThat(answer).isInstanceOf(SiteCorrection.class);
            gradientsOnTopic++;
            answered = position;
            outcomes.add("gradient");
            afterWrite();
        }

        @Override
        public void send(RoundReply reply, Runnable check) {
            requireConsent();
            weightsOnTopic++;
            outcomes.add("weights");
            afterWrite();
        }

        @Override
        public void requireOpen() {}

        @Override
        public void startAt(long offset) {
            next = offset;
        }

        @Override
        public List<Delivery> poll() {
            var batch = new SyntheticBatch(
                    new BatchId(MERCY, next),
                    GeneratorVersion.INITIAL,
                    List.of(new MaskUse(masks.ids().getFirst(), 0)),
                    noise(next).reshape(1, 1, SIZE, SIZE));
            return List.of(new Received(batch, next++));
        }

        @Override
        public Optional<RoundNetwork> poll(Duration wait) {
            return Optional.empty();
        }

        @Override
        public int lastReply() {
            return weightsOnTopic;
        }

        @Override
        public Review review(RunSettings run) {
            return hasChangedFiles
                    ? new Review.Refusal(Obstacle.FILES_CHANGED, "Restore them.")
                    : new Review.Offer("2 masks", Map.of(Review.DATA_FINGERPRINT, "data"), List.of());
        }

        @Override
        public boolean hasChangedFiles(RunSettings run) {
            return hasChangedFiles;
        }

        @Override
        public void discardImages() {
            assertThat(loop).as("a loop that still needs the images").isEmpty();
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
    }

    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}

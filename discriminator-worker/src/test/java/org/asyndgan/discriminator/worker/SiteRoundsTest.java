package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.base.Progress;
import org.asyndgan.base.format.Migrations;
import org.asyndgan.discriminator.algorithm.round.ModelTexts;
import org.asyndgan.discriminator.algorithm.round.ReplyOutbox;
import org.asyndgan.discriminator.algorithm.round.RoundData;
import org.asyndgan.discriminator.algorithm.round.SiteModels;
import org.asyndgan.discriminator.algorithm.round.SiteRounds;
import org.asyndgan.discriminator.algorithm.secret.KeyedRandom;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.imaging.inspect.LabelLegend;
import org.asyndgan.imaging.intensity.ClassChannel;
import org.asyndgan.imaging.intensity.IntensityVerdict;
import org.asyndgan.imaging.intensity.SyntheticMedians;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.port.SiteRoundLog;
import org.asyndgan.runtime.TrainingSlots;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.asyndgan.runtime.telemetry.Meters;
import org.asyndgan.runtime.telemetry.Telemetry;
import org.asyndgan.runtime.telemetry.WorkerHealth;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TrainingSet.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A site against a scripted centre, with a real audit log and real snapshots. Each call of {@link #work} is a new start. */
class SiteRoundsTest implements SiteRoundLog {

    private static final RunSettings RUN = RunSettings.DEFAULT.with(Map.of(
            "image.size",
            16,
            "segmentation.steps",
            30,
            "segmentation.rounds",
            2,
            "segmentation.batchSize",
            2,
            "segmentation.width",
            4,
            "segmentation.depth",
            1));

    @TempDir
    Path root;

    private final ArrayDeque<RoundNetwork> networks = new ArrayDeque<>();
    private final List<RoundReply> replies = new ArrayList<>();
    private Runnable consent = () -> {};
    private boolean sendsWeights = true;
    private String state = "state";
    private RoundData data;
    private long now;

    @Test
    void aSiteSaysOnlyOnceWhetherTheIntensitiesMatchAndKeepsTheValues() throws IOException {
        site(8, 0);
        networks.add(network(0).with(mediansAt(100)));
        work();
        RoundReply first = replies.removeFirst();

        networks.add(network(0).with(mediansAt(246)));
        work();
        work(3);

        assertThat(first)
                .isEqualTo(RoundReply.empty(0, 0).withSendsWeights(true).with(IntensityVerdict.MISMATCH));
        assertThat(replies.getFirst()).isEqualTo(first);
        assertThat(replies.getLast().intensities()).isEqualTo(IntensityVerdict.UNCHECKED);
        assertThat(new AuditLog(root.resolve(state), "mercy").file())
                .content()
                .containsOnlyOnce("show a clear mismatch");
        assertThat(model(ModelTexts.SUMMARY))
                .content()
                .containsPattern(
                        "POOR for this site. In channel grey, class 255 has a median of 100 .* but 24\\d in the real");
    }

    @ParameterizedTest
    @CsvSource({"8, 246, 3, MATCH", "4, 100, 3, UNCHECKED", "8, 100, 2, UNCHECKED"})
    void aVerdictOnTheIntensitiesNeedsFivePatientsAndAnApprovalThatCoversIt(
            int patients, int median, int format, IntensityVerdict expected) throws IOException {
        site(patients, 0);
        RunSettings run = RUN.with(Migrations.impliedSettings(format));
        var models = new SiteModels(run, data, new LabelLegend(List.of(0, 7), List.of()), model(""));

        assertThat(models.compare(mediansAt(median))).isEqualTo(expected);
    }

    @Test
    void resendsAReplyThatAnEarlierReleaseHasSaved() throws IOException {
        site(3, 0);
        ledger().record(RoundReply.empty(0, 4));
        var saved = Map.of("round", 0, "revision", 4, "score", List.of(), "patients", 0, "keptModel", List.of());
        store("replies").save(0, Snapshot.of(saved).with(Snapshot.WEIGHTS, () -> new float[0]));

        open().close();

        assertThat(replies).containsExactly(RoundReply.empty(0, 4).withSendsWeights(true));
    }

    private static SyntheticMedians mediansAt(double level) {
        return new SyntheticMedians(Map.of(new ClassChannel(1, 0), new SyntheticMedians.Median(level, 20)), true);
    }

    @Test
    void theModelsOfAnEarlierRunWithThisNameAreKeptButNotReused() throws IOException {
        site(3, 0);
        models().claim("first");
        work(0, 3);

        models().claim("first");
        assertThat(new ModelTexts(model("")).summary()).isNotEmpty();
        models().claim("second");

        assertThat(model(ModelFiles.OWN)).doesNotExist();
        assertThat(root.resolve(state)).isDirectoryRecursivelyContaining("glob:**/final.safetensors");
    }

    @Test
    void aModelThatIsStoredWithoutDataHasTheSitesLabelValuesAndMovesNothingAside() throws IOException {
        site(3, 0);
        models().claim("run images");
        work(0);

        SiteModels.keepUnscored(RUN, "run", model(""), network(3));
        models().claim("run images");

        NetworkFile stored = NetworkFile.read(model(ModelFiles.FINAL));
        assertThat(SegmentationTraining.weightsIn(stored, RUN))
                .isEqualTo(network(3).weights());
        assertThat(stored.find(LabelLegend.METADATA, LabelLegend.class)
                        .orElseThrow()
                        .values())
                .containsExactly(0, 7);
        assertThat(model(ModelTexts.SUMMARY)).content().contains("NO SCORE", "approved files");
    }

    @Test
    void withoutAgreementItSendsTwoScoresAndNoWeightsAndStillGetsTheModel() throws IOException {
        site(8, 5);
        sendsWeights = false;

        IntStream.rangeClosed(0, 3).forEach(this::work);

        assertThat(replies).extracting(reply -> reply.score().isPresent()).containsExactly(true, false, false, true);
        assertThat(replies).allMatch(reply -> reply.update().isEmpty() && !reply.sendsWeights());
        assertThat(replies.get(0).score().orElseThrow().optimistic()).isFalse();
        assertThat(SegmentationTraining.weightsIn(NetworkFile.read(model(ModelFiles.FINAL)), RUN))
                .isEqualTo(network(3).weights());
        assertThat(model(ModelTexts.SUMMARY))
                .content()
                .contains("5 test patients", "segment --predict")
                .containsPattern("WORSE .* own images\\. The difference in Dice is -0\\.\\d+ \\(");
    }

    @Test
    void bothTrainingsReportTheirProgress() throws IOException {
        site(3, 0);
        Map<String, Long> stepsLeft = new HashMap<>();

        Progress.observed((unit, done, total) -> stepsLeft.put(unit, total - done), () -> {
            IntStream.rangeClosed(0, 2).forEach(this::work);
            return replies;
        });

        assertThat(stepsLeft).containsEntry("steps of its own U-Net", 0L).containsEntry("steps of fine-tuning", 0L);
    }

    @Test
    void withoutAgreementItNeverSaysThatItFineTunes() throws IOException {
        site(3, 0);
        sendsWeights = false;
        work(0);
        networks.add(network(1));

        try (SiteRounds rounds = open()) {
            rounds.pollOnce();

            assertThat(rounds.activity().description()).startsWith("skipping round 1 of 2");
        }
    }

    @Test
    void eachFileSaysWhatItsUNetHasLearntFrom() throws IOException {
        site(3, 0);
        work(0, 3);
        assertThat(kindOf(ModelFiles.OWN)).contains(Kind.OWN);
        assertThat(kindOf(ModelFiles.NETWORK)).contains(Kind.ASYNDGAN);
        assertThat(kindOf(ModelFiles.FINAL)).contains(Kind.FINAL);

        state = "without updates";
        networks.add(new RoundNetwork(3, 0, false, 0, network(0).weights()));
        work();

        assertThat(kindOf(ModelFiles.FINAL)).contains(Kind.ASYNDGAN);
    }

    private Optional<Kind> kindOf(String file) throws IOException {
        return ModelFiles.kindOf(NetworkFile.read(model(file)));
    }

    @Test
    void withFewTestPatientsItBorrowsTrainingPatientsForTheFirstScoreOnly() throws IOException {
        site(8, 2);

        work(0, 3);

        assertThat(data.ownTraining()).hasSize(5);
        assertThat(replies.get(0).score().orElseThrow().optimistic()).isTrue();
        assertThat(replies.get(1).score()).isEmpty();
        assertThat(model(ModelTexts.SUMMARY)).content().contains("2 test patients, too few", "lacks 3");
    }

    @Test
    void aTinySiteSendsNoScoreButFineTunes() throws IOException {
        site(3, 0);

        IntStream.of(0, 1, 3).forEach(this::work);

        assertThat(replies).hasSize(3).allMatch(reply -> reply.score().isEmpty() && reply.sendsWeights());
        assertThat(replies.get(1).update().orElseThrow().patients()).isEqualTo(3);
        assertThat(model(ModelTexts.SUMMARY)).content().contains("NO SCORE");
    }

    @Test
    void aCentreThatEmptiesTheTopicsGetsOnlyTheLastReplyAgain() throws IOException {
        site(8, 5);
        work(0, 1);
        RoundReply last = replies.get(1);
        replies.clear();

        work(0, 1, 0, 1);

        assertThat(replies).containsExactly(last);
    }

    @Test
    void aSavedUpdateStaysAtASiteThatHasStoppedSendingWeights() throws IOException {
        site(8, 5);
        work(0, 1);
        replies.remove(1);
        sendsWeights = false;

        work(0, 1);

        assertThat(replies.get(1)).isEqualTo(RoundReply.empty(1, 0));
    }

    @Test
    void aLateSiteValidatesAndSkipsToTheLatestRound() throws IOException {
        site(8, 5);

        work(0, 1, 2);

        assertThat(replies)
                .extracting(RoundReply::round, reply -> reply.update().isPresent())
                .containsExactly(tuple(0, false), tuple(1, false), tuple(2, true));
    }

    @Test
    void killsDoNotChangeAnyReply() throws IOException {
        site(8, 5);
        try (SiteRounds rounds = open()) {
            for (int round = 0; round <= 3; round++) {
                networks.add(network(round));
                advance(rounds, 100);
            }
        }
        List<RoundReply> undisturbed = List.copyOf(replies);
        replies.clear();
        state = "killed";

        for (int start = 0; start < 40 && replies.size() < 4; start++) {
            networks.clear();
            networks.add(network(replies.size()));
            try (SiteRounds rounds = open()) {
                advance(rounds, 13);
            }
        }

        assertThat(replies).isEqualTo(undisturbed);
    }

    @Test
    void nothingIsSentOrRecordedWithoutConsent() throws IOException {
        site(8, 5);
        consent = () -> {
            throw new ConsentGate.Shut();
        };

        assertThatThrownBy(() -> work(0)).isInstanceOf(ConsentGate.Shut.class);
        assertThat(replies).isEmpty();
        assertThat(ledger().lastRound()).isEqualTo(-1);
    }

    @Test
    void aSilentTrainerDoesNotHoldTheSiteForEver() throws IOException {
        site(3, 0);
        work(0);
        var telemetry = new Telemetry(event -> {}, new Meters(new SimpleMeterRegistry()), new WorkerHealth());
        try (SiteRounds rounds = open()) {
            var task = new RoundWork(
                    rounds,
                    new TrainingSlots(1).claim(),
                    new ModelTexts(model("")),
                    telemetry,
                    _ -> {},
                    () -> {},
                    () -> now);
            now += RoundWork.MAX_SILENCE.toNanos();
            networks.add(network(0));
            task.pollOnce();
            assertThat(task.isDone()).isFalse();

            now++;
            assertThat(task.isDone()).isTrue();
            task.finish();
            assertThat(replies).endsWith(RoundReply.leaving(RUN));
        }
    }

    private void work(int... sentRounds) {
        IntStream.of(sentRounds).forEach(round -> networks.add(network(round)));
        try (SiteRounds rounds = open()) {
            advance(rounds, 100);
        }
    }

    private void advance(SiteRounds rounds, int times) {
        for (int i = 0; i < times; i++) {
            now += SnapshotSchedule.INTERVAL.toNanos() / 9;
            rounds.pollOnce();
        }
    }

    private SiteRounds open() {
        var rounds = new SiteRounds(RUN, data, models(), this, new ReplyOutbox(this, ledger(), store("replies")));
        rounds.recover(
                name -> new SnapshotSchedule(store(name), () -> now, new SnapshotSchedule.Observer() {}),
                sendsWeights,
                new KeyedRandom(new byte[32]));
        return rounds;
    }

    @Override
    public void requireOpen() {
        consent.run();
    }

    private ReplyLedger ledger() {
        return new ReplyLedger(new AuditLog(root.resolve(state), "mercy"), RUN, SiteDecisions.sha256(RUN));
    }

    private SiteModels models() {
        return new SiteModels(RUN, data, new LabelLegend(List.of(0, 7), List.of()), model(""));
    }

    private Path model(String file) {
        return root.resolve(state).resolve("model").resolve(file);
    }

    private SnapshotFolder store(String name) {
        return new SnapshotFolder(root.resolve(state).resolve(name), TrainingIdentity.of(RUN, "site"), warning -> {});
    }

    private static RoundNetwork network(int round) {
        return new RoundNetwork(round, 0, false, round, SegmentationTraining.initialWeights(RUN.with("seed", round)));
    }

    private void site(int training, int test) throws IOException {
        Path folder = root.resolve("mercy");
        var manifest = new StringBuilder("file,patient,split\n");
        for (int i = 0; i < training + test; i++) {
            int left = i;
            TinySites.write(
                    folder.resolve("images/" + i + ".png"),
                    16,
                    16,
                    (y, x) -> y + (x >= left && x < left + 4 ? 200 : 20));
            TinySites.write(
                    folder.resolve("labels/" + i + ".png"), 16, 16, (y, x) -> x >= left && x < left + 4 ? 255 : 0);
            manifest.append(i + ".png,p" + i + (i < training ? ",train\n" : ",test\n"));
        }
        Files.writeString(folder.resolve("manifest.csv"), manifest);
        data = RoundData.of(RUN, SiteFolder.open(folder), TinySites.read(folder, 16));
    }

    @Override
    public Optional<RoundNetwork> poll(Duration wait) {
        return Optional.ofNullable(networks.poll());
    }

    @Override
    public int lastReply() {
        return replies.isEmpty() ? -1 : replies.getLast().round();
    }

    @Override
    public void send(RoundReply reply, Runnable check) {
        check.run();
        replies.add(reply);
    }
}

package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.asyndgan.discriminator.worker.TopicValues.read;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.FolderTree;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.SiteState;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserTraining;
import org.asyndgan.discriminator.algorithm.denoiser.SmallSite;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.kafka.codec.PositionedAnswer;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.kafka.link.GeneratorLink;
import org.asyndgan.kafka.link.RunAdmin;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.LogWriter;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.EightBitGradient;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStatus;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SiteRefusal;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.runtime.StateFolder;
import org.asyndgan.runtime.StopSignal;
import org.asyndgan.runtime.Worker;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A site's worker on a real broker; the test is the generator. */
@Timeout(600)
@Tag("long")
@Tag("workers")
class SiteWorkerIT {

    private static final SiteId MERCY = new SiteId("mercy");
    private static final Path SAMPLES = Path.of("../samples/nuclei/fluorescence-a");
    private static final int SIDE = 64;
    private static final int PAIRS = 8;
    private static final RunSettings RUN =
            RunSettings.DEFAULT.with(Map.of("steps", 10, "segmentation.rounds", 0, "discriminator.width", 4));
    private static final AtomicInteger FEDERATIONS = new AtomicInteger();

    private static LocalStack stack;
    private static Path stackFolder;

    private final ObjectMapper mapper = new ObjectMapper();
    private final List<Started> workers = new ArrayList<>();
    private LinkSettings link;

    @TempDir
    Path folder;

    @BeforeAll
    static void openStack(@TempDir Path shared) {
        stackFolder = shared.resolve("stack");
        stack = LocalStack.open(stackFolder);
    }

    @BeforeEach
    void openFederation() throws IOException {
        LinkSettings plain = LinkSettings.plain(
                stack.broker().bootstrapServers(), stack.registry().url());
        link = new LinkSettings("f" + FEDERATIONS.incrementAndGet(), plain.broker(), plain.registry());
        copyEightImagesOfFourPatients();
    }

    @AfterEach
    void endWorkers() {
        workers.forEach(Started::stop);
    }

    @AfterAll
    static void closeStack() {
        stack.close();
    }

    @Test
    void servesTheLatestRunThatFitsAndComesBackToAnOlderOne() throws IOException {
        RunSettings first = open(RUN.with("name", "first"));
        Started site = start(Map.of());
        answer(site, first, 0, 1);
        List<RunSettings> misfits = List.of(
                open(RUN.with(Map.of("name", "unwanted", "image.views", 2))),
                open(RUN.with(Map.of("name", "labels", "image.labels", List.of(0, 7)))),
                open(RUN.with(Map.of(
                        "name",
                        "huge",
                        "image.size",
                        1024,
                        "image.patch",
                        1024,
                        "batchSize",
                        16,
                        "discriminator.width",
                        256))));
        RunSettings second = open(RUN.with(Map.of("name", "second", "image.size", 32)));
        answer(site, second, 0, 1);
        RunAdmin.finish(link, second);
        answer(site, first, 1, 2);

        assertThat(presences(first))
                .containsExactly(ParticipationState.JOINED, ParticipationState.LEFT, ParticipationState.JOINED);
        assertThat(misfits).allSatisfy(run -> {
            assertThat(read(link, link.topics(run).masks(MERCY))).isEmpty();
            assertThat(presences(run)).containsExactly(ParticipationState.DECLINED);
        });
        assertThat(Files.readString(new AuditLog(folder.resolve("state"), "mercy").file()))
                .as("the audit log, which has the texts of log and health")
                .contains("ADG-2")
                .doesNotContain(".png");
        assertThat(answers(first).get(1).answer()).isInstanceOf(SiteCorrection.class);

        Started newer = start(Map.of());
        assertThat(site.exit().join()).as("the older worker is replaced").isEqualTo(3);
        assertThat(newer.stop()).isZero();
        assertThat(gradientsInSnapshot(first)).isEqualTo(2);
        assertThat(presences(first)).as("neither has left").hasSize(4).endsWith(ParticipationState.JOINED);
        assertThat(start(Map.of("asyndgan.run", "second")).exit().join())
                .as("a finished run")
                .isZero();

        // Another secret gives other mask ids.
        SiteSecret.write(folder.resolve("state"), new SiteId("mercy"), new byte[32]);
        Started changed = start(Map.of());
        changed.until(() -> manifests(first)
                .toString()
                .contains(Participation.failed(ErrorCode.OTHER_TRAINING).toString()));
        assertThat(changed.stop())
                .as("a run that it cannot go on with does not end it")
                .isZero();
    }

    @Test
    void resumesItsDenoiserAfterAStopAndAKillAndEndsWithTheSameWeights() throws IOException {
        // The secret decides the halves, and so the verdict of the guard.
        SiteSecret.write(Files.createDirectories(folder.resolve("state")), MERCY, new byte[32]);
        Path data = folder.resolve("data");
        Files.writeString(
                data.resolve("manifest.csv"),
                files(data.resolve("images")).stream()
                        .map(file -> file.getFileName() + ",train\n")
                        .collect(Collectors.joining("", "file,split\n", "")));
        RunSettings run = open(RUN.with(Map.of("draft.unchecked", true, "draft.steps", 5, "draft.siteSteps", 200)));
        Path snapshots = folder.resolve("state/run/site-mercy/denoiser");

        trainUntil(run, 10).stop();
        List<Path> beforeKill = files(snapshots);
        trainUntil(run, 20).stop();
        // A killed worker would not have saved its state.
        for (Path file : files(snapshots)) {
            if (!beforeKill.contains(file)) {
                Files.delete(file);
            }
        }
        int manifests = manifests(run).size();
        Started site = start(Map.of());
        site.until(() -> presences(run).contains(ParticipationState.JOINED));
        site.stop();

        assertThat(manifests(run).get(manifests).participation().reason()).matches("[1-9]0+ % done");
        SiteDataset real = Preparation.of(SiteFolder.open(data).named("mercy"), run.classTable(), run.dataset())
                .onHeap();
        byte[] secret = SiteSecret.read(folder.resolve("state"), MERCY);
        try (LocalSite undisturbed = LocalSite.of(run, real, secret)) {
            DenoiserTraining training = DenoiserTraining.completed(undisturbed.denoiserPlan());
            undisturbed.denoiser().load(training);
            assertThat(SnapshotFolder.latestIn(snapshots, warning -> {})
                            .orElseThrow()
                            .read(Object.class)
                            .tensor(Snapshot.WEIGHTS))
                    .isEqualTo(training.passed().orElseThrow().weights().toArray());

            // The next worker joins at once, and answers from those weights.
            int joined = manifests(run).size();
            SyntheticBatch batch = SmallSite.draft(run, undisturbed.masks(), 4);
            send(run, List.of(batch));
            start(Map.of()).until(() -> answers(run).size() == 1);

            assertThat(presences(run).stream().skip(joined)).containsExactly(ParticipationState.JOINED);
            var expected =
                    (SiteCorrection) undisturbed.denoiser().answer(batch.withImages(EightBit.rounded(batch.images())));
            assertThat(((SiteCorrection) answers(run).get(0).answer()).values())
                    .isEqualTo(EightBitGradient.rounded(expected).values());
            assertThat(person().log().entries())
                    .filteredOn(entry -> entry.type() == AuditEvent.DENOISER)
                    .extracting(AuditEntry::text)
                    .containsExactly(training.description());
        }
    }

    @Test
    void trainsItsDenoiserFromTheStartIfOtherFilesAreApprovedBeforeItJoins() throws IOException {
        List<String> rows = new ArrayList<>(List.of("file,split"));
        files(folder.resolve("data/images")).forEach(file -> rows.add(file.getFileName() + ",train"));
        Files.write(folder.resolve("data/manifest.csv"), rows);
        RunSettings run = open(RUN.with(Map.of("draft.unchecked", true, "draft.steps", 5, "draft.siteSteps", 200)));
        trainUntil(run, 10).stop();
        Files.write(folder.resolve("data/manifest.csv"), rows.subList(0, PAIRS));
        int before = manifests(run).size();

        start(Map.of()).until(() -> manifests(run).size() > before);

        assertThat(manifests(run).get(before).participation().toString()).startsWith("training: 0 % ");
    }

    /** Starts a worker, and waits until it reports that its denoiser has done this much of its training. */
    private Started trainUntil(RunSettings run, int percent) {
        int before = manifests(run).size();
        Started site = start(Map.of());
        site.until(() -> manifests(run).stream()
                .skip(before)
                .map(SiteManifest::participation)
                .anyMatch(state -> state.is(ParticipationState.TRAINING) && state.trainingPercent() >= percent));
        return site;
    }

    private static List<Path> files(Path in) throws IOException {
        try (Stream<Path> all = Files.list(in)) {
            return all.sorted().toList();
        }
    }

    @Test
    void resumesWithAnotherThreadCount() {
        RunSettings run = open(RUN);
        try {
            answer(start(Map.of("asyndgan.threads", 1)), run, 0, 2).stop();
            assertThat(gradientsInSnapshot(run)).isEqualTo(2);
            String engine = Engine.fingerprint();
            Started site = start(Map.of("asyndgan.threads", 2));
            site.until(() -> presences(run).size() > 1);
            assertThat(presences(run)).containsOnly(ParticipationState.JOINED);
            answer(site, run, 2, 3).stop();

            assertThat(Engine.fingerprint()).isNotEqualTo(engine);
            assertThat(answers(run))
                    .extracting(PositionedAnswer::answer)
                    .hasExactlyElementsOfTypes(SiteCorrection.class, SiteCorrection.class, SiteCorrection.class);
            assertThat(gradientsInSnapshot(run)).isEqualTo(3);
        } finally {
            Engine.useThreads(1);
        }
    }

    @Test
    void ignoresFilesThatWereAddedAfterTheApprovalAlsoAfterARestart() throws IOException {
        RunSettings run = open(RUN);
        answer(start(Map.of()), run, 0, 1).stop();
        Path data = folder.resolve("data");
        SiteDataset approved = Preparation.of(SiteFolder.open(data).named("mercy"), run.classTable(), run.dataset())
                .onHeap();
        Path image = files(data.resolve("images")).get(0);
        for (String kind : List.of("images", "labels")) {
            Files.copy(data.resolve(kind).resolve(image.getFileName()), data.resolve(kind + "/added.png"));
            Files.writeString(data.resolve(kind + "/half-copied.png"), "PNG");
        }
        Files.copy(image, data.resolve("images/unlabelled.png"));
        Files.writeString(
                data.resolve("manifest.csv"),
                "added.png,train,p0\nhalf-copied.png,train,p8\nunlabelled.png,train,p9\nabsent.png,train,p9\n",
                StandardOpenOption.APPEND);

        answer(start(Map.of()), run, 1, 2).stop();

        assertThat(presences(run)).containsExactly(ParticipationState.JOINED, ParticipationState.JOINED);
        assertThat(person().review(run.name()).summary()).contains("5 files", "ignored");
        byte[] secret = SiteSecret.read(folder.resolve("state"), MERCY);
        try (LocalSite undisturbed = LocalSite.of(run, approved, secret)) {
            List<SyntheticBatch> batches = read(link, link.topics(run).synthetic(MERCY));
            for (int i = 0; i < 2; i++) {
                var expected = (SiteCorrection) undisturbed.discriminator().answer(batches.get(i));
                assertThat(((SiteCorrection) answers(run).get(i).answer()).values())
                        .isEqualTo(EightBitGradient.rounded(expected).values());
            }
        }
    }

    @Test
    void aMissingOrChangedFilePausesTheSiteUntilItIsRestoredOrAPersonDeclines() throws IOException {
        RunSettings run = open(RUN);
        answer(start(Map.of()), run, 0, 1).stop();
        Files.move(folder.resolve("data"), folder.resolve("unmounted"));
        Started site = start(Map.of());
        site.until(() -> presences(run).size() > 1);
        assertThat(presences(run)).endsWith(ParticipationState.PAUSED);
        Files.move(folder.resolve("unmounted"), folder.resolve("data"));
        answer(site, run, 1, 2).stop();

        List<Path> images = files(folder.resolve("data/images"));
        Files.writeString(images.get(0), "overwritten");
        int before = presences(run).size();
        Started restarted = start(Map.of());
        restarted.until(() -> presences(run).size() > before);

        String name = images.get(0).getFileName().toString();
        assertThat(manifests(run).get(before).participation().toString())
                .contains("paused", "missing or have changed", "ADG-452")
                .doesNotContain(name);
        assertThat(person().log().file()).content().doesNotContain(name);
        assertThat(folder.resolve("state/site-mercy.files/run.changes.txt"))
                .content()
                .contains(name);
        assertThat(presences(run)).doesNotContain(ParticipationState.DECLINED);
        person().decline(run.name(), "Ada", "");
        restarted.until(() -> presences(run).contains(ParticipationState.DECLINED));
    }

    @Test
    void continuesWithoutAHeldOutPatientOnceAPersonHasApprovedThat() throws IOException {
        Path manifest = folder.resolve("data/manifest.csv");
        Files.writeString(manifest, Files.readString(manifest).replace("train,p0", "test,p0"));
        RunSettings run = open(RUN);
        Started site = start(manualApproval());
        site.until(() -> presences(run).size() == 1);
        approve(run);
        answer(site, run, 0, 1);

        deletePatient("p0");
        person().log().append(AuditEntry.of(AuditEvent.PAUSED, "Ada", ""));
        person().log().append(AuditEntry.of(AuditEvent.RESUMED, "Ada", ""));
        site.until(() -> person().review(run.name()).isApprovable());

        assertThat(person().review(run.name()).summary()).contains("missing", "approve the run again");
        approve(run);
        answer(site, run, 1, 2);
        assertThat(presences(run)).doesNotContain(ParticipationState.DECLINED);
    }

    @Test
    void neitherAStricterPolicyNorALostStateFolderWithdrawsTheSite() throws IOException {
        RunSettings run = open(RUN);
        answer(start(Map.of()), run, 0, 1).stop();
        Map<String, Object> stricter = Map.of("asyndgan.site-policy.allow", List.of("steps=1..5"));

        for (Map<String, Object> settings : List.of(stricter, stricter, Map.<String, Object>of())) {
            int before = presences(run).size();
            Started site = start(settings);
            site.until(() -> presences(run).size() > before);
            site.stop();
            assertThat(presences(run)).endsWith(ParticipationState.PAUSED);
            FolderTree.remove(folder.resolve("state"));
        }

        assertThat(manifests(run).toString()).contains("ADG-430", "ADG-128");
    }

    @Test
    void aPurgeIsRefusedWhileTheWorkerRunsAndLaterLeavesOnlyTheRecords() throws IOException {
        Path state = folder.resolve("state");
        DiscriminatorWorker.dryRun(
                new WorkerArguments(settings(Map.of()), Map.of(), defaults -> RUN),
                state.resolve("review"),
                (steps, maxSteps) -> {});
        RunSettings run = open(RUN);
        Started site = answer(start(Map.of()), run, 0, 1);
        List<String> lines = new ArrayList<>();
        assertThatThrownBy(() -> SitePurge.run(person().log(), "Ada", lines::add))
                .hasMessageContaining("ADG-116");
        site.stop();
        assertThat(filesBelow(state))
                .filteredOn(file -> file.toString().matches(".*(safetensors|[.]files/|[.]examples/|cache/.*/.*/).*"))
                .hasSize(1 + 1 + 1 + PAIRS)
                .allSatisfy(file -> assertThat(Files.getPosixFilePermissions(file))
                        .isEqualTo(PosixFilePermissions.fromString("rw-------")));

        SitePurge.run(person().log(), "Ada", lines::add);
        assertThat(String.join("\n", lines))
                .contains("cached real images", "discriminator of run run", "still approved");
        assertThat(files(state.resolve("site-mercy.files"))).hasSize(1);
        person().decline(run.name(), "Ada", "");
        SitePurge.run(person().log(), "Ada", lines::add);

        assertThat(filesBelow(state))
                .map(file -> state.relativize(file).getName(0).toString().replace("site-mercy.", ""))
                .containsExactlyInAnyOrder(
                        "audit.jsonl",
                        "audit.reserve",
                        "answers",
                        "secret",
                        "lock",
                        "page-secret",
                        "split-hashes",
                        "format");
        assertThat(String.join("\n", lines)).contains("audit log", "not been told yet");
        assertThat(person().log().entries()).last().extracting(AuditEntry::type).isEqualTo(AuditEvent.PURGED);
    }

    /** The discriminator's own count, which limits its answers. */
    private long gradientsInSnapshot(RunSettings run) {
        return SnapshotFolder.latestIn(folder.resolve("state/" + run.name() + "/site-mercy"), _ -> {})
                .orElseThrow()
                .read(SiteState.class)
                .state()
                .discriminator()
                .answers();
    }

    private static List<Path> filesBelow(Path top) throws IOException {
        try (Stream<Path> all = Files.walk(top)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    @Test
    void givesUpARunWhoseNameAnEarlierRunHadAndServesTheOthers() {
        RunSettings first = open(RUN.with("name", "first"));
        RunSettings reused = open(RUN.with("name", "reused"));
        StateFolder.open(folder.resolve("state/reused/site-mercy"), reused.with("seed", 2));

        answer(start(Map.of()), first, 0, 1);

        assertThat(manifests(reused))
                .extracting(SiteManifest::participation)
                .containsExactly(Participation.failed(ErrorCode.RUN_NAME_REUSED));
    }

    @Test
    void aSiteThatStartsPausedAnswersNothingAndSharesNothingWithANewRun() throws IOException {
        RunSettings first = open(RUN.with("name", "first"));
        answer(start(Map.of()), first, 0, 1).stop();
        AuditLog audit = new AuditLog(folder.resolve("state"), "mercy");
        audit.append(AuditEntry.of(AuditEvent.PAUSED, "Ada", ""));
        sendBatches(first, 1, 2);

        Started paused = start(Map.of());
        paused.until(() -> presences(first).contains(ParticipationState.PAUSED)
                || answers(first).size() > 1);
        RunSettings second = open(RUN.with("name", "second"));
        paused.until(() -> !presences(second).isEmpty());
        paused.stop();

        assertThat(answers(first)).hasSize(1);
        assertThat(read(link, link.topics(second).masks(MERCY))).isEmpty();
        assertThat(presences(second)).containsExactly(ParticipationState.PAUSED);

        audit.append(AuditEntry.of(AuditEvent.RESUMED, "Ada", ""));
        start(Map.of("asyndgan.run", "first")).until(() -> answers(first).size() == 2);
    }

    @Test
    void pausesAtACopyUntilAPersonAcknowledgesItAndThenContinuesAfterIt() throws IOException {
        RunSettings run = open(RUN.with("name", "copied"));
        SiteDataset real = Preparation.of(
                        SiteFolder.open(folder.resolve("data")),
                        new ClassTable(run.image().labels()),
                        run.dataset())
                .onHeap();
        Started site = answer(start(Map.of()), run, 0, 1);

        sendBatches(run, 1, 2, real.sample(2, 0).image().reshape(1, 1, SIDE, SIDE));
        sendBatches(run, 2, 3);
        site.until(() -> answers(run).size() > 1);
        site.stop();
        int before = manifests(run).size();
        Started restarted = start(Map.of());
        restarted.until(() -> manifests(run).size() > before);

        assertThat(answers(run))
                .extracting(PositionedAnswer::answer)
                .hasExactlyElementsOfTypes(SiteCorrection.class, SiteRefusal.class);
        assertThat(manifests(run).get(1).copyCheck()).isEqualTo(CopyCheckStatus.ALARM);
        assertThat(manifests(run).get(before).participation()).isEqualTo(Participation.COPY_ALARM);
        assertThat(manifests(run).get(before).copyCheck()).isEqualTo(CopyCheckStatus.ALARM);
        assertThat(manifests(run).toString()).doesNotContain("correlation");
        AuditLog audit = new AuditLog(folder.resolve("state"), "mercy");
        assertThat(Files.readString(audit.file())).contains("ADG-450");
        assertThat(audit.layout().copyAlarmPicture(run.name())).isNotEmptyFile();

        new SiteDecisions(audit).acknowledge("Ada", "");
        restarted.until(() -> answers(run).size() == 3);

        assertThat(answers(run).get(2).answer()).isInstanceOf(SiteCorrection.class);
    }

    /** No checksum covers a record's offset, so the brokers' operator can overwrite it in the segment file. */
    @Test
    void pausesAtForgedOffsetsInsteadOfAnsweringACopy() throws IOException {
        RunSettings run = open(RUN.with("name", "forged"));
        SiteDataset real = Preparation.of(SiteFolder.open(folder.resolve("data")), run.classTable(), run.dataset())
                .onHeap();
        answer(start(Map.of()), run, 0, 1).stop();
        Topic<SyntheticBatch> topic = link.topics(run).synthetic(MERCY);
        try (var writer =
                new LogWriter(link.broker(), "centre", link.topics(run).maxBytes())) {
            writer.write(Stream.of(new ProducerRecord<>(topic.name(), "key", new byte[] {7, 7})));
        }
        sendBatches(run, 1, 2, real.sample(2, 0).image().reshape(1, 1, SIDE, SIDE));
        // After a commit marker with the largest offset, Kafka's client accepts any offset.
        overwriteOffsets(topic, 0, Long.MAX_VALUE, -1);

        start(Map.of()).until(() -> answers(run).size() > 1);

        assertThat(answers(run))
                .extracting(PositionedAnswer::answer)
                .hasExactlyElementsOfTypes(SiteCorrection.class, SiteRefusal.class);
        assertThat(manifests(run)).extracting(SiteManifest::participation).endsWith(Participation.LOG_CONTRADICTED);
        assertThat(new AuditLog(folder.resolve("state"), "mercy").file())
                .content()
                .containsPattern("PAUSED.*ADG-451");
    }

    /** Sets the base offsets of a topic's first record batches. */
    private static void overwriteOffsets(Topic<?> topic, long... offsets) throws IOException {
        Path segment = stackFolder.resolve("broker/" + topic.name() + "-0/00000000000000000000.log");
        try (var file = new RandomAccessFile(segment.toFile(), "rw")) {
            for (long offset : offsets) {
                file.writeLong(offset);
                file.skipBytes(file.readInt());
            }
        }
    }

    @Test
    void declinesARunThatShrinksItsImagesUntilTheCopyCheckSkipsThem() {
        RunSettings usual = open(RUN.with("name", "usual"));
        RunSettings shrunk = open(RUN.with(Map.of("name", "shrunk", "image.size", 256, "image.spacing", 3.0)));

        start(Map.of()).until(() -> !manifests(shrunk).isEmpty());

        assertThat(manifests(shrunk).get(0).participation().toString()).contains("copy check", "ADG-430");
        assertThat(presences(shrunk)).containsExactly(ParticipationState.DECLINED);
        assertThat(read(link, link.topics(shrunk).masks(MERCY))).isEmpty();
        workers.get(0).until(() -> presences(usual).contains(ParticipationState.JOINED));
    }

    @Test
    void aRestoredBackupDoesNotUndoALaterDecline() throws IOException {
        RunSettings run = open(RUN);
        Started site = answer(start(Map.of()), run, 0, 1);
        byte[] backup = Files.readAllBytes(person().log().file());
        person().decline(run.name(), "Ada", "");
        site.until(() -> presences(run).contains(ParticipationState.DECLINED));
        site.stop();
        int before = presences(run).size();

        Files.write(person().log().file(), backup);
        Started restored = start(Map.of());
        restored.until(() -> presences(run).size() > before);

        assertThat(presences(run).stream().skip(before)).containsOnly(ParticipationState.DECLINED);
        assertThat(person().log().file()).content().containsPattern("DECLINED.*backup");

        approve(run);
        answer(restored, run, 1, 2);
    }

    @Test
    void aFinishedRunThatIsOpenedAgainNeedsANewApproval() {
        RunSettings run = open(RUN);
        Started site = start(manualApproval());
        site.until(() -> presences(run).size() == 1);
        approve(run);
        site.until(() -> presences(run).contains(ParticipationState.JOINED));
        RunAdmin.finish(link, run);
        site.exit().join();
        assertThat(folder.resolve("state/image-cache")).doesNotExist();

        Topic<RunStatus> runs = Topics.runs(link.federation());
        try (var registry = new SchemaRegistry(link.registry());
                var writer = new LogWriter(link.broker(), "test", runs.maxBytes())) {
            writer.write(Stream.of(registry.record(runs, new RunStatus(run, false))));
        }
        sendBatches(run, 0, 1);
        start(manualApproval()).until(() -> presences(run).size() > 2);

        assertThat(presences(run)).endsWith(ParticipationState.AWAITING_APPROVAL);
        assertThat(answers(run)).isEmpty();
    }

    @Test
    void aPatientDeletedBeforeApprovalIsNotPublishedAndOneDeletedInAPauseIsNotTrainedOn() throws IOException {
        RunSettings run = open(RUN);
        Started site = start(manualApproval());
        site.until(() -> presences(run).size() == 1);

        deletePatient("p0");
        approve(run);
        site.until(() ->
                person().review(run.name()).isApprovable() || presences(run).size() > 1);
        assertThat(read(link, link.topics(run).masks(MERCY))).isEmpty();
        approve(run);
        site.until(() -> presences(run).contains(ParticipationState.JOINED));
        assertThat(read(link, link.topics(run).masks(MERCY))).hasSize(PAIRS - 2);

        person().log().append(AuditEntry.of(AuditEvent.PAUSED, "Ada", ""));
        site.until(() -> presences(run).contains(ParticipationState.PAUSED));
        deletePatient("p1");
        sendBatches(run, 0, 1);
        person().log().append(AuditEntry.of(AuditEvent.RESUMED, "Ada", ""));
        await().forever().until(() -> site.exit().isDone() || presences(run).size() > 3);

        assertThat(manifests(run).get(3).participation().toString()).contains("paused", "ADG-452");
        assertThat(answers(run)).isEmpty();
    }

    /** Follows "If a patient withdraws" in docs/hospital.md. */
    @Test
    void theWithdrawalProcedureLeavesTheRunAndJoinsTheNextWithoutThePatient() throws IOException {
        RunSettings first = open(RUN.with("name", "first"));
        Started site = answer(start(Map.of()), first, 0, 1);

        person().log().appendRestriction(AuditEntry.of(AuditEvent.PAUSED, "Ada", ""));
        person().decline("first", "Ada", "");
        site.until(() -> presences(first).contains(ParticipationState.DECLINED));
        site.until(() -> person().log().history().undeliveredDecline("first").isEmpty());
        site.until(() -> Files.notExists(folder.resolve("state/image-cache")));
        site.stop();
        deletePatient("p0");
        SitePurge.run(person().log(), "Ada", line -> {});
        Started restarted = start(Map.of());
        person().log().append(AuditEntry.of(AuditEvent.RESUMED, "Ada", ""));
        RunSettings second = open(RUN.with("name", "second"));
        restarted.until(() -> presences(second).contains(ParticipationState.AWAITING_APPROVAL));
        approve(second);
        answer(restarted, second, 0, 1);

        assertThat(read(link, link.topics(second).masks(MERCY))).hasSize(PAIRS - 2);
        assertThat(presences(first)).endsWith(ParticipationState.DECLINED);
        assertThat(person().review("first").isApprovable()).isFalse();
        assertThat(person().examples().file("first")).doesNotExist();
    }

    private static Map<String, Object> manualApproval() {
        return Map.of(
                "asyndgan.site-policy.approval",
                "manual",
                "asyndgan.site-policy.min-patients",
                2,
                "asyndgan.run",
                RUN.name());
    }

    private SiteDecisions person() {
        return new SiteDecisions(new AuditLog(folder.resolve("state"), "mercy"));
    }

    private void approve(RunSettings run) {
        person().approve(run.name(), person().review(run.name()).sha256(), "Ada");
    }

    private void deletePatient(String patient) throws IOException {
        Path manifest = folder.resolve("data/manifest.csv");
        List<String> kept = new ArrayList<>();
        for (String row : Files.readAllLines(manifest)) {
            if (row.endsWith("," + patient)) {
                String file = row.substring(0, row.indexOf(','));
                Files.delete(folder.resolve("data/images").resolve(file));
                Files.delete(folder.resolve("data/labels").resolve(file));
            } else {
                kept.add(row);
            }
        }
        Files.write(manifest, kept);
    }

    @Test
    void aDryRunShowsWhatTheSiteThenPublishes() throws Exception {
        String summary = DiscriminatorWorker.dryRun(
                new WorkerArguments(settings(Map.of()), Map.of(), defaults -> RUN),
                folder.resolve("leaves"),
                (steps, maxSteps) -> {});
        Topics topics = link.topics(open(RUN));
        start(Map.of())
                .until(() -> read(link, topics.masks(MERCY)).size() == 8
                        && !manifests(RUN).isEmpty());

        assertThat(answers(RUN)).isEmpty();
        assertThat(read(link, topics.dead(MERCY))).isEmpty();
        assertSame(json("manifest.json"), records(topics.sites(MERCY)).get(0), Set.of("session"));
        assertSameMasks(topics.masks(MERCY));
        assertThat(summary)
                .isEqualTo(
                        Files.readString(folder.resolve("leaves/summary.txt")).strip())
                .contains("site mercy would publish 8 masks of 8 images of 4 patients."
                        + " Each mask is 64 x 64 pixels with 2 classes")
                .contains("no formal privacy guarantee");
        assertThat(Files.readString(folder.resolve("leaves/later.txt"))).contains("discriminatorLoss", "ownDice");
        assertThat(Files.readString(folder.resolve("leaves/settings.txt"))).contains("asyndgan.site.copy-check=pause");
    }

    /** The folder's pictures, read as the labels of a data set, are the masks of the topic, and no file is beside them. */
    private void assertSameMasks(Topic<SharedMask> topic) throws IOException {
        Map<String, SharedMask> published = new TreeMap<>();
        read(link, topic).forEach(mask -> published.put(mask.id(), mask));
        JsonNode listed = json("masks.json");
        assertThat(listed).hasSize(PAIRS);
        assertThat(published).hasSize(PAIRS);
        for (JsonNode one : listed) {
            assertSame(one, topic.encode(published.get(one.get("id").asText())), Set.of("labels"));
            assertThat(one.get("labels").toString())
                    .contains("masks/" + one.get("id").asText() + ".png");
        }

        Path set = folder.resolve("read");
        List<String> pictures = copy(folder.resolve("leaves/masks"), set.resolve("images"), PAIRS + 1);
        copy(folder.resolve("leaves/masks"), set.resolve("labels"), PAIRS + 1);
        manifest(set, pictures);
        SiteFolder files = SiteFolder.open(set).named("read");
        SiteDataset read = Preparation.of(
                        files, new ClassTable(List.of(0, 1)), DatasetSettings.resized(SIDE, Modality.RGB))
                .onHeap();
        List<String> names =
                files.cases(Split.TRAIN).stream().map(sample -> sample.name()).toList();
        assertThat(names).hasSize(PAIRS);
        for (int i = 0; i < names.size(); i++) {
            byte[] labels = published.get(names.get(i)).labels().toArray();
            var mask = read.sample(i, 0).labels();
            assertThat(IntStream.range(0, labels.length).filter(p -> mask.at(p) != labels[p]))
                    .isEmpty();
            assertThat(mask.histogram()[1]).isPositive();
        }
    }

    /** Every field, so that one that is new to the record must be in the folder too. */
    private static void assertSame(JsonNode shown, SpecificRecord written, Set<String> drawnAnew) {
        List<String> fields =
                written.getSchema().getFields().stream().map(Schema.Field::name).toList();
        List<String> names = new ArrayList<>();
        shown.fieldNames().forEachRemaining(names::add);
        assertThat(names).isEqualTo(fields);
        for (Schema.Field field : written.getSchema().getFields()) {
            if (!drawnAnew.contains(field.name())) {
                assertThat(flat(shown.get(field.name())))
                        .as(field.name())
                        .isEqualTo(flat(String.valueOf(written.get(field.pos()))));
            }
        }
    }

    /** Numbers and texts of a value, without the signs that Avro and JSON write differently. */
    private static String flat(Object value) {
        return value.toString().replaceAll("[\"\\s]", "").replace('=', ':');
    }

    private JsonNode json(String file) throws IOException {
        return mapper.readTree(folder.resolve("leaves").resolve(file).toFile());
    }

    private RunSettings open(RunSettings run) {
        RunAdmin.open(link, run, List.of(MERCY));
        return run;
    }

    /** Its policy requires one mask per image. */
    private Started start(Map<String, Object> more) {
        StopSignal stop = new StopSignal();
        var arguments = new WorkerArguments(settings(more), Map.of(), run -> run.with("image.views", 1));
        var exit = CompletableFuture.supplyAsync(
                () -> Worker.runUntil(stop, "site", arguments), work -> new Thread(work).start());
        Started started = new Started(stop, exit);
        workers.add(started);
        return started;
    }

    private Started answer(Started site, RunSettings run, int from, int to) {
        site.until(() -> presences(run).contains(ParticipationState.JOINED));
        sendBatches(run, from, to);
        site.until(() -> answers(run).size() == to);
        return site;
    }

    private void sendBatches(RunSettings run, int from, int to) {
        sendBatches(
                run,
                from,
                to,
                FloatTensor.zeros(1, 1, run.image().size(), run.image().size()));
    }

    private void sendBatches(RunSettings run, int from, int to, FloatTensor images) {
        List<MaskUse> uses = List.of(
                new MaskUse(read(link, link.topics(run).masks(MERCY)).get(0).id(), 0));
        send(
                run,
                IntStream.range(from, to)
                        .mapToObj(
                                n -> new SyntheticBatch(new BatchId(MERCY, n), GeneratorVersion.INITIAL, uses, images))
                        .toList());
    }

    private void send(RunSettings run, List<SyntheticBatch> batches) {
        try (GeneratorLink generator = new GeneratorLink(link, run, List.of(MERCY))) {
            generator.commit(
                    new FoldRecord(GeneratorVersion.INITIAL, List.of(), List.of(), List.of(), List.of(), Map.of(), 0),
                    batches);
        }
    }

    private List<ParticipationState> presences(RunSettings run) {
        return read(link, link.topics(run).sites(MERCY)).stream()
                .map(manifest -> manifest.participation().state())
                .toList();
    }

    private List<SiteManifest> manifests(RunSettings run) {
        return read(link, link.topics(run).sites(MERCY));
    }

    private List<PositionedAnswer> answers(RunSettings run) {
        return read(link, link.topics(run).gradients(MERCY));
    }

    private <T> List<SpecificRecord> records(Topic<T> topic) {
        return read(link, topic).stream().map(topic::encode).toList();
    }

    private Map<String, Object> settings(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("asyndgan.link.federation", link.federation());
        settings.put("asyndgan.link.brokers", link.broker().bootstrapServers());
        settings.put("asyndgan.link.registry", link.registry().url());
        settings.putIfAbsent("asyndgan.site-policy.approval", "dangerously-unchecked");
        settings.put("asyndgan.http.port", 0);
        settings.put("asyndgan.state", folder.resolve("state").toString());
        settings.put("asyndgan.site.name", "mercy");
        settings.put("asyndgan.site.data", folder.resolve("data").toString());
        settings.put("asyndgan.site.accept", "all");
        return settings;
    }

    private void copyEightImagesOfFourPatients() throws IOException {
        Path data = folder.resolve("data");
        List<String> files = copy(SAMPLES.resolve("images"), data.resolve("images"), PAIRS);
        copy(SAMPLES.resolve("labels"), data.resolve("labels"), PAIRS);
        manifest(data, files);
    }

    private static List<String> copy(Path from, Path to, int max) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> all = Files.list(from)) {
            List<Path> files = all.sorted().limit(max).toList();
            for (Path file : files) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
            return files.stream().map(file -> file.getFileName().toString()).toList();
        }
    }

    /** All for training, two of each patient. */
    private static void manifest(Path set, List<String> files) throws IOException {
        StringBuilder csv = new StringBuilder("file,split,patient\n");
        for (int i = 0; i < files.size(); i++) {
            csv.append(files.get(i)).append(",train,p").append(i / 2).append('\n');
        }
        Files.writeString(set.resolve("manifest.csv"), csv);
    }

    private record Started(StopSignal signal, CompletableFuture<Integer> exit) {

        void until(Callable<Boolean> isSo) {
            await().forever()
                    .pollInterval(Duration.ofMillis(300))
                    .failFast("the site has ended", exit::isDone)
                    .until(isSo);
        }

        int stop() {
            signal.request("the test is over");
            return exit.join();
        }
    }
}

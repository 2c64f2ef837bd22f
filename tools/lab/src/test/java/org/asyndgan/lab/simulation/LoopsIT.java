package org.asyndgan.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.kafka.link.TestRun.MERCY;
import static org.asyndgan.kafka.link.TestRun.SITES;
import static org.asyndgan.kafka.link.TestRun.SIZE;
import static org.asyndgan.kafka.link.TestRun.ST_MARY;
import static org.asyndgan.kafka.link.TestRun.garbage;
import static org.asyndgan.kafka.link.TestRun.mask;
import static org.asyndgan.kafka.link.TestRun.stripes;
import static org.asyndgan.kafka.link.TestRun.taken;
import static org.asyndgan.kafka.link.TestRun.until;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.asyndgan.discriminator.algorithm.AnswerJournal;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.SiteLoop;
import org.asyndgan.discriminator.algorithm.SiteObserver;
import org.asyndgan.discriminator.algorithm.denoiser.SiteDenoiser;
import org.asyndgan.generator.algorithm.GeneratorLoop;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.link.JournalReader;
import org.asyndgan.kafka.link.TestRun;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real loops and networks on the real broker. The mode is sync, where one lost record would stop the whole run. */
class LoopsIT {

    /** The sites have too few patients for denoisers and for new masks. */
    private static final RunSettings SETTINGS =
            TestRun.SETTINGS.with(Map.of("generator.kind", "DIRECT", "generator.realMasks", true));

    @TempDir
    Path state;

    private final Map<SiteId, SiteLoop> sites = new TreeMap<>();
    private CentralGenerator generator;
    private GeneratorLoop loop;

    private final TestRun run = new TestRun();

    @AfterEach
    void close() {
        run.close();
    }

    @Test
    void aGeneratorStoppedForLongerThanRetentionContinues() {
        trainThreeSteps();
        loop.snapshot();
        sites.values().forEach(site -> until(() -> site.pollOnce() > 0, () -> {}));
        for (SiteId site : SITES) {
            run.deleteAllRecords(run.topics.gradients(site));
            run.deleteAllRecords(run.topics.synthetic(site));
        }
        run.deleteAllRecords(run.topics.journal());

        startGenerator();
        assertThat(generator.version().step()).isEqualTo(3);
        trainTo(6);

        assertThat(generator.version()).as("no new epoch").isEqualTo(new GeneratorVersion(1, 6));
        assertThat(drops()).containsExactlyInAnyOrder("mercy/3 given_up", "st-mary/3 given_up");
        assertThat(journal()).flatMap(FoldRecord::folds).hasSize(3 * 2);
    }

    @Test
    void aSiteKilledAndOfflineForLongerThanRetentionGetsBatchesAgain() {
        trainThreeSteps();
        run.deleteAllRecords(run.topics.synthetic(MERCY));
        run.deleteAllRecords(run.topics.gradients(MERCY));

        startSite(MERCY);
        trainTo(6);

        assertThat(drops()).containsExactly("mercy/3 refused");
        assertThat(journal()).flatMap(FoldRecord::folds).hasSize(6 * 2);
    }

    @Test
    void aGeneratorKilledAndOfflineForLongerThanRetentionBeginsANewEpoch() {
        trainThreeSteps();
        SITES.forEach(site -> run.deleteAllRecords(run.topics.gradients(site)));

        startGenerator();
        trainTo(6);

        assertThat(generator.version()).isEqualTo(new GeneratorVersion(2, 6));
    }

    @Test
    void killedWorkersReplayAndAnswerNothingTwice() {
        trainThreeSteps();
        long checksum = generator.checksum();

        startGenerator();
        SITES.forEach(this::startSite);

        assertThat(generator.checksum()).isEqualTo(checksum);
        trainTo(6);
        assertThat(drops()).isEmpty();
        assertThat(run.deadLetters()).isEmpty();
    }

    @Test
    void aSiteThatFloodsAllItsTopicsWithoutJoiningCostsAFewDeadLetters() {
        for (Topic<?> topic : List.of(run.topics.sites(MERCY), run.topics.masks(MERCY), run.topics.gradients(MERCY))) {
            run.flood(topic, "mercy", garbage(), 10_000);
        }

        startSite(ST_MARY);
        startGenerator();
        trainTo(6);

        assertThat(generator.members()).containsOnlyKeys(ST_MARY);
        assertThat(run.deadLetters()).hasSizeBetween(6, 3 * 6);
    }

    private void trainThreeSteps() {
        SITES.forEach(this::startSite);
        startGenerator();
        trainTo(3);
    }

    private void trainTo(long step) {
        until(() -> generator.version().step() >= step, () -> {
            sites.values().forEach(SiteLoop::pollOnce);
            loop.pollOnce();
        });
    }

    private void startGenerator() {
        generator = CentralGenerator.of(SETTINGS, run.open(CentralGenerator.network(SETTINGS)));
        loop = new GeneratorLoop(
                generator, SITES, List.of(), run.generator(), snapshots("generator"), () -> 0, GeneratorObserver.NONE);
        loop.recover();
    }

    private void startSite(SiteId site) {
        List<TrainingSample> samples = IntStream.range(0, 2)
                .mapToObj(i -> new TrainingSample(
                        stripes(1, 1, SIZE, SIZE), mask(site, "m", i).labels()))
                .toList();
        LocalSite local = run.open(LocalSite.of(SETTINGS, SiteDataset.of(site.slug(), SETTINGS.dataset(), samples)));
        String session = UUID.randomUUID().toString();
        sites.put(
                site,
                new SiteLoop(
                        local.discriminator(),
                        new SiteDenoiser(),
                        Optional.empty(),
                        session,
                        false,
                        run.site(site),
                        snapshots(site.slug()),
                        AnswerJournal.open(state.resolve(site + ".answers"), SETTINGS, "engine"),
                        () -> 0,
                        SiteObserver.NONE));
        sites.get(site).recover();
    }

    /** The clock is fixed, so only the first snapshot is saved automatically. */
    private SnapshotSchedule snapshots(String worker) {
        var folder = new SnapshotFolder(state.resolve(worker), TrainingIdentity.of(SETTINGS, worker), warning -> {});
        return new SnapshotSchedule(folder, () -> 0, SiteObserver.NONE);
    }

    private List<FoldRecord> journal() {
        run.settle();
        return taken(run.open(new JournalReader(run.link, SETTINGS))::remaining);
    }

    private List<String> drops() {
        return journal().stream()
                .flatMap(record -> record.drops().stream())
                .map(drop -> drop.batch() + " " + drop.why().kind().label())
                .toList();
    }
}

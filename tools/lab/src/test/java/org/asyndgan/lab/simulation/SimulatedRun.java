package org.asyndgan.lab.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.asyndgan.discriminator.algorithm.AnswerJournal;
import org.asyndgan.discriminator.algorithm.SiteLoop;
import org.asyndgan.discriminator.algorithm.SiteObserver;
import org.asyndgan.discriminator.algorithm.denoiser.SiteDenoiser;
import org.asyndgan.discriminator.algorithm.gradient.RealSamples;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.discriminator.algorithm.gradient.WarmUp;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.KeyedRandom;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.fixture.LinearNetwork;
import org.asyndgan.fixture.MemoryLog;
import org.asyndgan.fixture.MemorySnapshots;
import org.asyndgan.fixture.MemoryTopic;
import org.asyndgan.fixture.Momentum;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.fixture.UnpaddedMasks;
import org.asyndgan.generator.algorithm.GeneratorLoop;
import org.asyndgan.generator.algorithm.RunAudit;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.checkpoint.SnapshotStore;

/** A generator and sites on a {@link MemoryLog} and a simulated clock. Each can crash and restart at any time. */
public final class SimulatedRun {

    private static final int SIZE = 8;

    public final FailingWriter writer = new FailingWriter();
    public final MemoryLog log = new MemoryLog(writer);
    GeneratorObserver observer = GeneratorObserver.NONE;

    private final RunSettings run;
    private final Map<SiteId, SiteDataset> datasets = new TreeMap<>();
    private final Map<SiteId, MemorySnapshots> siteSnapshots = new TreeMap<>();
    private final MemorySnapshots generatorSnapshots = new MemorySnapshots();
    private final Map<SiteId, SiteLoop> sites = new TreeMap<>();
    private final Map<SiteId, AnswerJournal> counters = new TreeMap<>();
    private final SplittableRandom random;
    private Supplier<Network> network = () -> new LinearNetwork(2, 1, 0.3f, -0.2f);
    private CentralGenerator generator;
    private GeneratorLoop loop;
    private long nanos;

    /** Takes one folder per site, with 8 x 8 greyscale images and labels 0 and 255. */
    public SimulatedRun(RunSettings run, List<Path> folders, long seed) {
        this.run = run;
        this.random = new SplittableRandom(seed);
        for (Path folder : folders) {
            SiteId site = new SiteId(folder.getFileName().toString());
            datasets.put(site, TinySites.read(folder, SIZE));
            siteSnapshots.put(site, new MemorySnapshots());
        }
    }

    /** Settings of a small run. */
    public static RunSettings settings(long steps, FoldMode mode) {
        return LinearNetwork.RUN
                .with(Map.of("seed", 7, "steps", steps, "mode", mode, "batchSize", 2, "learningRate", 0.05))
                .with(Map.of("image.size", SIZE, "image.symmetry", "DIHEDRAL"))
                .with(Map.of("generator.siteCode", 0, "generator.averaging", 0.9))
                .with(Map.of("discriminator.kind", "PATCH", "discriminator.learningRate", 0.02));
    }

    /** Replaces the generator's network at its next start. */
    public void generateBy(Supplier<Network> generators) {
        network = generators;
    }

    public List<SiteId> siteIds() {
        return List.copyOf(datasets.keySet());
    }

    public SimulatedRun startAll() {
        siteIds().forEach(this::startSite);
        startGenerator();
        return this;
    }

    /** Starts the generator, or restarts it from its snapshot and the log. */
    public void startGenerator(SiteId... without) {
        startGenerator(run, generatorSnapshots, without);
    }

    public void startGenerator(RunSettings settings, SnapshotStore snapshots, SiteId... without) {
        generator = newGenerator(settings);
        writer.failNext(FailingWriter.Fault.NONE);
        var link = log.generatorEnd(() -> random.nextInt(3));
        var cadence = new SnapshotSchedule(snapshots, () -> nanos, GeneratorObserver.NONE);
        loop = new GeneratorLoop(generator, siteIds(), List.of(without), link, cadence, () -> nanos, observer);
        loop.recover();
    }

    public CentralGenerator newGenerator(RunSettings settings) {
        Network initial = network.get();
        return new CentralGenerator(settings, initial, new Momentum(initial.parameters()));
    }

    /** Starts a site, or restarts it from its snapshot and the log. */
    public void startSite(SiteId site) {
        LinearNetwork linear = new LinearNetwork(3, 1, 0.1f, 0.2f, -0.1f).asDiscriminator();
        byte[] secret = SimulatedSecret.of(3, site);
        SharedMasks masks = SharedMasks.of(run, datasets.get(site), secret);
        var discriminator = new SiteDiscriminator(
                run,
                linear,
                new Momentum(linear.parameters()),
                masks,
                RealSamples.of(run, masks, new KeyedRandom(secret)),
                new WarmUp(3, step -> new KeyedRandom(new byte[16]).at("distortion", step)));
        writer.failNext(FailingWriter.Fault.NONE);
        var link = log.siteEnd(site, () -> random.nextInt(3));
        var cadence = new SnapshotSchedule(siteSnapshots.get(site), () -> nanos, SiteObserver.NONE);
        AnswerJournal sent = counters.computeIfAbsent(site, first -> AnswerJournal.inMemory(run));
        sites.put(
                site,
                new SiteLoop(
                        discriminator,
                        new SiteDenoiser(),
                        Optional.empty(),
                        "session",
                        false,
                        link,
                        cadence,
                        sent,
                        () -> 0,
                        SiteObserver.NONE));
        sites.get(site).recover();
    }

    /** Kills a site without notifying the generator. */
    public void kill(SiteId site) {
        sites.remove(site);
    }

    /** Makes a site publish an additional mask and replace its first one. */
    public void shareOtherMasks(SiteId site) {
        LabelMap blank = LabelMap.of(SIZE, SIZE, 2, new byte[SIZE * SIZE]);
        MemoryTopic<SharedMask> masks = log.of(site).masks;
        masks.add(UnpaddedMasks.of(site, "another", blank));
        shareAnotherMaskUnderTheFirstId(site);
    }

    public void shareAnotherMaskUnderTheFirstId(SiteId site) {
        MemoryTopic<SharedMask> masks = log.of(site).masks;
        masks.add(UnpaddedMasks.of(site, masks.all().get(0).id(), LabelMap.of(SIZE, SIZE, 2, new byte[SIZE * SIZE])));
    }

    public MemorySnapshots generatorSnapshots() {
        return generatorSnapshots;
    }

    public MemorySnapshots siteSnapshots(SiteId site) {
        return siteSnapshots.get(site);
    }

    /** Polls all workers until the generator reaches a step. */
    public void runTo(long step) {
        for (int turn = 0; generator.version().step() < step; turn++) {
            assertThat(turn).as("turns at %s", generator.version()).isLessThan(20_000);
            loop.pollOnce();
            sites.values().forEach(SiteLoop::pollOnce);
        }
    }

    /** Enough polls for everything that can happen within a step. */
    public void pollAWhile(Runnable worker) {
        for (int turn = 0; turn < 50; turn++) {
            worker.run();
            sites.values().forEach(SiteLoop::pollOnce);
        }
    }

    public SiteLoop site(SiteId site) {
        return sites.get(site);
    }

    public GeneratorLoop loop() {
        return loop;
    }

    public CentralGenerator generator() {
        return generator;
    }

    public void pass(Duration time) {
        nanos += time.toNanos();
    }

    /** The batches that the journal folds, in order. */
    public List<BatchId> folded() {
        return log.journal().all().stream()
                .flatMap(record -> record.folds().stream())
                .map(FoldRecord.Fold::batch)
                .toList();
    }

    public RunAudit audit() {
        return RunAudit.of(run, log.generatorEnd(() -> 0));
    }

    /** The weights that the journal leads to, from the initial ones on. */
    public long replayedChecksum() {
        CentralGenerator fresh = newGenerator(run);
        var link = log.generatorEnd(() -> 0);
        new GeneratorLoop(fresh, siteIds(), List.of(), link, SnapshotSchedule.none(), () -> 0, GeneratorObserver.NONE)
                .recover();
        return fresh.checksum();
    }
}

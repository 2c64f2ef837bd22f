package org.asyndgan.lab.simulation;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.fixture.LinearNetwork;
import org.asyndgan.fixture.MemoryLog;
import org.asyndgan.fixture.MemorySnapshots;
import org.asyndgan.fixture.Momentum;
import org.asyndgan.fixture.UnpaddedMasks;
import org.asyndgan.generator.algorithm.GeneratorLoop;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.FoldRecord.Fold;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.checkpoint.SnapshotStore;

/** The real generator loop on a simulated clock, against sites that need a given time per answer. Images have one pixel. */
final class TimedFederation {

    static final RunSettings ASYNC = LinearNetwork.RUN.with(Map.of("image.size", 1, "generator.siteCode", 0));

    final MemoryLog log = new MemoryLog(this::write);
    SnapshotStore snapshots = new MemorySnapshots();
    Supplier<Network> network = () -> new LinearNetwork(2, 1, 0.3f, -0.2f);
    GeneratorObserver observer = GeneratorObserver.NONE;
    Function<Site, LabelMap> masks = site -> LabelMap.of(1, 1, 2, new byte[] {1});
    double commitSeconds = 0.001;
    double now;
    int commits;
    CentralGenerator generator;
    GeneratorLoop loop;

    private final RunSettings run;
    private final Map<SiteId, Site> sites = new TreeMap<>();
    private final Map<SiteId, Double> busyUntil = new HashMap<>();
    private final PriorityQueue<Due> answers = new PriorityQueue<>(Comparator.comparingDouble(Due::at));
    private final SplittableRandom random;

    TimedFederation(RunSettings run, List<Site> sites, long seed) {
        this.run = run;
        this.random = new SplittableRandom(seed);
        sites.forEach(site -> this.sites.put(site.id(), site));
    }

    TimedFederation startAll() {
        sites.values().forEach(this::join);
        restart();
        return this;
    }

    void join(Site site) {
        for (int i = 0; i < site.images(); i++) {
            log.of(site.id()).masks.add(UnpaddedMasks.of(site.id(), "m" + i, masks.apply(site)));
        }
        present(site, Participation.JOINED);
    }

    void present(Site site, Participation state) {
        present(site, state, CopyCheckStatus.OFF);
    }

    void present(Site site, Participation state, CopyCheckStatus copyCheck) {
        log.of(site.id())
                .manifests
                .add(new SiteManifest(
                        site.id(), "s", state, site.images(), site.images(), copyCheck, /* hasDenoiser= */ false, 0));
    }

    /** The site answers nothing more until this time. */
    void freeze(Site site, double until) {
        busyUntil.put(site.id(), until);
    }

    /** Starts the generator from its latest snapshot and the journal. */
    void restart(SiteId... without) {
        Network initial = network.get();
        generator = new CentralGenerator(run, initial, new Momentum(initial.parameters()));
        var schedule = new SnapshotSchedule(snapshots, () -> 0, GeneratorObserver.NONE);
        var link = log.generatorEnd(() -> 1);
        loop = new GeneratorLoop(
                generator, sites.keySet(), List.of(without), link, schedule, () -> (long) (now * 1e9), observer);
        loop.recover();
    }

    TimedFederation runTo(long step) {
        return runUntil(() -> generator.version().step() >= step);
    }

    TimedFederation runFor(double seconds) {
        double end = now + seconds;
        return runUntil(() -> now >= end);
    }

    private TimedFederation runUntil(BooleanSupplier isOver) {
        while (!isOver.getAsBoolean()) {
            while (!answers.isEmpty() && answers.peek().at() <= now) {
                SiteCorrection gradient = answers.remove().gradient();
                log.of(gradient.site()).answers.add(gradient);
            }
            if (loop.pollOnce() == 0) {
                now = Math.min(
                        now + 1,
                        answers.isEmpty() ? Double.MAX_VALUE : answers.peek().at());
            }
            if (now > 1e6) {
                throw new AssertionError("The run is stalled at " + generator.version());
            }
            for (SiteId site : sites.keySet()) {
                log.of(site).batches.all().forEach(this::answer);
                log.of(site).batches.deleteBefore(log.of(site).batches.end());
            }
        }
        return this;
    }

    private void write(Runnable records) {
        records.run();
        now += commitSeconds;
        commits++;
    }

    private void answer(SyntheticBatch batch) {
        Site site = sites.get(batch.id().site());
        double at =
                Math.max(now, busyUntil.getOrDefault(site.id(), 0.0)) + site.seconds() * random.nextDouble(0.9, 1.1);
        busyUntil.put(site.id(), at);
        var gradient = FloatTensor.of(new float[] {(float) site.gradient().applyAsDouble(batch)}, 1, 1, 1, 1);
        answers.add(new Due(at, new SiteCorrection(batch.id(), batch.generatedBy(), gradient, new SiteReport(0, 0))));
    }

    List<Fold> folds() {
        return log.journal().all().stream()
                .flatMap(record -> record.folds().stream())
                .toList();
    }

    long drops() {
        return log.journal().all().stream()
                .mapToLong(record -> record.drops().size())
                .sum();
    }

    /** The site's share of Σ weight · norm among these folds. */
    static double share(Site site, List<Fold> folds) {
        return influence(folds, fold -> fold.batch().site().equals(site.id())) / influence(folds, fold -> true);
    }

    private static double influence(List<Fold> folds, Predicate<Fold> isCounted) {
        return folds.stream()
                .filter(isCounted)
                .mapToDouble(fold -> fold.weight() * fold.norm())
                .sum();
    }

    record Site(SiteId id, int images, double seconds, ToDoubleFunction<SyntheticBatch> gradient) {

        /** A site whose gradients have this norm and alternate in sign. */
        static Site of(String name, int images, double seconds, double norm) {
            return new Site(
                    new SiteId(name), images, seconds, batch -> batch.id().sequence() % 2 == 0 ? norm : -norm);
        }

        static Site of(String name, int images, double seconds) {
            return of(name, images, seconds, 0.01);
        }
    }

    private record Due(double at, SiteCorrection gradient) {}
}

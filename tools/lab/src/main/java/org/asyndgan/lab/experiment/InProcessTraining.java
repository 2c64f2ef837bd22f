package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.asyndgan.cli.run.InProcessRun;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.generator.algorithm.dataset.DatasetPlanner;
import org.asyndgan.generator.algorithm.dataset.MaskProgress;
import org.asyndgan.generator.algorithm.dataset.SyntheticDataset;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.ExchangedBytes;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteReport;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.segmentation.evaluation.ExperimentObserver;
import org.asyndgan.segmentation.evaluation.LineChart.Curve;
import org.asyndgan.segmentation.evaluation.TextTable;

/**
 * Trains a GAN in one process, with the same generator and discriminator code as a run over Kafka.
 *
 * <p>With one site it is an ordinary conditional GAN. Deterministic. Not thread-safe.
 */
public final class InProcessTraining implements AutoCloseable {

    private final RunSettings run;
    private final Network generator;
    private final List<LocalSite> sites;
    private final Map<SiteId, CopyCheck> copyChecks;
    private final CentralGenerator central;
    private final InProcessRun loops;
    private final NavigableMap<Long, Double> draftLosses = new TreeMap<>();
    private final NavigableMap<Long, Double> generatorLosses = new TreeMap<>();
    private final NavigableMap<Long, Double> discriminatorLosses = new TreeMap<>();
    private final List<String> warnings = new ArrayList<>();

    /** Creates an instance that trains the run's networks, without differential privacy. */
    public InProcessTraining(RunSettings run, List<SiteDataset> data) {
        this(
                run,
                CentralGenerator.network(run),
                data.stream().map(site -> LocalSite.of(run, site)).toList(),
                Map.of());
    }

    /** Takes ownership of the generator and the sites, which are closed with this object. */
    public InProcessTraining(
            RunSettings run, Network generator, List<LocalSite> sites, Map<SiteId, CopyCheck> copyChecks) {
        this.run = run;
        this.generator = generator;
        this.sites = sites;
        this.copyChecks = copyChecks;
        this.central = CentralGenerator.of(run, generator);
        this.loops = new InProcessRun(central, sites, copyChecks, new Recorder());
    }

    public void runTo(long step) {
        loops.runTo(step);
    }

    /** Trains up to a step, and reports the progress of each stage. */
    void runTo(long last, ExperimentObserver observer) {
        for (long step = central.version().step() + 1; step <= last; step++) {
            runTo(step);
            long draftSteps = central.state().draftSteps();
            if (step <= draftSteps) {
                observer.progress("draft steps", step, draftSteps, latestLoss());
            } else {
                observer.progress("steps", step - draftSteps, run.steps() - draftSteps, latestLoss());
            }
        }
    }

    /** Trains to the last step and returns the slices of each synthetic case, quantised to 8 bits. */
    public List<List<TrainingSample>> finish(ExperimentObserver observer) {
        runTo(run.steps(), observer);
        observer.note("Generating the data set");
        List<SyntheticSample> samples = loops.publishSamples();
        warnings.stream().distinct().forEach(observer::note);
        return casesOf(samples);
    }

    /** Generates the data set that the run would publish if it ended now, with real or new masks. Training can go on. */
    List<List<TrainingSample>> generate(boolean hasRealMasks) {
        var planner =
                new DatasetPlanner(run.with("generator.realMasks", hasRealMasks), central.masks(), MaskProgress.NONE);
        List<SyntheticSample> samples = new ArrayList<>();
        new SyntheticDataset(central, planner).samples(samples::addAll);
        return casesOf(samples);
    }

    private static List<List<TrainingSample>> casesOf(List<SyntheticSample> samples) {
        List<List<TrainingSample>> cases = new ArrayList<>();
        for (SyntheticSample sample : samples) {
            if (sample.slice() == 0) {
                cases.add(new ArrayList<>());
            }
            cases.get(cases.size() - 1).add(sample.toTrainingSample().inEightBits());
        }
        return cases;
    }

    /** Returns one line per site on the training and the check of its denoiser; none in a run without a draft. */
    List<String> denoiserVerdicts() {
        return run.denoiserSteps() > 0 ? loops.denoiserVerdicts() : List.of();
    }

    private String latestLoss() {
        if (!generatorLosses.isEmpty()) {
            return "G " + TextTable.decimal(generatorLosses.lastEntry().getValue(), 3);
        }
        return draftLosses.isEmpty()
                ? ""
                : "draft " + TextTable.decimal(draftLosses.lastEntry().getValue(), 3);
    }

    /** Returns one line per site that has a copy check. It plants test copies, so call it once, after training. */
    List<String> copyCheckResults() {
        return sites.stream()
                .map(LocalSite::masks)
                .filter(masks -> copyChecks.containsKey(masks.site()))
                .map(masks -> copyCheckResult(copyChecks.get(masks.site()), masks))
                .toList();
    }

    private static String copyCheckResult(CopyCheck check, SharedMasks masks) {
        CopyCheck.Summary summary = check.summary();
        return "copy check at " + masks.site() + " (" + masks.images() + " real images): " + summary.images()
                + " images checked, " + summary.alarms()
                + " alarms, highest correlation " + TextTable.decimal(summary.closest(), 2) + " at a threshold of "
                + TextTable.decimal(summary.threshold(), 2);
    }

    Map<String, ExchangedBytes> exchanged() {
        return loops.exchanged();
    }

    /** The loss curves, averaged over sites. The discriminator curve is empty under differential privacy, and the draft's is absent without a draft. */
    List<Curve> losses() {
        List<Curve> curves = new ArrayList<>(
                List.of(curve("generator", generatorLosses), curve("discriminators", discriminatorLosses)));
        if (!draftLosses.isEmpty()) {
            curves.add(curve("draft", draftLosses));
        }
        return curves;
    }

    private static Curve curve(String name, NavigableMap<Long, Double> losses) {
        return new Curve(name, losses.keySet().stream().map(Long::doubleValue).toList(), List.copyOf(losses.values()))
                .smoothed();
    }

    @Override
    public void close() {
        central.close();
        generator.close();
        sites.forEach(LocalSite::close);
    }

    private final class Recorder implements GeneratorObserver {

        @Override
        public void recorded(FoldRecord record, Map<SiteId, SiteReport> reports, CentralGenerator state) {
            long step = record.made().step();
            if (step <= state.state().draftSteps()) {
                state.draftLoss().ifPresent(loss -> draftLosses.put(step, loss));
                return;
            }
            reports.values().stream()
                    .mapToDouble(SiteReport::adversarialLoss)
                    .average()
                    .ifPresent(loss -> generatorLosses.put(step, loss));
            reports.values().stream()
                    .flatMapToDouble(report -> report.discriminatorLoss().stream())
                    .average()
                    .ifPresent(loss -> discriminatorLosses.put(step, loss));
        }

        @Override
        public void masksDiffer(String warning) {
            warnings.add(warning);
        }
    }
}

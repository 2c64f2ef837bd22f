package org.asyndgan.cli.run;

import static org.asyndgan.cli.run.WorkerCommands.GENERATOR;
import static org.asyndgan.cli.run.WorkerCommands.SEGMENTER;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.LazyList;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.discriminator.worker.DiscriminatorWorker;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.intensity.IntensityVerdict;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.link.RunCatalog;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runs.dataset.DatasetCopies;
import org.asyndgan.runs.dataset.PublishedSamples;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.plan.Scoring;
import org.asyndgan.runs.report.IntensityTable;
import org.asyndgan.runs.report.ScoreTables;
import org.asyndgan.runtime.StopSignal;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.segmentation.algorithm.StyleMedians;
import org.asyndgan.segmentation.evaluation.ResultFolder;
import org.asyndgan.segmentation.worker.SegmentationTrainer;
import org.asyndgan.unet.ModelFiles;
import org.asyndgan.unet.UNetScore;

/**
 * Executes one run on this machine from its start to its report.
 *
 * <p>This process owns the broker and the registry, and every worker is a thread of it. All are stopped before it
 * exits. A worker that fails is not restarted: the run fails with the worker's error message.
 */
public final class LocalRun {

    /** The exit code of a run that a signal has stopped. */
    public static final int STOPPED = 130;

    /** Once the denoisers have trained for this long, a new run no longer replaces an interrupted one of the same name. */
    private static final Duration MAX_DISCARDED_WORK = Duration.ofMinutes(5);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final RunFolder folder;
    private final RunSettings run;
    private final LocalData data;
    private final RunDataset dataset;
    private final Screen screen;
    private final RunRecorder recorder;
    private final LocalStack stack;
    private final LocalWorkers workers;
    private final LinkSettings link;
    private final List<UnattendedSite> sites;
    private final Baselines baselines;
    private final StopSignal stop;

    /**
     * Prepares a run whose settings have been saved in {@code folder}.
     *
     * @param parser reads a worker's command line
     */
    public LocalRun(RunFolder folder, LocalData data, Screen screen, Function<List<String>, WorkerArguments> parser) {
        this.folder = folder;
        this.run = folder.run();
        this.data = data;
        this.dataset = new RunDataset(folder);
        this.screen = screen;
        this.recorder = new RunRecorder(folder, data, screen::note);
        this.stack = LocalStack.prepare(folder.path());
        this.workers = new LocalWorkers(new WorkerCommands(stack, folder), data, parser, screen, recorder);
        this.link = RunFolder.link(stack);
        this.sites = data.siteNames().stream()
                .map(name -> new UnattendedSite(folder.state(), name, run.name()))
                .toList();
        this.baselines = new Baselines(run);
        this.stop = StopSignal.ofThisProcess();
    }

    /**
     * Starts or resumes the run. Call it only once.
     *
     * @param isDemo whether to suggest training on the user's images next, rather than nnU-Net on these
     * @return the exit code: 0 if the report was written, 130 if a signal stopped the run
     * @throws CodedException if a worker fails, a site pauses itself, the data set has a copy, or the folder cannot be written
     */
    public int execute(boolean isDemo) {
        RunOutcome outcome;
        try (stop;
                stack;
                workers;
                baselines) {
            start();
            prepare();
            trainGenerator();
            screen.stage("Writing the data set");
            // The baselines read the samples, so they must stop first.
            try (SampleFile samples = PublishedSamples.read(link, run, folder.path());
                    baselines) {
                dataset.write(samples);
                DatasetCopies copies = findCopies(samples);
                dataset.conclude(samples, copies);
                screen.note("The data set is " + (dataset.hasCopies() ? "withheld in " : "written to ")
                        + RunOutcome.shown(dataset.current().path()));
                IntensityTable intensities = compareIntensities(samples);
                outcome = report(samples, trainUNets(samples), copies, intensities);
            }
        } catch (CancellationException e) {
            return STOPPED;
        }
        DiscriminatorWorker.discardCaches(folder.state());
        screen.result(outcome.lines(isDemo));
        dataset.requireShareable();
        return 0;
    }

    /** Starts the run and waits until the generator publishes it. If the run is finished, workers exit at once. */
    private void start() {
        screen.stage("Starting Kafka, the central generator and the sites, all on this machine");
        noteDamagedSnapshots();
        stack.start();
        // The sites of a resumed run write at once, and its registry may have only an earlier release's schemas.
        try (var registry = new SchemaRegistry(link.registry())) {
            registry.register();
        }
        workers.roles().stream().filter(role -> !role.equals(SEGMENTER)).forEach(workers::start);
        try (RunCatalog catalog = new RunCatalog(link)) {
            await(() -> catalog.find(run.name()).isPresent());
        }
    }

    /** The workers skip such a snapshot, but say so only in their logs. */
    private void noteDamagedSnapshots() {
        try (Stream<Path> tree = Files.walk(folder.state().resolve(run.name()))) {
            for (Path state : tree.filter(Files::isDirectory).toList()) {
                SnapshotFolder.latestIn(
                        state, warning -> screen.note("Warning: in " + RunOutcome.shown(state) + ", " + warning));
            }
        } catch (IOException | UncheckedIOException | CodedException _) {
            // A new run has no state. If a worker cannot resume at all, it fails with the reason.
        }
    }

    /** Follows what precedes the generator's first step: the sites' denoisers, and the new masks, which leave cores for the baselines. */
    private void prepare() {
        BooleanSupplier areSitesReady = () -> recorder.areMasksBegun() || hasReached(1);
        await(() -> recorder.areDenoisersBegun() || areSitesReady.getAsBoolean());
        if (!areSitesReady.getAsBoolean()) {
            screen.stage("Each site trains a denoiser on its own images");
            Instant worthKeeping = Instant.now().plus(MAX_DISCARDED_WORK);
            await(() -> {
                if (!folder.hasBegun() && Instant.now().isAfter(worthKeeping)) {
                    folder.markBegun();
                }
                return recorder.showDenoisers(screen) || areSitesReady.getAsBoolean();
            });
            screen.stage("Each site checks that its denoiser has learnt those images, but not memorised them");
            await(areSitesReady);
        }
        sites.forEach(site -> site.denoiserWarning().ifPresent(screen::note));
        if (folder.local().scoring() != Scoring.SYNTHETIC_ONLY) {
            baselines.start(data, folder);
            baselines.useCores(
                    Runtime.getRuntime().availableProcessors() - data.sites().size());
        }
        if (!hasReached(1)) {
            screen.stage(
                    run.generator().realMasks()
                            ? "The generator reads the sites' masks"
                            : "The generator makes new masks from the shapes in the sites' masks");
            await(() -> {
                recorder.showMasks(screen);
                return hasReached(1);
            });
        }
        folder.markBegun();
    }

    private void trainGenerator() {
        long draftSteps = run.draftSteps();
        if (draftSteps > 0) {
            screen.stage("The generator learns to draft an image for a mask, from the denoisers' answers");
            showSteps(0, draftSteps, () -> recorder.draftLength().orElse(draftSteps));
        }
        screen.stage("The generator learns " + (draftSteps > 0 ? "to refine its drafts" : "to make an image for a mask")
                + ", from the gradients of the sites' discriminators");
        showSteps(draftSteps, run.steps(), () -> run.steps() - draftSteps);
        screen.stage("The generator makes the synthetic images");
        await(() -> {
            recorder.showPublishing(screen);
            return workers.isDone(GENERATOR);
        });
    }

    private void showSteps(long from, long to, LongSupplier length) {
        String unit = run.mode().name().toLowerCase(Locale.ROOT) + " steps";
        await(() -> {
            long total = length.getAsLong();
            screen.progress(unit, Math.clamp(recorder.step() - from, 0, total), total, "");
            return hasReached(to);
        });
    }

    private boolean hasReached(long step) {
        return recorder.step() >= step || workers.isDone(GENERATOR);
    }

    private DatasetCopies findCopies(SampleFile samples) {
        List<SiteDataset> real = new LazyList<>(data.sites().size(), site -> {
            requireNotStopped();
            return data.load(data.sites().get(site), run);
        });
        List<TrainingSample> all = samples.samples();
        List<TrainingSample> synthetic = new LazyList<>(all.size(), index -> {
            requireNotStopped();
            return all.get(index);
        });
        return DatasetCopies.find(run, synthetic, List.of(), real, folder.copies(), screen);
    }

    private IntensityTable compareIntensities(SampleFile samples) {
        screen.stage("Comparing the intensities of each class in real and in synthetic images");
        StyleMedians synthetic = StyleMedians.of(samples, run);
        IntensityTable table = IntensityTable.of(run, data.sites(), site -> {
            requireNotStopped();
            return synthetic.forSite(new SiteId(site.name()));
        });
        table.lines().forEach(screen::note);
        return table;
    }

    /** Returns the scores, starting with that of the U-Net on the synthetic images. */
    private List<UNetScore> trainUNets(SampleFile samples) {
        workers.start(SEGMENTER);
        if (folder.local().scoring() == Scoring.EACH_SITE_PRETRAINED) {
            baselines.addCombined(data, samples.samples());
        }
        screen.stage("Scoring the data set: U-Nets learn to segment, from synthetic or from real images");
        baselines.useCores(Runtime.getRuntime().availableProcessors());
        long each = run.segmentation().steps();
        await(() -> {
            long done = baselines.steps() + (workers.isDone(SEGMENTER) ? each : recorder.segmentationStep());
            screen.progress("steps", done, each * (baselines.count() + 1), "");
            return recorder.round() >= 0 || workers.isDone(SEGMENTER);
        });
        if (run.hasRounds()) {
            followRounds();
        }
        List<UNetScore> scores = new ArrayList<>(data.scoresIn(folder.stateOf(SEGMENTER)));
        await(baselines::areDone);
        scores.addAll(baselines.finished());
        baselines.close();
        return scores;
    }

    private void followRounds() {
        screen.stage("Each site compares the synthetic U-Net with its own, on its real patients");
        await(() -> recorder.round() > RoundNetwork.VALIDATION || workers.isDone(SEGMENTER));
        baselines.addOwn(folder);
        screen.stage("The sites fine-tune the U-Net, and the centre averages their weights");
        await(() -> {
            screen.progress(
                    "rounds",
                    Math.max(0, recorder.round() - 1),
                    run.segmentation().rounds(),
                    "");
            return workers.isDone(SEGMENTER);
        });
    }

    /** Polls until {@code isOver} is true, and the recorder has no events left. */
    private void await(BooleanSupplier isOver) {
        while (true) {
            requireNotStopped();
            stack.broker().requireHealthy();
            workers.requireHealthy();
            if (!workers.isDone(run.hasRounds() ? SEGMENTER : GENERATOR)) {
                sites.forEach(site -> site.requireAvailable(workers.isDone(site.role())));
            }
            boolean wasOver = isOver.getAsBoolean();
            if (!recorder.update()) {
                if (wasOver) {
                    return;
                }
                stop.await(POLL_INTERVAL);
            }
        }
    }

    private void requireNotStopped() {
        if (stop.isRequested()) {
            screen.stage("Stopping; use --resume to continue the run");
            throw new CancellationException();
        }
    }

    private RunOutcome report(
            SampleFile samples, List<UNetScore> scores, DatasetCopies copies, IntensityTable intensities) {
        screen.stage("Writing the report");
        Path trainer = folder.stateOf(SEGMENTER);
        for (String network : List.of(ModelFiles.NETWORK, ModelFiles.FINAL)) {
            if (Files.exists(trainer.resolve(network))) {
                new ResultFolder(folder.path())
                        .write(network, file -> Files.write(file, Files.readAllBytes(trainer.resolve(network))));
            }
        }
        RoundResult rounds = siteResults(intensities);
        sites.forEach(site -> site.totals().ifPresent(screen::note));
        rounds.results().forEach(screen::note);
        new ScoreTables(scores.stream()
                        .filter(score -> !score.trainedOn().kind().isPerSite())
                        .toList())
                .lines()
                .forEach(screen::note);
        dataset.current().addResults(samples, run, scores, rounds.validation(), Optional.of(copies.description()));
        List<String> alarms = new ArrayList<>(copies.alarms());
        sites.forEach(site -> alarms.addAll(site.modelWarnings()));
        List<String> warnings = recorder.writeReport(folder, scores, rounds, samples, intensities, alarms)
                .alarms();
        warnings.forEach(screen::note);
        return new RunOutcome(folder, scores, warnings.size(), rounds.validation());
    }

    /** If the sites have reported no comparison, as without rounds, this process stores its own where {@code generate} finds them. */
    private RoundResult siteResults(IntensityTable intensities) {
        Path trainer = folder.stateOf(SEGMENTER);
        RoundResult reported = RoundResult.read(trainer.resolve(SegmentationTrainer.ROUNDS_FILE));
        if (!reported.intensities().values().stream().allMatch(IntensityVerdict.UNCHECKED::equals)) {
            return reported;
        }
        RoundResult completed = reported.withIntensities(intensities.verdicts());
        new ResultFolder(trainer).write(SegmentationTrainer.ROUNDS_FILE, completed::writeTo);
        return completed;
    }
}

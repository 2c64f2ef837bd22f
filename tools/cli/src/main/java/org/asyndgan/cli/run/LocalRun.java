package org.asyndgan.cli.run;

import static org.asyndgan.cli.run.ManagedWorkers.GENERATOR;
import static org.asyndgan.cli.run.ManagedWorkers.SEGMENTER;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.asyndgan.base.CodedException;
import org.asyndgan.cli.plan.LocalData;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.cli.report.SyntheticFolder;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.kafka.link.RunCatalog;
import org.asyndgan.kafka.link.RunTail;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.localstack.ClassArchive;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.Preview;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.StopSignal;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.segmentation.algorithm.UNetScore;
import org.asyndgan.segmentation.evaluation.ScoreTable;
import org.asyndgan.segmentation.evaluation.Utility;
import org.asyndgan.segmentation.worker.SegmentationTrainer;

/**
 * Executes one run on this machine from its start to its report.
 *
 * <p>This process owns the broker and the registry, and every worker is a thread of it. All are stopped before it
 * exits. A worker that fails is not restarted: the run fails with the worker's error message.
 */
public final class LocalRun {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final int STOPPED = 130;
    private static final long LONG_RUN_STEPS = 1000;

    private final RunFolder folder;
    private final RunSettings run;
    private final LocalData data;
    private final Screen screen;
    private final LivePage page;
    private final RunRecorder recorder;
    private final LocalStack stack;
    private final LocalWorkers workers;
    private final LinkSettings link;
    private final List<UnattendedSite> sites;
    private final Baselines baselines;
    private final StopSignal stop;
    private final Thread archiving = new Thread(() -> ClassArchive.ofWorkers().make(), "class-archive");

    /** Prepares a run whose settings have been saved in {@code folder}. The parser reads a worker's command line. */
    public LocalRun(
            RunFolder folder,
            LocalData data,
            Screen screen,
            LivePage page,
            Function<List<String>, WorkerArguments> parser) {
        this.folder = folder;
        this.run = folder.run();
        this.data = data;
        this.screen = screen;
        this.page = page;
        this.recorder = new RunRecorder(run, data, screen::note);
        this.stack = LocalStack.prepare(folder.path());
        this.workers = new LocalWorkers(new WorkerCommands(stack, folder), data, parser, screen::note);
        this.link = RunFolder.link(stack);
        this.sites = data.siteNames().stream()
                .map(name -> new UnattendedSite(folder.state(), name))
                .toList();
        this.baselines = new Baselines(run);
        this.stop = StopSignal.ofThisProcess();
    }

    /**
     * Starts or resumes the run. Call it only once.
     *
     * @return the exit code: 0 if the report was written, 130 if a signal stopped the run
     * @throws CodedException if a worker fails, a site pauses itself, or the folder cannot be written
     */
    public int execute() {
        try (stop;
                stack;
                workers;
                baselines) {
            start();
            try (RunTail<RunEvent> events = RunTail.events(link, run, data.siteIds());
                    RunTail<Preview> previews = RunTail.previews(link, run)) {
                BooleanSupplier read = () -> recorder.add(events.poll(), previews.poll());
                trainGan(read);
                // The baselines read the samples, so they must stop first.
                try (SampleFile samples = PublishedSamples.read(link, run, folder.path());
                        baselines) {
                    trainUNets(read, samples);
                    report(samples);
                }
            } finally {
                endArchiving(); // must run before stop.close() lets the JVM exit
            }
            return 0;
        } catch (CancellationException e) {
            return STOPPED;
        }
    }

    private void endArchiving() {
        archiving.interrupt();
        try {
            archiving.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Starts the run and waits until the generator publishes it. If the run is finished, workers exit at once. */
    private void start() {
        screen.stage("Starting Kafka, the schema registry, the generator and the sites");
        workers.roles().stream().filter(role -> !role.equals(SEGMENTER)).forEach(workers::start);
        stack.start();
        try (RunCatalog catalog = new RunCatalog(link)) {
            await(() -> false, () -> catalog.find(run.name()).isPresent());
        }
    }

    private void trainGan(BooleanSupplier read) {
        screen.stage("The sites prepare their images, share their masks and warm up their discriminators");
        await(read, () -> recorder.areSitesTraining() || recorder.areMasksBegun() || hasReached(1));
        if (!recorder.areMasksBegun() && !hasReached(1)) {
            screen.stage("The sites train their denoisers, for at most " + run.denoiserSteps() + " steps each");
            await(read, () -> {
                recorder.showSiteTraining(screen);
                return recorder.areMasksBegun() || hasReached(1);
            });
        }
        if (!hasReached(1)) {
            screen.stage("Making the new masks, and checking them against the real ones");
            await(read, () -> {
                recorder.showMasks(screen);
                return hasReached(1);
            });
        }
        folder.markBegun();
        // Start these after the first step, so that they do not delay it.
        workers.start(SEGMENTER);
        page.start(workers);
        // The class archive speeds up later starts, but is not worth its cost in a short run on few cores.
        if (run.steps() >= LONG_RUN_STEPS || Runtime.getRuntime().availableProcessors() > 2) {
            archiving.start();
        }
        if (folder.local().baselines()) {
            screen.note("Training baseline U-Nets on the real images in the background");
            baselines.start(data, folder);
            baselines.useCores(
                    Runtime.getRuntime().availableProcessors() - data.sites().size());
        }
        long draftSteps = recorder.hasDraft() ? run.draftSteps() : 0;
        if (draftSteps > 0) {
            showSteps(read, "the draft network", 0, draftSteps, recorder::draftStatus);
        }
        showSteps(
                read,
                draftSteps > 0 ? "the refiner" : "the paper's network",
                draftSteps,
                run.steps(),
                recorder::status);
        screen.stage("Generating the data set");
        await(read, () -> {
            recorder.showPublishing(screen);
            return workers.isDone(GENERATOR);
        });
    }

    private void showSteps(BooleanSupplier read, String network, long from, long to, Supplier<String> status) {
        screen.stage("Training the generator, " + network + ": " + (to - from) + " "
                + run.mode().name().toLowerCase(Locale.ROOT) + " steps");
        await(read, () -> {
            screen.progress("steps", Math.max(0, Math.min(to, recorder.step()) - from), to - from, status.get());
            return hasReached(to);
        });
    }

    private boolean hasReached(long step) {
        return recorder.step() >= step || workers.isDone(GENERATOR);
    }

    private void trainUNets(BooleanSupplier read, SampleFile samples) {
        if (folder.local().fineTuning()) {
            baselines.addCombined(data, samples.samples());
        }
        screen.stage("Training a U-Net on the synthetic images"
                + (folder.local().fineTuning() ? ", and fine-tuning one per site on its own" : ""));
        baselines.useCores(Runtime.getRuntime().availableProcessors());
        long each = run.segmentation().steps();
        await(read, () -> {
            long done = baselines.steps() + (workers.isDone(SEGMENTER) ? each : recorder.segmentationStep());
            screen.progress("steps", done, each * (baselines.count() + 1), "");
            return baselines.finished().size() == baselines.count() && workers.isDone();
        });
    }

    /** Polls until {@code isOver} is true and {@code read} returns false, meaning that no records are left. */
    private void await(BooleanSupplier read, BooleanSupplier isOver) {
        while (true) {
            if (stop.isRequested()) {
                screen.stage("Stopping; use --resume to continue the run");
                throw new CancellationException();
            }
            stack.broker().requireHealthy();
            workers.requireHealthy();
            if (!workers.isDone(GENERATOR)) {
                sites.forEach(site -> site.requireAvailable(workers.isDone(site.role())));
            }
            page.announce(screen);
            boolean wasOver = isOver.getAsBoolean();
            if (!read.getAsBoolean()) {
                if (wasOver) {
                    return;
                }
                stop.await(POLL_INTERVAL);
            }
        }
    }

    private void report(SampleFile samples) {
        screen.stage("Writing the report");
        List<UNetScore> scores = new ArrayList<>(baselines.finished());
        scores.add(0, UNetScore.read(folder.stateOf(SEGMENTER).resolve("score.json")));
        SyntheticFolder synthetic = SyntheticFolder.of(folder.path());

        synthetic.write(samples, run, scores);
        screen.note(
                recorder.writeReport(folder, scores, samples, stack.broker()).verdict());
        Utility.of(scores).markdown().lines().forEach(screen::note);
        if (scores.get(0).score().classes().size() > 1) {
            new ScoreTable(scores).byClass().markdown().lines().forEach(screen::note);
        }
        screen.note("Report: " + folder.report());
        screen.note("For more cases: ./asyndgan generate --cases 100 --out more --generator "
                + folder.stateOf(GENERATOR).resolve(GeneratorFile.NAME));
        screen.note("The U-Net is " + folder.stateOf(SEGMENTER).resolve(SegmentationTrainer.NETWORK_FILE)
                + "; to use it: ./asyndgan segment --predict IMAGES --out masks --weights " + folder.path());
        screen.note("The synthetic data set is in " + synthetic.path() + "; to train nnU-Net on it:");
        screen.note(synthetic.nnUNet(synthetic.run()));
    }
}

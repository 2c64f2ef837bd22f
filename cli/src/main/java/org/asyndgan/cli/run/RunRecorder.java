package org.asyndgan.cli.run;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.cli.progress.TrainingWatch;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.RunEvent.MasksMade;
import org.asyndgan.protocol.RunEvent.Published;
import org.asyndgan.protocol.RunEvent.Round;
import org.asyndgan.protocol.RunEvent.Stepped;
import org.asyndgan.protocol.RunEvent.Trained;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.report.Html;
import org.asyndgan.runs.report.IntensityTable;
import org.asyndgan.runs.report.PatientTables;
import org.asyndgan.runs.report.RunReport;
import org.asyndgan.runs.report.SiteExamples;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.unet.UNetScore;

/** Records the events of a local run, and builds its progress and report from them. Only {@link #accept} is thread-safe. */
final class RunRecorder implements RunEvent.Listener {

    private final RunSettings run;
    private final LocalData data;
    private final Instant start = Instant.now();
    private final Queue<RunEvent> unseen = new ConcurrentLinkedQueue<>();
    private final DatasetWarnings warnings;
    private final TrainingWatch watch = new TrainingWatch();
    private final Consumer<String> notes;

    /** Creates a recorder that passes messages about events that need attention to {@code notes}. */
    RunRecorder(RunFolder folder, LocalData data, Consumer<String> notes) {
        this.notes = notes;
        this.run = folder.run();
        this.data = data;
        this.warnings = new DatasetWarnings(folder);
        warnings.read().forEach(text -> watch.see(new RunEvent.DatasetWarning(text)));
    }

    @Override
    public void accept(RunEvent event) {
        unseen.add(event);
    }

    /** Records the events that have arrived, and returns whether there were any. */
    boolean update() {
        boolean hasEvents = !unseen.isEmpty();
        List<String> before = watch.datasetWarnings();
        for (RunEvent event = unseen.poll(); event != null; event = unseen.poll()) {
            watch.see(event);
            TrainingWatch.noteOf(event).ifPresent(notes);
        }
        if (!watch.datasetWarnings().equals(before)) {
            warnings.write(watch.datasetWarnings());
        }
        return hasEvents;
    }

    long step() {
        return watch.step();
    }

    /** Empty until the generator has started. */
    Optional<Long> draftLength() {
        return watch.latest(Stepped.class).map(Stepped::draftLength);
    }

    boolean areDenoisersBegun() {
        return watch.denoiserPercent().isPresent();
    }

    /** Shows the progress of the slowest denoiser, and returns whether all are finished. */
    boolean showDenoisers(Screen screen) {
        long done = watch.denoiserPercent().orElse(100);
        screen.progress("percent of the denoisers", done, 100, "");
        return done == 100;
    }

    /** The step of the U-Net, which is 0 until it trains. */
    long segmentationStep() {
        return watch.latest(Trained.class).map(Trained::step).orElse(0L);
    }

    /** The current round at the sites; -1 before the first. */
    int round() {
        return watch.latest(Round.class).map(Round::round).orElse(-1);
    }

    boolean areMasksBegun() {
        return watch.latest(MasksMade.class).isPresent();
    }

    /** Shows how many new masks the generator has made, once it has started. */
    void showMasks(Screen screen) {
        watch.latest(MasksMade.class).ifPresent(now -> screen.progress("masks", now.masks(), now.count(), ""));
    }

    /** Shows how many samples the generator has published, once it has started. */
    void showPublishing(Screen screen) {
        watch.latest(Published.class).ifPresent(now -> screen.progress("images", now.samples(), now.count(), ""));
    }

    RunReport writeReport(
            RunFolder folder,
            List<UNetScore> scores,
            RoundResult rounds,
            SampleFile samples,
            IntensityTable intensities,
            List<String> siteAlarms) {
        RunReport report = RunReport.of(run, folder.local().values(), start, scores)
                .withAlarms(watch.datasetWarnings())
                .withAlarms(samples.first().origin().styleWarnings(run))
                .withAlarms(intensities.alarms())
                .with(rounds)
                .withAlarms(samples.first().origin().alarms())
                .withAlarms(siteAlarms);
        String pictures = intensities.html() + SiteExamples.html(folder, data);
        String copyCheck = Html.note("In the copy check, a site looks for its real images among the synthetic ones"
                + " that it receives during training. "
                + samples.first().origin().copyCheck());
        folder.write(PatientTables.FILE, new PatientTables(data.folder().sites()).csv(scores, UNetScore::name));
        report.writeTo(
                folder, report.predictions(folder.path(), run, data.folder().sites()), pictures + copyCheck);
        return report;
    }
}

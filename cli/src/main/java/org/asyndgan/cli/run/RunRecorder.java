package org.asyndgan.cli.run;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.asyndgan.base.LazyList;
import org.asyndgan.cli.plan.LocalData;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.cli.progress.TrainingWatch;
import org.asyndgan.cli.report.Html;
import org.asyndgan.cli.report.Picture;
import org.asyndgan.cli.report.RunReport;
import org.asyndgan.cli.report.RunReport.GanSummary;
import org.asyndgan.cli.report.RunReport.SiteTraffic;
import org.asyndgan.cli.report.TypicalImages;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.localstack.LocalBroker;
import org.asyndgan.protocol.EventData;
import org.asyndgan.protocol.EventData.MasksMade;
import org.asyndgan.protocol.EventData.Published;
import org.asyndgan.protocol.EventData.Shares;
import org.asyndgan.protocol.EventData.SiteStatus;
import org.asyndgan.protocol.EventData.SiteStep;
import org.asyndgan.protocol.EventData.Started;
import org.asyndgan.protocol.EventData.Stepped;
import org.asyndgan.protocol.EventData.Trained;
import org.asyndgan.protocol.Preview;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.page.ClassColours;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.unet.SegmentationData;
import org.asyndgan.unet.UNetScore;

/** Records the events and previews of a local run, and builds its progress and report from them. */
final class RunRecorder {

    private static final int PREVIEWS_SHOWN = 6;

    private final RunSettings run;
    private final LocalData data;
    private final Instant start = Instant.now();
    private final TrainingWatch watch = new TrainingWatch();
    private final Consumer<String> notes;

    /** For each probe, the preview of step 1 and the last preview in each sixth of the run. */
    private final Map<Integer, TreeMap<Long, Preview>> shown = new TreeMap<>();

    /** Creates a recorder that passes messages about events that need attention to {@code notes}. */
    RunRecorder(RunSettings run, LocalData data, Consumer<String> notes) {
        this.notes = notes;
        this.run = run;
        this.data = data;
    }

    /** Records the events and previews, and returns whether there were any. */
    boolean add(List<RunEvent> events, List<Preview> previews) {
        events.forEach(watch::see);
        events.forEach(event -> TrainingWatch.noteOf(event).ifPresent(notes));
        for (Preview preview : previews) {

            long part = Math.floorDiv((preview.generatedBy().step() - 2) * PREVIEWS_SHOWN, run.steps());
            shown.computeIfAbsent(preview.probe(), first -> new TreeMap<>()).put(part, preview);
        }
        return !events.isEmpty() || !previews.isEmpty();
    }

    long step() {
        return watch.step();
    }

    boolean areDenoisersBegun() {
        return watch.denoiserPercent().isPresent();
    }

    /** Shows the progress of all sites' denoisers together, and returns whether all are finished. */
    boolean showDenoisers(Screen screen) {
        long done = (long) watch.denoiserPercent().orElse(100);
        screen.progress("%", done, 100, "");
        return done == 100;
    }

    /** The step of the U-Net, which is 0 until it trains. */
    long segmentationStep() {
        return watch.latest(Trained.class).map(Trained::step).orElse(0L);
    }

    /** The current round at the sites; -1 before the first. */
    int round() {
        return watch.latest(EventData.Round.class).map(EventData.Round::round).orElse(-1);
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
            LocalBroker broker,
            List<String> copyAlarms) {
        Map<String, List<TrainingSample>> real = new TreeMap<>();
        data.sites()
                .forEach(site -> real.put(site.name(), SegmentationData.windows(run, data.loadLabelled(site, run))));
        List<TrainingSample> synthetic = samples.samples();
        Map<String, Number> generator = new TreeMap<>();
        watch.latest(Started.class).ifPresent(started -> generator.put("parameters", started.parameters()));
        watch.latest(Stepped.class).ifPresent(last -> generator.put("stepsPerSecond", last.stepsPerSecond()));
        GanSummary gan = new GanSummary(
                run.steps(),
                generator,
                samples.first().origin().copyCheck(),
                watch.datasetWarnings(),
                samples.first().origin().generator(),
                watch.draftLosses(),
                curves(part -> OptionalDouble.of(part.adversarialLoss())),
                curves(SiteStep::discriminatorLoss));
        RunReport report = RunReport.of(run, folder.local().values(), start, scores)
                .with(data.sites().stream().map(site -> traffic(site, broker)).toList(), gan)
                .withAlarms(samples.first().origin().styleWarnings(run))
                .with(rounds)
                .withAlarms(samples.first().origin().alarms())
                .withAlarms(copyAlarms);
        String pictures = watch.latest(Shares.class)
                .map(shares -> TypicalImages.bySite(real, synthetic, shares.sites(), run))
                .orElseGet(() -> TypicalImages.html(LazyList.concat(real.values()), synthetic, run));
        report.writeTo(
                folder, report.predictions(folder.path(), run, data.folder().sites()), pictures, previewPictures());
        return report;
    }

    private Map<String, Map<Long, Double>> curves(Function<SiteStep, OptionalDouble> loss) {
        Map<String, Map<Long, Double>> bySite = new TreeMap<>();
        for (SiteId site : data.siteIds()) {
            Map<Long, Double> curve = new TreeMap<>();
            watch.steps(site).forEach((step, part) -> loss.apply(part).ifPresent(value -> curve.put(step, value)));
            bySite.put(site.slug(), curve);
        }
        return bySite;
    }

    private SiteTraffic traffic(SiteFolder site, LocalBroker broker) {
        SiteId id = new SiteId(site.name());
        Topics topics = new Topics(LinkSettings.DEFAULT_FEDERATION, run);
        long gradients = watch.folds(id);
        return new SiteTraffic(
                site.name(),
                data.summary().sites().stream()
                        .filter(one -> one.name().equals(site.name()))
                        .mapToInt(DatasetSummary.Site::trainImages)
                        .sum(),
                Math.max(watch.status(id).map(SiteStatus::answers).orElse(gradients), gradients),
                gradients,
                broker.bytesOf(topics.synthetic(id).name())
                        + broker.bytesOf(topics.networks(id).name()),
                broker.bytesOf(topics.gradients(id).name())
                        + broker.bytesOf(topics.masks(id).name())
                        + broker.bytesOf(topics.replies(id).name()),
                watch.latest(Shares.class).map(shares -> shares.sites().get(id)));
    }

    private String previewPictures() {
        if (shown.isEmpty()) {
            return "";
        }
        Map<String, List<String>> rows = new LinkedHashMap<>();
        shown.forEach((probe, previews) -> {
            Preview first = previews.firstEntry().getValue();
            List<String> row = new ArrayList<>(List.of(Html.figure("mask", Picture.of(first.labels(), run))));
            previews.values()
                    .forEach(one -> row.add(Html.figure(
                            "step " + one.generatedBy().step(), Picture.of(one.image(), run.isRgb(), "preview"))));
            rows.putIfAbsent(first.site().slug(), row);
        });
        return Html.note("These are the generator’s images for one real mask of each site, as the training went on.")
                + Picture.legend(ClassColours.of(run), run)
                + Html.pictures(rows);
    }
}

package org.asyndgan.cli.hospital;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.asyndgan.base.CodedException;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.inspect.AnnotationSurvey;
import org.asyndgan.imaging.inspect.Conventions;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.Grid;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.imaging.inspect.NameCheck;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.CaseCache;
import org.asyndgan.imaging.prepared.CaseMemory;
import org.asyndgan.imaging.prepared.CaseSurvey;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.evaluation.ExperimentSettings;
import org.asyndgan.segmentation.prediction.PictureScale;
import org.asyndgan.unet.SegmentationData;
import org.asyndgan.unet.SegmentationTraining;

/** Fits a run, which may have other conventions, to a hospital's cases, and prepares these for an evaluation. */
record HospitalData(DatasetFolder folder, PictureScale scale, Set<WarningCode> accepted) {

    /** Random crops overlap, so it takes more of them than tiles to cover a picture. */
    private static final int CROPS_PER_TILE = 2;

    private static final int MAX_CROPS = 256;

    /**
     * Inspects the cases, prints how they differ from the run's, and returns the run at the hospital's scale.
     *
     * @throws CodedException ADG-220 for a serious difference that is not accepted, or ADG-627 if the scale is unknown
     */
    ExperimentSettings fitTo(RunSettings run, Screen screen) {
        folder.requireNoConflictWith(run.classTable(), accepted);
        DatasetSummary summary = DatasetSummary.of(folder, run.image().reading());
        screen.show(Inspection.of(folder, summary).plus(NameCheck.ofChannels(folder, run.dataset())), accepted);
        RunSettings scaled =
                run.dataset().hasVolumes() ? run : scaled(run, summary.profile().grid());
        // A renumbered class also looks like a missing one, whose remedy would then be wrong.
        screen.show(
                new Inspection(
                        List.of(), List.of(), new Conventions(scale.applyTo(run).profile()).compare(summary.profile())),
                accepted);
        if (!summary.classes().values().containsAll(run.image().labels())) {
            folder.sites()
                    .forEach(site -> AnnotationSurvey.requireDeclared(
                            site, run.classTable(), run.image().reading(), accepted));
        }
        return new ExperimentSettings(scaled, folder, summary);
    }

    /**
     * Prepares the samples for the U-Nets, which have no body masks.
     *
     * @param caches receives real images; the caller deletes it after the last access
     * @throws CodedException ADG-412 if the disk is too small, or ADG-610 if the heap has no room for the largest picture
     *     beside a U-Net
     */
    static SegmentationData forUNets(ExperimentSettings settings, Path caches) {
        RunSettings run = settings.run();
        for (SiteFolder site : settings.data().sites()) {
            SegmentationTraining.memory(run)
                    .plusImages(CaseMemory.of(site, run.dataset()).reading())
                    .require();
        }
        RunSettings withoutBody = run.with("image.body", false);
        return SegmentationData.of(
                run,
                settings.data().sites(),
                settings.sites(),
                site -> prepare(site, withoutBody, caches.resolve(site.name())));
    }

    /** Prepares each site as its worker did in the run, with all cases, because a test patient may have trained the generator. */
    static List<SiteDataset> forCopyCheck(RunSettings run, ExperimentSettings settings, Path caches) {
        return settings.siteFolders().stream()
                .map(site -> site.withCases(site.cases().stream()
                        .map(files -> files.with(Split.TRAIN))
                        .toList()))
                .map(site -> prepare(site, run, caches.resolve(site.name() + ".copies")))
                .toList();
    }

    private static SiteDataset prepare(SiteFolder site, RunSettings run, Path cache) {
        return Preparation.of(site, run.classTable(), run.dataset()).cachedIn(new CaseCache(cache), CaseSurvey.NONE);
    }

    /** The networks store these settings, so they segment such pictures without asking again. */
    private RunSettings scaled(RunSettings run, Grid grid) {
        int height = grid.shorterSide();
        int width = (int) Math.round(height * grid.aspect());
        scale.requireKnown("A typical picture in " + folder.root(), height, width, run);
        RunSettings scaled = scale.applyTo(run);
        Resize size = scaled.dataset().scaled(height, width, 1, 1);
        double tiles = Math.ceil((double) size.height() / run.image().size())
                * Math.ceil((double) size.width() / run.image().size());
        return switch (scale) {
            case UNKNOWN -> run;
            case KEEP ->
                tiles == 1 ? scaled : scaled.with("image.views", (int) Math.min(MAX_CROPS, CROPS_PER_TILE * tiles));
            case RESIZE -> scaled.with("image.sourceSize", PictureScale.side(height, width, run));
        };
    }
}

package org.asyndgan.cli.hospital;

import java.util.List;
import java.util.Set;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.WarningCode;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.inspect.AnnotationSurvey;
import org.asyndgan.imaging.inspect.Conventions;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.Grid;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.imaging.inspect.NameCheck;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.evaluation.ExperimentSettings;
import org.asyndgan.segmentation.prediction.PictureScale;

/** A hospital's cases, before they are used with a run that may have other conventions. */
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
        if (!accepted.contains(WarningCode.CLASS_NAMES)) {
            folder.sites()
                    .forEach(site -> run.classTable().conflictWith(site).ifPresent(conflict -> {
                        throw new CodedException(ErrorCode.DATA_WARNINGS, conflict + ".");
                    }));
        }
        DatasetSummary summary = DatasetSummary.of(folder, run.image().plane());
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
                            site, run.classTable(), run.image().plane(), accepted));
        }
        return new ExperimentSettings(scaled, folder, summary);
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

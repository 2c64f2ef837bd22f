package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.List;
import org.asyndgan.imaging.intensity.ClassIntensities;
import org.asyndgan.imaging.intensity.IntensityComparison;
import org.asyndgan.imaging.intensity.SyntheticMedians;
import org.asyndgan.lab.experiment.StageImages.Stage;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.segmentation.evaluation.TextTable;

/** Finds the stage at which a class's intensity drifts, by comparing its median with that in the files of all sites. */
final class StageIntensities {

    private static final List<String> HEADER =
            List.of("stage", "class", "channel", "median", "real median", "real spread", "difference in spreads");

    private final RunSettings run;
    private final ClassIntensities real;
    private final List<List<String>> rows = new ArrayList<>();

    StageIntensities(LocalData data, RunSettings run) {
        this.run = run;
        this.real = new ClassIntensities(data.sites().stream()
                .flatMap(site -> ClassIntensities.ofSite(site, run.classTable(), run.dataset()).cases().stream())
                .toList());
    }

    void add(Stage stage, StageCases cases) {
        var medians = SyntheticMedians.of(ClassIntensities.ofCases(cases.volumes(), run.dataset()), true);
        for (IntensityComparison.Row row : IntensityComparison.of(real, medians, run.classTable(), run.dataset())
                .rows()) {
            ClassIntensities.Summary own = row.real();
            rows.add(List.of(
                    stage.name(),
                    row.className(),
                    row.channel().name(),
                    row.text(row.synthetic()),
                    row.text(own.median()),
                    row.text(own.spread()),
                    TextTable.decimal(
                            own.spread() > 0 ? (row.synthetic() - own.median()) / own.spread() : Double.NaN, 2)));
        }
    }

    TextTable table() {
        return new TextTable(HEADER, rows);
    }
}

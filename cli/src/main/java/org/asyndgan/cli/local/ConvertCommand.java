package org.asyndgan.cli.local;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.cli.option.LabelOptions;
import org.asyndgan.cli.option.WarningOption;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.dataset.RealFolder;
import org.asyndgan.runs.dataset.SyntheticFolder;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.plan.RunPlanner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code asyndgan convert}: writes real cases in the layout of a synthetic data set, for other tools. */
@Command(
        name = "convert",
        description = {
            "Writes real training and test cases as an nnU-Net v2 data set, in NIfTI or PNG.",
            "The split and the classes are those of train. Intensities keep their values, and nothing is resampled."
                    + " The result is patient data."
        },
        footer = {
            "  ./asyndgan convert --data runs/first --out real",
            "  ./asyndgan convert --data /data/mercy --like synthetic --out real"
        })
public final class ConvertCommand implements Runnable {

    @Option(
            names = "--data",
            required = true,
            paramLabel = "DIR",
            description = "The folder of a local run, or a folder that train takes; repeat it for several of those.")
    private List<Path> data = List.of();

    @Option(
            names = "--like",
            paramLabel = "DIR",
            description = "A synthetic data set whose channels, classes and plane the cases get.")
    private Optional<Path> like = Optional.empty();

    @Mixin
    private final LabelOptions labels = new LabelOptions();

    @Mixin
    private final WarningOption warnings = new WarningOption();

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "New folder for the data set.")
    private Path out;

    @Override
    public void run() {
        boolean isRun = data.stream()
                .anyMatch(folder -> Files.isDirectory(new RunFolder(folder).data())
                        && Files.exists(new RunFolder(folder).settings()));
        if (isRun && (data.size() > 1 || like.isPresent() || !labels.rules.isEmpty())) {
            throw new IllegalArgumentException(
                    "A run has its own cases, channels and labels; leave out --like, --label-map and any further --data");
        }
        new SyntheticFolder(out.toAbsolutePath().normalize()).requireNew();
        LogFile.anywhere();
        try (Screen screen = Screen.open()) {
            screen.stage("Converting the cases");
            if (isRun) {
                var folder = new RunFolder(data.getFirst().toAbsolutePath().normalize());
                write(LocalData.of(folder).folder().sites(), folder.run(), screen);
            } else {
                convertFolders(screen);
            }
        }
    }

    private void convertFolders(Screen screen) {
        Optional<RunSettings> given = like.map(folder -> new SyntheticFolder(folder).run());
        List<SiteFolder> sites = data.stream()
                .flatMap(folder -> DatasetFolder.open(folder).sites().stream())
                .toList();
        DatasetFolder all = new DatasetFolder(data.getFirst(), sites).with(labels.mapping());
        RunSettings run = given.orElseGet(() -> new RunPlanner(Preset.DEFAULT, Map.of())
                .plan(DatasetSummary.of(all, Plane.NONE).profile()));
        DatasetFolder numbered = all.numberedAs(run.classTable());
        numbered.requireNoConflictWith(run.classTable(), warnings.accepted());
        write(numbered.sites(), run, screen);
    }

    private void write(List<SiteFolder> sites, RunSettings run, Screen screen) {
        new RealFolder(out.toAbsolutePath().normalize()).write(sites, run);
        int skipped = count(sites, Split.VALIDATION);
        screen.note(count(sites, Split.TRAIN) + " training and " + count(sites, Split.TEST) + " test cases are in "
                + out + "." + (skipped > 0 ? " Skipped " + skipped + " validation cases." : ""));
    }

    private static int count(List<SiteFolder> sites, Split split) {
        return sites.stream().mapToInt(site -> site.cases(split).size()).sum();
    }
}

package org.asyndgan.cli.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.imaging.dataset.CaseFiles;
import org.asyndgan.imaging.dataset.CaseWriter;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.LabelReader;
import org.asyndgan.imaging.dataset.LoadedCase;
import org.asyndgan.imaging.dataset.Scan;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.WarningCode;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.imaging.inspect.AnnotationSurvey;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.imaging.inspect.NameCheck;
import org.asyndgan.imaging.volume.Slices;
import org.asyndgan.protocol.RunSettings;

/** Writes a hospital's own cases together with the synthetic ones as one nnU-Net data set, for the owner only. */
public final class CombinedFolder {

    private static final String README =
            """
            # Real and synthetic cases of the run %s

            **This folder contains real patient data and must stay at the site.**

            The cases named synthetic_* are described in SYNTHETIC.md. All others are real, with the channels and label \
            values of that description. The real test cases are in imagesTs and labelsTs.

            `evaluate` scores pre-training on the synthetic cases and fine-tuning on the real ones. Training on this \
            mix can be worse on your own patients.

            """;

    private final SyntheticFolder synthetic;
    private final RunSettings run;
    private final List<String> lines = new ArrayList<>();
    private final Map<String, Integer> missingChannels = new TreeMap<>();
    private boolean hasIgnored;

    public CombinedFolder(SyntheticFolder synthetic) {
        this.synthetic = synthetic;
        this.run = synthetic.run();
    }

    /**
     * Writes a new folder and returns the lines of a report.
     *
     * @throws CodedException ADG-712 if it cannot be written; ADG-207 or 210 if a case does not fit the run; ADG-220 if
     *     a site's class names contradict the run's
     */
    public List<String> write(DatasetFolder sites, Path out, Set<WarningCode> accepted) {
        DatasetFolder own = sites.numberedAs(run.classTable());
        Inspection names = NameCheck.of(own, run.dataset());
        names.requireAccepted(accepted);
        lines.addAll(names.findings());
        if (!accepted.contains(WarningCode.CLASS_NAMES)) {
            synthetic.requireSameClasses(own);
        }
        own.sites()
                .forEach(site -> AnnotationSurvey.requireDeclared(
                        site, run.classTable(), run.image().plane(), accepted));
        SyntheticFolder target = new SyntheticFolder(out);
        try {
            target.requireEmpty();
            FolderTree.write(out, folder -> write(folder, own));
        } catch (IOException | UncheckedIOException e) {
            throw target.unwritable(e);
        }
        lines.add(out + " contains real patient data and must stay at the site; to train nnU-Net on it:");
        lines.add(target.nnUNet(run));
        return lines;
    }

    private void write(Path folder, DatasetFolder own) throws IOException {
        PrivateFiles.createFolder(folder);
        link(folder, "imagesTr");
        lines.add(link(folder, "labelsTr") + " synthetic cases.");
        for (SiteFolder site : own.sites()) {
            LabelReader labels = LabelReader.of(site);
            for (CaseFiles files : site.cases()) {
                write(
                        new CaseWriter(folder, files.split() == Split.TEST ? "Ts" : "Tr"),
                        (own.sites().size() > 1 ? site.name() + "_" : "") + files.name(),
                        LoadedCase.read(site, files, labels, run.image().plane()));
            }
            report(site);
        }
        try (var labels = Files.list(folder.resolve("labelsTr"))) {
            SyntheticFolder.describe(folder, run, (int) labels.count(), hasIgnored);
        }
        Files.copy(synthetic.path().resolve("README.md"), folder.resolve("SYNTHETIC.md"));
        Files.writeString(folder.resolve("README.md"), README.formatted(run.name()) + String.join("\n", lines) + "\n");
    }

    /** Links or copies the synthetic files of a subfolder, and returns their number. */
    private int link(Path folder, String subfolder) throws IOException {
        Path target = Files.createDirectory(folder.resolve(subfolder));
        int count = 0;
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(synthetic.path().resolve(subfolder), "[!.]*" + SyntheticFolder.ending(run))) {
            for (Path file : files) {
                // Cases from a user's masks have the names of these masks, which the real cases may have too.
                Path copy = target.resolve(file.getFileName().toString().replaceFirst("^(synthetic_)?", "synthetic_"));
                try {
                    Files.createLink(copy, file);
                } catch (IOException | UnsupportedOperationException e) {
                    Files.copy(file, copy);
                }
                count++;
            }
        }
        return count;
    }

    private void write(CaseWriter writer, String name, LoadedCase loaded) throws IOException {
        Scan scan = loaded.scan();
        LabelMap classes = withIgnoreLabel(loaded);
        int[] positions = scan.positionsOf(run.dataset());
        for (int c = 0; c < positions.length; c++) {
            if (positions[c] < 0) {
                missingChannels.merge(run.image().modalities().get(c).name(), 1, Integer::sum);
            }
        }
        if (run.dataset().hasVolumes()) {
            Slices grid = scan.volume().orElseThrow().placedIn(run.image().plane());
            Map<Integer, float[][]> channels = new TreeMap<>();
            for (int c = 0; c < positions.length; c++) {
                channels.put(c, positions[c] < 0 ? background(grid, c) : scan.voxels(positions[c]));
            }
            writer.volume(name, grid, channels, classes::at);
            return;
        }
        Resize size = scan.exported(run.dataset());
        IntFunction<FloatTensor> images = scan.normalized(run.dataset(), size);
        for (int z = 0; z < scan.slices(); z++) {
            writer.picture(
                    scan.slices() > 1 ? name + "_slice" + z : name,
                    images.apply(z),
                    size.of(classes.slice(z, scan.height())),
                    run.isRgb());
        }
    }

    /** Gives nnU-Net's ignore label, which must be the highest, to every pixel whose class is not certain. */
    private LabelMap withIgnoreLabel(LoadedCase loaded) {
        LabelMap classes = loaded.classes(run.classTable());
        Unlabelled unlabelled = loaded.unlabelled(run.classTable()).withHostsUnknown(classes);
        if (unlabelled.isEmpty()) {
            return classes;
        }
        hasIgnored = true;
        return LabelMap.generate(
                classes.height(),
                classes.width(),
                classes.classes() + 1,
                p -> unlabelled.isUnknown(p) ? classes.classes() : classes.at(p));
    }

    private float[][] background(Slices grid, int channel) {
        float[] slice = new float[grid.height() * grid.width()];
        Arrays.fill(slice, run.image().modalities().get(channel).exported(-1));
        float[][] slices = new float[grid.count()][];
        Arrays.fill(slices, slice);
        return slices;
    }

    private void report(SiteFolder site) {
        int tests = site.cases(Split.TEST).size();
        lines.add("Site " + site.name() + ": " + (site.cases().size() - tests) + " training and " + tests
                + " test cases.");
        missingChannels.forEach((channel, cases) -> lines.add("Warning: " + cases + " cases of " + site.name()
                + " lack the channel " + channel + ", which was written as background."));
        missingChannels.clear();
        site.skipped().warnings(site.name()).forEach(warning -> lines.add(warning.toString()));
    }
}

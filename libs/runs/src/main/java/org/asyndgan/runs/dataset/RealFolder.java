package org.asyndgan.runs.dataset;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.Parallel;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.imaging.file.Csv;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.imaging.labels.LabelReader;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.scan.Scan;
import org.asyndgan.protocol.RunSettings;

/**
 * Real training and test cases as an nnU-Net v2 data set, with the channels, classes and plane of a run's {@link
 * SyntheticFolder}. Intensities keep their values, and nothing is resampled. A channel that a case lacks is 0.
 *
 * <p>nnU-Net knows no class that is unlabelled in some cases. In those, each voxel that may belong to it has the label
 * {@code ignore}, and {@code labelsPartial} has the labels as they were annotated.
 */
public record RealFolder(Path path) {

    /** Gives each case's original label file, its patient, and its unlabelled classes with their hosts. */
    private static final String CASES_FILE = "converted.csv";

    public boolean exists() {
        return Files.exists(path.resolve(CASES_FILE));
    }

    /**
     * Writes the private folder atomically. Validation cases are skipped.
     *
     * @throws CodedException ADG-712 if the folder is not empty or cannot be written, or the error of a file that does not
     *     fit the run
     */
    public void write(List<SiteFolder> sites, RunSettings run) {
        var target = new SyntheticFolder(path);
        target.requireNew();
        List<Source> sources = new ArrayList<>();
        for (SiteFolder site : sites) {
            LabelReader labels = site.labelReader();
            site.cases().stream()
                    .filter(files -> files.split() != Split.VALIDATION)
                    .forEach(files -> sources.add(new Source(sources.size() + 1, site, files, labels)));
        }
        try {
            FolderTree.write(path, folder -> writeAll(PrivateFiles.createFolder(folder), sources, run));
        } catch (IOException | UncheckedIOException e) {
            throw target.unwritable(e);
        }
    }

    private static void writeAll(Path folder, List<Source> sources, RunSettings run) throws IOException {
        List<Written> written =
                Parallel.map("cases converted", sources, Parallel.threads(), source -> writeCase(folder, source, run));
        List<List<String>> rows = new ArrayList<>(List.of(List.of("case", "original", "patient", "unlabelled")));
        written.forEach(one -> rows.add(one.row()));
        Files.writeString(folder.resolve(CASES_FILE), Csv.text(rows));
        Files.writeString(folder.resolve("run.json"), run.toJson());

        NnUNetLabels labels = NnUNetLabels.of(run);
        Map<String, List<Integer>> values = new LinkedHashMap<>(labels.labels());
        if (written.stream().anyMatch(Written::isPartial)) {
            values.put("ignore", List.of(run.classTable().classes()));
        }
        long training = sources.stream().filter(Source::isTraining).count();
        SyntheticFolder.describe(folder, run, new NnUNetLabels(values, labels.regionOrder()), (int) training);
    }

    private static Written writeCase(Path folder, Source source, RunSettings run) {
        LoadedCase loaded = LoadedCase.read(
                source.site(), source.files(), source.labels(), run.image().reading());
        Scan scan = loaded.scan();
        LabelMap classes = loaded.classes(run.classTable());
        Unlabelled unlabelled = loaded.unlabelled(run.classTable());
        String split = source.isTraining() ? "Tr/" : "Ts/";
        int[] positions = scan.positionsOf(run.dataset());
        for (int c = 0; c < positions.length; c++) {
            String name = "images" + split + String.format(Locale.ROOT, "%s_%04d", source.name(), c);
            write(folder, name, positions[c] < 0 ? new float[classes.size()] : values(scan, positions[c]), scan, run);
        }
        write(
                folder,
                "labels" + split + source.name(),
                values(classes, unlabelled.withHostsUnknown(classes)),
                scan,
                run);
        if (!unlabelled.hosts().isEmpty()) {
            write(folder, "labelsPartial/" + source.name(), values(classes, unlabelled), scan, run);
        }
        return new Written(source, unlabelled.hosts(), !unlabelled.isEmpty());
    }

    /** The stacked slices of a channel. A value that is not finite, such as a CT's padding, becomes the minimum. */
    private static float[] values(Scan scan, int position) {
        int area = scan.height() * scan.width();
        float[] values = new float[scan.slices() * area];
        for (int z = 0; z < scan.slices(); z++) {
            IntToDoubleFunction slice = scan.rawSlice(position, z);
            for (int p = 0; p < area; p++) {
                values[z * area + p] = (float) slice.applyAsDouble(p);
            }
        }
        float min = (float) IntStream.range(0, values.length)
                .mapToDouble(p -> values[p])
                .filter(Double::isFinite)
                .min()
                .orElse(0);
        for (int p = 0; p < values.length; p++) {
            values[p] = Float.isFinite(values[p]) ? values[p] : min;
        }
        return values;
    }

    /** The label {@code ignore} follows the classes, as nnU-Net requires. */
    private static float[] values(LabelMap classes, Unlabelled unlabelled) {
        float[] values = new float[classes.size()];
        for (int p = 0; p < values.length; p++) {
            values[p] = unlabelled.isUnknown(p) ? classes.classes() : classes.at(p);
        }
        return values;
    }

    private static void write(Path folder, String name, float[] values, Scan scan, RunSettings run) {
        Path file = folder.resolve(name + SyntheticFolder.ending(run));
        if (run.dataset().hasVolumes()) {
            try {
                scan.volume().orElseThrow().writeInPlane(file, values);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        } else if (scan.volume().isEmpty()) {
            int[] levels =
                    IntStream.range(0, values.length).map(p -> (int) values[p]).toArray();
            PngFile.write(file, levels, 1, scan.height(), scan.width());
        } else {
            throw new CodedException(
                    ErrorCode.CHANNEL_MISMATCH,
                    "Image " + scan.files().first() + " is a volume, but the data set has pictures, and nnU-Net needs"
                            + " one format. Leave that site out, or save its slices as pictures.");
        }
    }

    private record Source(int number, SiteFolder site, CaseFiles files, LabelReader labels) {

        String name() {
            return String.format(Locale.ROOT, "real_%05d", number);
        }

        boolean isTraining() {
            return files.split() == Split.TRAIN;
        }
    }

    private record Written(Source source, Map<Integer, Integer> hosts, boolean isPartial) {

        List<String> row() {
            return List.of(
                    source.name(),
                    source.files().label().toAbsolutePath().normalize().toString(),
                    source.site().name() + "/" + source.files().group(),
                    hosts.entrySet().stream().map(Object::toString).collect(Collectors.joining(" ")));
        }
    }
}

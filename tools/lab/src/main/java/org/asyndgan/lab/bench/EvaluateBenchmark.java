package org.asyndgan.lab.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.LazyList;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.cli.plan.RunMemory;
import org.asyndgan.cli.report.SyntheticFolder;
import org.asyndgan.imaging.dataset.CaseMemory;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code asyndgan bench evaluate}: measures what {@code evaluate} needs for a data set that is larger than its heap. */
@Command(
        name = "evaluate",
        description = {
            "Runs evaluate for two steps per U-Net in a process with a small heap, on generated CT scans of 512 x 512 pixels.",
            "The synthetic data set repeats the slices of one such scan. Prints the time and the heap that was used."
        },
        footer = "  ./asyndgan bench evaluate --scans 20")
final class EvaluateBenchmark implements Callable<Integer> {

    private static final Pattern AFTER_COLLECTION = Pattern.compile("\\d+M->(\\d+)M");
    private static final long DATASET_MEBIBYTES = 6144;
    private static final int HEAP_MEBIBYTES = 2048;
    private static final int TEST_SLICES = 2;

    @Spec
    private CommandSpec command;

    @Option(names = "--scans", paramLabel = "N", description = "Real training scans (${DEFAULT-VALUE}).")
    private int scans = 5;

    @Option(names = "--runs", paramLabel = "DIR", description = "Parent of the temporary folder (${DEFAULT-VALUE}).")
    private Path runs = Path.of("runs");

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (scans < 1) {
            throw new ParameterException(command.commandLine(), "--scans must be at least 1.");
        }
        RunSettings run = CtPhantom.run("evaluate").with(Map.of("segmentation.steps", 2, "segmentation.batchSize", 4));
        Path folder = Files.createTempDirectory(Files.createDirectories(runs), "evaluate");
        try {
            long slices = writeSite(folder.resolve("site"));
            writeDataset(folder, run);
            long real = CaseMemory.keptBytes(slices * CtPhantom.SIDE * CtPhantom.SIDE, run.dataset());
            System.out.println(
                    "Synthetic data set: " + RunMemory.size(Files.size(folder.resolve("synthetic/samples.bin")))
                            + "; real images: " + RunMemory.size(real) + "; heap limit: " + HEAP_MEBIBYTES + " MiB");
            return evaluate(folder);
        } finally {
            FolderTree.discard(folder);
        }
    }

    /** Returns the number of training slices. The scans differ in length, so that none is a duplicate. */
    private long writeSite(Path site) throws IOException {
        CtPhantom.write(site.resolve("imagesTs/test.nii.gz"), site.resolve("labelsTs/test.nii.gz"), TEST_SLICES);
        long total = 0;
        for (int scan = 0; scan < scans; scan++) {
            int slices = 8 + scan;
            CtPhantom.write(
                    site.resolve("imagesTr/" + scan + ".nii.gz"), site.resolve("labelsTr/" + scan + ".nii.gz"), slices);
            total += slices;
        }
        return total;
    }

    private void writeDataset(Path folder, RunSettings run) throws IOException {
        Path source = folder.resolve("source");
        CtPhantom.write(source.resolve("imagesTr/0.nii.gz"), source.resolve("labelsTr/0.nii.gz"), 7);
        List<TrainingSample> slices =
                List.copyOf(SiteDataset.load(SiteFolder.open(source), run.classTable(), run.dataset())
                        .caseSamples(Split.TRAIN, CtPhantom.SLICE_MM)
                        .get(0));
        int count = Math.toIntExact((DATASET_MEBIBYTES << 20) / run.bytesPerSample());
        new SyntheticFolder(Files.createDirectory(folder.resolve("synthetic")))
                .writeSamples(new LazyList<>(count, i -> slices.get(i % slices.size())), run);
    }

    private int evaluate(Path folder) throws IOException, InterruptedException {
        Path log = folder.resolve("gc.log");
        long start = System.nanoTime();
        int exitCode = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx" + HEAP_MEBIBYTES + "m",
                        "-XX:+UseSerialGC",
                        "-Xlog:gc:file=" + log,
                        "-Djava.awt.headless=true",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Asyndgan.class.getName(),
                        "evaluate",
                        "--synthetic=" + folder.resolve("synthetic"),
                        "--data=" + folder.resolve("site"),
                        "--out=" + folder.resolve("out"))
                .inheritIO()
                .start()
                .waitFor();
        int heap = AFTER_COLLECTION
                .matcher(Files.readString(log))
                .results()
                .mapToInt(sizes -> Integer.parseInt(sizes.group(1)))
                .max()
                .orElse(0);
        System.out.println("evaluate " + (exitCode == 0 ? "completed in " : "failed after ")
                + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s; the heap held at most " + heap
                + " MiB after a garbage collection");
        return exitCode;
    }
}

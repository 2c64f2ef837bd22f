package org.asyndgan.lab.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.asyndgan.base.FolderTree;
import org.asyndgan.cli.plan.RunDisk;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.run.ManagedWorkers;
import org.asyndgan.kafka.link.RunTail;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.EventData.Drafted;
import org.asyndgan.protocol.EventData.SiteStatus;
import org.asyndgan.protocol.EventData.Stepped;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.RunSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code asyndgan bench join}: measures what a site with many CT scans needs to join a run. */
@Command(
        name = "join",
        description = {
            "Starts a site with a heap of 4 GiB on copies of a generated CT scan of 512 x 512 pixels, with a real broker and generator.",
            "Prints its heap and disk use, and the time to its first gradient, at first and after a kill."
        },
        footer = "  ./asyndgan bench join --scans 5,50")
final class JoinCommand implements Callable<Integer> {

    private static final String SITE = "site-large";
    private static final List<String> JAVA = List.of("-Xmx4g", "-Xlog:gc");
    private static final Pattern COLLECTION = Pattern.compile("(\\d+)M->(\\d+)M");

    /** Two bytes in the cache, and less than one in the compressed scan and the broker's log. */
    private static final long DISK_BYTES_PER_VOXEL = 3;

    private static final int SLICES = 300;

    @Spec
    private CommandSpec command;

    @Option(names = "--scans", paramLabel = "N", split = ",", description = "Numbers of scans. Default: 5,50,500.")
    private List<Integer> scans = List.of(5, 50, 500);

    @Option(names = "--runs", paramLabel = "DIR", description = "Parent of the temporary folder (${DEFAULT-VALUE}).")
    private Path runs = Path.of("runs");

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (Collections.min(scans) < 1) {
            throw new ParameterException(command.commandLine(), "Use at least 1 scan.");
        }
        LogFile.anywhere();
        for (int count : scans) {
            long needed = DISK_BYTES_PER_VOXEL * count * SLICES * CtPhantom.SIDE * CtPhantom.SIDE + (1 << 30);
            long free = RunDisk.free(runs);
            if (needed > free) {
                System.out.println(count + " scans: skipped; they need " + (needed >> 30) + " GiB of disk, and "
                        + (free >> 30) + " are free");
                continue;
            }
            Path folder = runs.toAbsolutePath().resolve(RunFolder.freeName(runs, "join-" + count));
            writeSite(folder.resolve("data/large"), count);
            System.out.println(count + " scans: " + measure(folder));
            FolderTree.remove(folder);
        }
        return 0;
    }

    private void writeSite(Path site, int count) throws IOException {
        CtPhantom.write(site.resolve("imagesTs/test.nii.gz"), site.resolve("labelsTs/test.nii.gz"), 2);
        Path image = site.resolve("imagesTr/0.nii.gz");
        Path label = site.resolve("labelsTr/0.nii.gz");
        CtPhantom.write(image, label, SLICES);
        for (int scan = 1; scan < count; scan++) {
            Files.copy(image, image.resolveSibling(scan + ".nii.gz"));
            Files.copy(label, label.resolveSibling(scan + ".nii.gz"));
        }
    }

    private static String measure(Path root) throws IOException, InterruptedException {
        RunSettings run = CtPhantom.run("join").with(Map.of("mode", FoldMode.SYNC, "image.body", true));
        // The time to join includes the check of a minimal denoiser, but not the minutes of a real training.
        run = run.with(Map.of("draft.steps", 1, "draft.width", 4));
        RunFolder folder = RunFolder.create(root, run.name());
        try (LocalStack stack = LocalStack.open(root.resolve("stack"));
                var workers = new ManagedWorkers(stack, run, root.resolve("data"), folder, Map.of(), JAVA);
                RunTail<RunEvent> events = workers.events()) {
            workers.start(ManagedWorkers.GENERATOR);
            long join = secondsToTrain(workers, events);
            String heap = heap(workers.pid(SITE), folder.log(SITE));
            workers.kill(SITE);
            long rejoin = secondsToTrain(workers, events);
            return String.format(
                    Locale.ROOT,
                    "joined in %d s, and in %d s from the cache; heap %s; cache %.0f MiB; masks on the broker %.1f MiB",
                    join,
                    rejoin,
                    heap,
                    mebibytes(folder.state(), "image-cache/.*"),
                    mebibytes(root.resolve("stack"), ".*masks.*\\.log"));
        }
    }

    /** Starts the site, and waits until it has joined and the generator has then taken a step. */
    private static long secondsToTrain(ManagedWorkers workers, RunTail<RunEvent> events) {
        long start = System.nanoTime();
        workers.start(SITE);
        boolean hasStarted = false;
        while (true) {
            workers.requireHealthy();
            for (RunEvent event : events.poll()) {
                hasStarted |= event.data() instanceof SiteStatus status && status.answers() == 0;
                if (hasStarted && (event.data() instanceof Drafted || event.data() instanceof Stepped)) {
                    return Duration.ofNanos(System.nanoTime() - start).toSeconds();
                }
            }
        }
    }

    /** Forces a full garbage collection, and reads the heap sizes from the collector's log. */
    private static String heap(long pid, Path log) throws IOException, InterruptedException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        new ProcessBuilder(jcmd, Long.toString(pid), "GC.run").start().waitFor();
        int peak = 0;
        String live = "?";
        for (String line : Files.readAllLines(log)) {
            Matcher sizes = COLLECTION.matcher(line);
            if (sizes.find()) {
                peak = Math.max(peak, Integer.parseInt(sizes.group(1)));
                live = line.contains("Diagnostic Command") ? sizes.group(2) : live;
            }
        }
        return live + " MiB in training, at most " + peak + " MiB with garbage";
    }

    private static double mebibytes(Path folder, String pathPattern) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> folder.relativize(file).toString().matches(pathPattern))
                            .mapToDouble(file -> file.toFile().length())
                            .sum()
                    / (1 << 20);
        }
    }
}

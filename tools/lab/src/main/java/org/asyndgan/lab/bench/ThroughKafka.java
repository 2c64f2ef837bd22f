package org.asyndgan.lab.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.FolderTree;
import org.asyndgan.cli.plan.RunFolder;
import org.asyndgan.cli.progress.LogFile;
import org.asyndgan.cli.run.WorkerCommands;
import org.asyndgan.kafka.link.RunTail;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.RunSettings;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Runs the generator and the sites as separate processes, with the broker in this process. */
@State(Scope.Benchmark)
public class ThroughKafka {

    /** The heap size that ./asyndgan sets on an 8 GB machine. It limits the generator's activation cache. */
    private static final String HEAP = "-Xmx2g";

    /** The sites' start, their denoisers' checks and the first drafts take minutes, which would use up the warm-up. */
    private static final int UNTIMED_FOLDS_PER_SITE = 4;

    @Param
    public FoldMode mode;

    private Path folder;
    private LocalStack stack;
    private ManagedWorkers workers;
    private RunTail<Object> records;
    private int folded;

    @Setup
    public void start(PipelineBenchmark chosen) throws IOException {
        LogFile.anywhere();
        folder = Files.createTempDirectory("asyndgan-bench");
        RunSettings run = chosen.run(mode);
        Path images = folder.resolve("images");
        chosen.writeSites(images);
        stack = LocalStack.open(folder.resolve("stack"));
        workers = new ManagedWorkers(stack, run, images, RunFolder.create(folder, run.name()), Map.of(), List.of(HEAP));
        records = RunTail.all(workers.link(), run, List.of());
        workers.roles().stream()
                .filter(role -> !role.equals(WorkerCommands.SEGMENTER))
                .forEach(workers::start);
        for (int i = 0; i < UNTIMED_FOLDS_PER_SITE * chosen.sites; i++) {
            fold();
        }
    }

    /** Waits until one more gradient has been folded. */
    void fold() {
        while (folded < 1) {
            workers.requireHealthy();
            for (Object value : records.poll()) {
                folded += value instanceof FoldRecord record ? record.folds().size() : 0;
            }
        }
        folded--;
    }

    /** Kills the workers, since their state is not needed. */
    @TearDown
    public void end() throws IOException {
        workers.roles().stream()
                .filter(role -> !role.equals(WorkerCommands.SEGMENTER))
                .forEach(workers::kill);
        records.close();
        workers.close();
        stack.close();

        FolderTree.remove(folder);
    }
}

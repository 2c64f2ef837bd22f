package org.asyndgan.lab.bench;

import java.nio.file.Path;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.asyndgan.cli.plan.Preset;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.RunSettings;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures gradients folded per second, for the same training in one process and in separate processes over Kafka.
 *
 * <p>Every process computes on one thread. In sync mode with one site only one of them computes at a time, so the two
 * are comparable on any machine.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 3, time = 10)
@Measurement(iterations = 4, time = 8)
@Fork(1)
public class PipelineBenchmark {

    private static final int SIDE = 64;
    private static final int CASES = 20;

    @Param({"1", "4"})
    public int sites;

    @Benchmark
    public void oneProcess(OneProcess training) {
        training.fold();
    }

    @Benchmark
    public void kafka(ThroughKafka training) {
        training.fold();
    }

    /** Returns the demo's settings for a run that lasts longer than any measurement, and whose draft ends in the warm-up. */
    RunSettings run(FoldMode mode) {
        return Preset.QUICK
                .settings()
                .with(Map.of("name", "pipeline", "mode", mode, "steps", 1_000_000))
                .with(Map.of("draft.steps", 1, "draft.siteSteps", 1, "draft.unchecked", true))
                .with(Map.of("image.size", SIDE, "image.symmetry", "dihedral"));
    }

    /** Creates a folder of images for each site. */
    void writeSites(Path folder) {
        for (int site = 0; site < sites; site++) {
            Squares.write(folder.resolve("site-" + site), SIDE, CASES, new SplittableRandom(site));
        }
    }
}

package org.asyndgan.networks;

import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.protocol.RunSettings;

/** How many images a run's generator takes at once, and the memory that this needs. */
public record GeneratorPasses(RunSettings run) {

    private static final int MAX_ROWS_PER_PASS = 32;
    private static final int MAX_PIXELS_PER_PASS = MAX_ROWS_PER_PASS * 64 * 64;

    /** Images per generator pass: up to 32 (and 32 × 64 × 64 pixels), fewer with a long site code, at least a batch. */
    public int rowsPerPass() {
        int rows = Math.min(
                MAX_ROWS_PER_PASS,
                MAX_PIXELS_PER_PASS
                        / (run.geometry().patchSize() * run.geometry().patchSize()));
        int maskCopies = run.generator().kind() == GeneratorKind.TRANSPOSED
                ? 1 + run.generator().siteCode()
                : 1;
        return Math.max(run.batchSize(), rows / Math.max(1, maskCopies / 4));
    }

    /** The memory of the generator's network for passes of this many patches, and for one whole image. */
    public MemoryEstimate memory(int rows) {
        int tiles = (run.image().size() + run.geometry().patchSize() - 1)
                / run.geometry().patchSize();
        return new RunNetworks(run)
                .generator()
                .memory(
                        tiles == 1 ? rows : rows + tiles * tiles,
                        run.geometry().patchSize(),
                        run.geometry().patchSize());
    }
}

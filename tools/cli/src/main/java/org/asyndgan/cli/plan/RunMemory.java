package org.asyndgan.cli.plan;

import java.util.Collections;
import java.util.Locale;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.SegmentationTraining;

/**
 * The estimated memory use of a local run's networks.
 *
 * @param generator the estimate for the generator's largest forward pass
 * @param discriminator the estimate for one discriminator with a real and a synthetic batch
 * @param uNet the estimate for the U-Net of the segmentation trainer or of one baseline
 * @param sites number of discriminators
 */
public record RunMemory(MemoryEstimate generator, MemoryEstimate discriminator, MemoryEstimate uNet, int sites) {

    private static final double MEBIBYTE = 1 << 20;
    private static final double GIBIBYTE = 1 << 30;

    public static RunMemory of(RunSettings run, int sites) {
        int side = run.patchSize();
        return new RunMemory(
                run.generatorMemory(run.rowsPerPass()),
                run.discriminatorNetwork().memory(2 * run.batchSize(), side, side),
                SegmentationTraining.memory(run),
                sites);
    }

    /** Fails with ADG-610 if the networks do not fit into this process together. */
    public void require() {
        Collections.nCopies(sites, discriminator).stream()
                .reduce(generator.plus(uNet), MemoryEstimate::plus)
                .require();
    }

    /** Summarises the estimates in one line. */
    public String describe() {
        return "Estimated network memory: generator " + size(bytes(generator)) + ", discriminators "
                + size(bytes(discriminator)) + " each, U-Net " + size(bytes(uNet)) + "; "
                + size(bytes(generator) + sites * bytes(discriminator) + bytes(uNet)) + " in total";
    }

    private static long bytes(MemoryEstimate estimate) {
        return estimate.heapBytes() + estimate.nativeBytes();
    }

    /** Formats a size, such as "410 MiB" or "1.4 GiB". */
    public static String size(long bytes) {
        return bytes < GIBIBYTE
                ? String.format(Locale.ROOT, "%.0f MiB", Math.ceil(bytes / MEBIBYTE))
                : String.format(Locale.ROOT, "%.1f GiB", bytes / GIBIBYTE);
    }
}

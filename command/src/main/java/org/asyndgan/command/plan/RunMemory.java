package org.asyndgan.command.plan;

import java.util.List;
import java.util.Locale;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.segmentation.SegmentationTraining;
import org.asyndgan.nn.architecture.ResnetGenerator;
import org.asyndgan.nn.network.MemoryEstimate;

/**
 * The estimated memory of a local run's networks.
 *
 * <p>Each worker checks again in its own process, with its images included.
 *
 * @param generator with as many images as it evaluates at once
 * @param discriminator of one site, with a batch of real and one of synthetic images
 * @param uNet of the segmentation trainer and of each comparison
 * @param sites number of discriminators
 */
public record RunMemory(MemoryEstimate generator, MemoryEstimate discriminator, MemoryEstimate uNet, int sites) {

    private static final double MEBIBYTE = 1 << 20;
    private static final double GIBIBYTE = 1 << 30;

    public static RunMemory of(RunSettings run, int sites) {
        int side = run.image().size();
        return new RunMemory(
                ResnetGenerator.memory(run.generatorNetwork(), run.rowsPerPass(), side, side),
                run.discriminatorNetwork().memory(2 * run.batchSize(), side, side),
                SegmentationTraining.memory(run),
                sites);
    }

    /** @throws CodedException ADG-610 if one process cannot have what it needs */
    public void require() {
        for (MemoryEstimate need : List.of(generator, discriminator, uNet)) {
            need.shortage().ifPresent(sentence -> {
                throw new CodedException(ErrorCode.OUT_OF_MEMORY, sentence + ".");
            });
        }
    }

    /** Such as "Memory of the networks: generator 410 MiB, discriminators 40 MiB each, U-Net 880 MiB; 1.4 GiB in all". */
    public String describe() {
        return "Memory of the networks: generator " + size(bytes(generator)) + ", discriminators "
                + size(bytes(discriminator)) + " each, U-Net " + size(bytes(uNet)) + "; "
                + size(bytes(generator) + sites * bytes(discriminator) + bytes(uNet)) + " in all";
    }

    private static long bytes(MemoryEstimate need) {
        return need.heapBytes() + need.nativeBytes();
    }

    /** Such as "410 MiB" or "1.4 GiB". */
    public static String size(long bytes) {
        return bytes < GIBIBYTE
                ? String.format(Locale.ROOT, "%.0f MiB", Math.ceil(bytes / MEBIBYTE))
                : String.format(Locale.ROOT, "%.1f GiB", bytes / GIBIBYTE);
    }
}

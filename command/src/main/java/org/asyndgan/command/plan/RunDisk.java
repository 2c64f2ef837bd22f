package org.asyndgan.command.plan;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.core.protocol.RunSettings;

/**
 * Disk space for the Kafka log of a local run. The whole log is retained, so that the run can be replayed.
 *
 * @param log bytes of all synthetic images and gradients, before compression
 * @param free free bytes on the disk; {@code Long.MAX_VALUE} if unknown
 */
public record RunDisk(long log, long free) {

    /** One byte per image element, plus one for its gradient. */
    private static final long BYTES_PER_ELEMENT = 2;

    /** Estimates the log size of a run and reads the free space on the disk of {@code folder}. */
    public static RunDisk of(RunSettings run, int sites, Path folder) {
        long elements = (long) run.channels() * run.patchSize() * run.patchSize();
        return new RunDisk(RunPlan.imagesGenerated(run, sites) * elements * BYTES_PER_ELEMENT, free(folder));
    }

    /** Free bytes on the disk of a folder, which need not exist; {@code Long.MAX_VALUE} if unknown. */
    public static long free(Path folder) {
        Path existing = folder.toAbsolutePath();
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        try {
            return Files.getFileStore(existing).getUsableSpace();
        } catch (IOException e) {
            // Any problem with the folder is reported by the first write.
            return Long.MAX_VALUE;
        }
    }

    /** Fails with ADG-710 if the log does not fit on the disk. */
    public void require() {
        if (log > free) {
            throw new CodedException(
                    ErrorCode.DISK_TOO_SMALL,
                    "The log of this run may take " + RunMemory.size(log) + ", and the disk has "
                            + RunMemory.size(free)
                            + " available. Free up space, or use fewer steps (--steps), smaller images (--image-size)"
                            + " or another disk (--runs).");
        }
    }
}

package org.asyndgan.command.plan;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.core.protocol.RunSettings;

/**
 * Disk space for the Kafka log of a local run. All of it is kept, so that the run can be replayed.
 *
 * @param log bytes of all synthetic images and gradients, before they are compressed
 * @param free bytes that the disk has left; {@code Long.MAX_VALUE} if unknown
 */
public record RunDisk(long log, long free) {

    /** One byte for an image's element and one for its gradient. */
    private static final long BYTES_PER_ELEMENT = 2;

    /** @param folder on the disk that will hold the run */
    public static RunDisk of(RunSettings run, int sites, Path folder) {
        long elements =
                (long) run.image().channels() * run.image().size() * run.image().size();
        return new RunDisk(RunPlan.imagesGenerated(run, sites) * elements * BYTES_PER_ELEMENT, free(folder));
    }

    /** Free bytes on the disk of a folder, which need not exist; {@code Long.MAX_VALUE} if unknown. */
    public static long free(Path folder) {
        Path there = folder.toAbsolutePath();
        while (!Files.exists(there)) {
            there = there.getParent();
        }
        try {
            return Files.getFileStore(there).getUsableSpace();
        } catch (IOException e) {
            // The first write reports what is wrong with the folder.
            return Long.MAX_VALUE;
        }
    }

    /** @throws CodedException ADG-710 if the log does not fit */
    public void require() {
        if (log > free) {
            throw new CodedException(
                    ErrorCode.DISK_TOO_SMALL,
                    "The log of this run may take " + RunMemory.size(log) + ", and the disk has "
                            + RunMemory.size(free)
                            + " left. Make room, or take fewer steps (--steps), smaller images (--image-size) or another"
                            + " disk (--runs).");
        }
    }
}

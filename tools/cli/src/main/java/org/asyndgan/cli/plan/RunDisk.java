package org.asyndgan.cli.plan;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.protocol.RunSettings;

/**
 * Disk space for the Kafka log of a local run. The whole log is retained, so that the run can be replayed.
 *
 * @param log bytes of all synthetic images and gradients and of the data set, before compression
 * @param free free bytes on the disk; {@code Long.MAX_VALUE} if unknown
 */
public record RunDisk(long log, long free) {

    /** One byte per image element, plus one for its gradient. */
    private static final long BYTES_PER_ELEMENT = 2;

    /** In the log, at the trainer, for the export, and twice in the exported folder. */
    private static final long DATASET_COPIES = 5;

    /** Estimates the size of a run on this many real images, and reads the free space on the disk of {@code folder}. */
    public static RunDisk of(RunSettings run, int sites, long images, Path folder) {
        long dataset = DATASET_COPIES * run.samples(images * run.image().views()) * run.bytesPerSample();
        return new RunDisk(ofBatches(run, sites) + dataset, free(folder));
    }

    /** The bytes of all batches and gradients of a run. */
    static long ofBatches(RunSettings run, int sites) {
        long batch = FloatTensor.elements(run.batchShape());
        // If no site has a denoiser, the draft's steps have ordinary batches.
        long first = Math.max(batch, FloatTensor.elements(run.draftBatchShape()));
        long elements = run.draftSteps() * first + (run.steps() - run.draftSteps()) * batch;
        return RunPlan.answersPerStep(run, sites) * elements * BYTES_PER_ELEMENT;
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
                            + " available. Free up space, or use fewer steps (--steps) or samples (--generator-samples), smaller images (--image-size)"
                            + " or another disk (--runs).");
        }
    }
}

package org.asyndgan.cli.plan;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.inspect.DataProfile;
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

    /** Describes the size of a federation's data set, and the disk space that the run needs on the brokers. */
    public static List<String> describe(RunSettings run, DataProfile data) {
        long images = data.trainingImages();
        long samples =
                run.samples(run.asksForVolumes() ? images : images * run.image().views());
        long bytes = samples * run.bytesPerSample();
        long batches = ofBatches(run, data.trainingSites());
        return List.of(
                "Data set: about " + samples + " synthetic images for " + images + " real ones, "
                        + RunMemory.size(bytes) + "; choose another size with --generator-samples",
                "Brokers' disk: up to " + RunMemory.size(bytes + batches)
                        + " per replica, besides the compressed masks. The data set stays until its topic is deleted, and "
                        + RunMemory.size(batches) + " of batches and gradients expire with the retention period");
    }

    /** The bytes of all batches and gradients of a run. */
    private static long ofBatches(RunSettings run, int sites) {
        long batch = FloatTensor.elements(run.batchShape());
        long draftBatch = FloatTensor.elements(run.draftBatchShape());
        long elements = run.draftSteps() * draftBatch + (run.steps() - run.draftSteps()) * batch;
        return RunPlanner.answersPerStep(run, sites) * elements * BYTES_PER_ELEMENT;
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

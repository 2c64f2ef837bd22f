package org.asyndgan.cli.plan;

import java.util.Collections;
import java.util.Locale;
import java.util.stream.Stream;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.generator.algorithm.folding.GeneratorMemory;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.unet.SegmentationTraining;

/**
 * The estimated memory use of a local run's networks.
 *
 * @param generator the estimate for the generator, with its draft
 * @param discriminator the estimate for one discriminator with a real and a synthetic batch
 * @param denoiser the estimate for one site that trains its denoiser
 * @param uNet the estimate for the U-Net of the segmentation trainer or of one baseline
 * @param sites number of discriminators
 * @param denoisers number of sites that train a denoiser, all at the same time
 * @param siteUNets number of U-Nets at all sites during the rounds, when the other networks are closed
 */
public record RunMemory(
        MemoryEstimate generator,
        MemoryEstimate discriminator,
        MemoryEstimate denoiser,
        MemoryEstimate uNet,
        int sites,
        int denoisers,
        int siteUNets) {
    private static final double MEBIBYTE = 1 << 20;
    private static final double GIBIBYTE = 1 << 30;

    public static RunMemory of(RunSettings run, int sites, int denoisers) {
        int side = run.patchSize();
        return new RunMemory(
                GeneratorMemory.ofTraining(run, sites),
                run.discriminatorNetwork().memory(2 * run.batchSize(), side, side),
                DenoiserPlan.memory(run),
                SegmentationTraining.memory(run),
                sites,
                denoisers,
                run.hasRounds() ? 2 * sites : 0);
    }

    /** Fails with ADG-610 if the networks do not fit into this process together. */
    public void require() {
        total().require();

        Collections.nCopies(siteUNets, uNet).stream()
                .reduce(uNet, MemoryEstimate::plus)
                .require();
    }

    private MemoryEstimate total() {
        return Stream.concat(
                        Collections.nCopies(sites, discriminator).stream(),
                        Collections.nCopies(denoisers, denoiser).stream())
                .reduce(generator.plus(uNet), MemoryEstimate::plus);
    }

    /** Summarises the estimates in one line. */
    public String describe() {
        return "Estimated network memory: generator " + size(bytes(generator)) + ", discriminators "
                + size(bytes(discriminator)) + " each, "
                + (denoisers > 0 ? "denoisers " + size(bytes(denoiser)) + " each, " : "") + "U-Net " + size(bytes(uNet))
                + "; "
                + size(bytes(total())) + " in total";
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

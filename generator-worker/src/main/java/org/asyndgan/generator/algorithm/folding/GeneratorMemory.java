package org.asyndgan.generator.algorithm.folding;

import org.asyndgan.generator.algorithm.draft.DraftTraining;
import org.asyndgan.generator.algorithm.image.DraftSampler;
import org.asyndgan.generator.algorithm.image.DraftStyle;
import org.asyndgan.generator.algorithm.mask.MaskLibrary;
import org.asyndgan.imaging.image.SliceContext;
import org.asyndgan.networks.GeneratorPasses;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.architecture.Upscaler;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.diffusion.Denoiser;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.RunSettings;

/** Estimates the generator's memory. */
public final class GeneratorMemory {

    /** The draft's average and the four vectors of a snapshot. */
    private static final int DRAFT_VECTORS = 1 + 4;

    /** The sampler's state, its denoised image and its noise, two of each, and the three maps of the context. */
    private static final int IMAGES_PER_SAMPLED_SLICE = 6 + 3;

    private GeneratorMemory() {}

    /** The network, the index of the masks, the draft, and the weights: current, averaged and of open batches. */
    public static MemoryEstimate ofTraining(RunSettings run, int sites) {
        boolean waitsForAll = run.mode() == FoldMode.SYNC && run.quorum() == 0 && run.deadline() == 0;
        int staleness = run.allowedStaleness(sites);
        int earlier = waitsForAll ? 0 : Math.min(staleness, staleness / RunSettings.STALENESS_PER_OPEN_BATCH + sites);
        MemoryEstimate adversarial = new GeneratorPasses(run)
                .memory(new GeneratorPasses(run).rowsPerPass())
                .plus(new RunNetworks(run).generator().memoryOfVersions(2 + earlier))
                .plusImages(MaskLibrary.maxIndexBytes(run, sites));
        return DraftStyle.architecture(run)
                .map(draft -> adversarial.plus(ofDraft(draft, run, sites)))
                .orElse(adversarial);
    }

    /** The networks that generate cases after the run. */
    public static MemoryEstimate ofRendering(RunSettings run) {
        MemoryEstimate generator = new GeneratorPasses(run).memory(1);
        return DraftStyle.architecture(run)
                .map(draft -> generator.plus(ofSampling(draft, run)))
                .orElse(generator);
    }

    /** One network trains, one guides and one samples. The buffer is freed before the pool of drafts fills. */
    private static MemoryEstimate ofDraft(Denoiser draft, RunSettings run, int sites) {
        long pixels = (long) run.geometry().draftSize() * run.geometry().draftSize();
        long image = pixels * run.channels() * Float.BYTES;
        long context = (long) SliceContext.none(run.geometry().draftSize()).size() * Float.BYTES;
        // A sample has a mask, a context, a noisy image and a denoised one. A snapshot copies one kind of image at a
        // time.
        long buffer = DraftTraining.maxSamples(sites) * (pixels + context + 3 * image);
        long pool = image * Upscaler.FACTOR * Upscaler.FACTOR * DraftPool.MAX_DRAFTS_PER_SITE * sites;
        MemoryEstimate network = draftNetwork(draft, run);
        return network.plus(network)
                .plus(ofSampling(draft, run))
                .plus(draft.memoryOfVersions(DRAFT_VECTORS))
                .plusImages(Math.max(buffer, pool));
    }

    private static MemoryEstimate ofSampling(Denoiser draft, RunSettings run) {
        int side = run.geometry().draftSize();
        long image = (long) side * side * run.channels() * Float.BYTES;
        return draftNetwork(draft, run)
                .plus(new Upscaler().memory(run.channels(), side, side))
                .plusImages(image * IMAGES_PER_SAMPLED_SLICE * DraftSampler.MAX_SLICES);
    }

    private static MemoryEstimate draftNetwork(Denoiser draft, RunSettings run) {
        return draft.memory(
                run.geometry().draftBatchShape()[0],
                run.geometry().draftSize(),
                run.geometry().draftSize());
    }
}

package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.KeyedRandom;
import org.asyndgan.nn.backend.MemoryEstimate;
import org.asyndgan.nn.diffusion.BodyMeans;
import org.asyndgan.nn.diffusion.Denoiser;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.protocol.RunSettings;

/**
 * Everything that determines a site's denoiser in one run.
 *
 * @param siteRandom divides the patients into halves; the same in all runs
 * @param runRandom determines the initial weights, the samples and the noise
 * @param isWithheld whether the site has chosen to train no denoiser
 */
public record DenoiserPlan(
        RunSettings run,
        SharedMasks masks,
        KeyedRandom siteRandom,
        KeyedRandom runRandom,
        DenoiserGuard guard,
        boolean isWithheld) {

    /** A site's denoiser is never wider, whatever the run asks for: the guard needs a network that memorises slowly. */
    public static final int MAX_WIDTH = 64;

    /** For each half: the average, a snapshot of four vectors, and five checkpoints. */
    private static final int SPARE_VECTORS = PatientSplit.HALVES * (1 + 4 + 5);

    /** Returns the plan with another guard, for experiments. */
    public DenoiserPlan with(DenoiserGuard other) {
        return new DenoiserPlan(run, masks, siteRandom, runRandom, other, isWithheld);
    }

    /** Returns the plan of a site that trains no denoiser. */
    public DenoiserPlan withheld() {
        return new DenoiserPlan(run, masks, siteRandom, runRandom, guard, true);
    }

    /** Why the site trains no denoiser; empty if it trains one. */
    public Optional<DenoiserVerdict> obstacle() {
        if (run.denoiserSteps() == 0) {
            return Optional.of(DenoiserVerdict.NO_DRAFT);
        }
        if (isWithheld) {
            return Optional.of(DenoiserVerdict.DECLINED);
        }
        if (masks.imagesByPatient().size() < guard.minPatients()) {
            return Optional.of(DenoiserVerdict.TOO_FEW_PATIENTS);
        }
        return Optional.empty();
    }

    /** The length of the training, unless the memorisation check ends it earlier. */
    public long steps() {
        return guard.steps(run, masks.imagesByPatient().size());
    }

    /** Reads all images at the draft's size. */
    public PatientSplit split() {
        return PatientSplit.of(this);
    }

    public Denoiser architecture() {
        return architectureOf(run);
    }

    /** Estimates the memory of a training: two networks per half, the optimiser's vectors, the checkpoints and a snapshot. */
    public static MemoryEstimate memory(RunSettings run) {
        Denoiser architecture = architectureOf(run);
        MemoryEstimate network = architecture.memory(DenoiserData.BATCH_SIZE, run.draftSize(), run.draftSize());
        return network.plus(network).plus(network).plus(network).plus(architecture.memoryOfVersions(SPARE_VECTORS));
    }

    private static Denoiser architectureOf(RunSettings run) {
        return new Denoiser(
                run.channels(),
                run.classLayout().labelledClasses(),
                1,
                Math.min(MAX_WIDTH, run.draft().width()));
    }

    /** Opens both halves with trained weights. The caller closes it. */
    public SliceDenoiser open(TrainedDenoiser trained) {
        SliceDenoiser denoiser = open(trained.means(), new DraftSlices(run, masks, trained.rare()));
        denoiser.assign(trained.weights());
        return denoiser;
    }

    /** Opens both halves with the same initial weights, so that they come to differ only by their patients. */
    SliceDenoiser open(BodyMeans means, DraftSlices slices) {
        List<DenoisingNetwork> halves = Stream.generate(() -> new DenoisingNetwork(architecture(), seed("weights", 0)))
                .limit(PatientSplit.HALVES)
                .toList();
        return new SliceDenoiser(halves, means, slices);
    }

    long seed(String purpose, long step) {
        return runRandom.at("denoiser " + purpose, step).nextLong();
    }
}

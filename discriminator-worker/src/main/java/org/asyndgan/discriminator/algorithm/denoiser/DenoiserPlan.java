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
import org.asyndgan.nn.diffusion.PretrainedWeights;
import org.asyndgan.protocol.RunSettings;

/**
 * Everything that determines a site's denoiser in one run.
 *
 * @param siteRandom divides the patients into halves; the same in all runs
 * @param runRandom determines the samples and the noise
 * @param start the weights from which both halves start
 * @param isWithheld whether the site has chosen to train no denoiser
 */
public record DenoiserPlan(
        RunSettings run,
        SharedMasks masks,
        KeyedRandom siteRandom,
        KeyedRandom runRandom,
        PretrainedWeights start,
        DenoiserGuard guard,
        boolean isWithheld) {

    /** For each half: the average, a snapshot of four vectors, and about twenty checkpoints. */
    private static final int SPARE_VECTORS = PatientSplit.HALVES * (1 + 4 + 20);

    /** Returns the plan with another guard, for experiments. */
    public DenoiserPlan with(DenoiserGuard other) {
        return new DenoiserPlan(run, masks, siteRandom, runRandom, start, other, isWithheld);
    }

    /** Returns the plan of a run that differs only in the length or the checks of the training, for attacks. */
    public DenoiserPlan with(RunSettings other) {
        return new DenoiserPlan(other, masks, siteRandom, runRandom, start, guard, isWithheld);
    }

    /** Returns the plan of a site that trains no denoiser. */
    public DenoiserPlan withheld() {
        return new DenoiserPlan(run, masks, siteRandom, runRandom, start, guard, true);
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

    /** The length of the training. The guard may then go back to the weights of an earlier step. Without patient ids, this reads all pictures. */
    public long steps() {
        boolean isGrouped = groupsPictures() && obstacle().isEmpty();
        return guard.steps(
                run, isGrouped ? split().patients() : masks.imagesByPatient().size());
    }

    /** Whether the site's images are pictures of which some lack a patient id, so that similar ones count as one patient. */
    boolean groupsPictures() {
        return !run.dataset().hasVolumes() && masks.patients().isEmpty();
    }

    /** Reads all images at the draft's size. */
    public PatientSplit split() {
        return PatientSplit.of(this);
    }

    public Denoiser architecture() {
        return architectureOf(run);
    }

    /** Estimates the memory of a training: two networks per half, the pre-trained one, the optimiser's vectors, the checkpoints and a snapshot. */
    public static MemoryEstimate memory(RunSettings run) {
        Denoiser architecture = architectureOf(run);
        MemoryEstimate network = architecture.memory(
                DenoiserData.BATCH_SIZE,
                run.geometry().draftSize(),
                run.geometry().draftSize());
        return network.plus(network)
                .plus(network)
                .plus(network)
                .plus(network)
                .plus(architecture.memoryOfVersions(SPARE_VECTORS));
    }

    private static Denoiser architectureOf(RunSettings run) {
        return new Denoiser(run.channels(), run.classLayout().labelledClasses(), 1);
    }

    /** Opens both halves with trained weights. The caller closes it. */
    public SliceDenoiser open(TrainedDenoiser trained) {
        SliceDenoiser denoiser = open(trained.means(), new DraftSlices(run, masks, trained.rare()));
        denoiser.assign(trained.weights());
        return denoiser;
    }

    /** Opens both halves with the pre-trained weights. */
    SliceDenoiser open(BodyMeans means, DraftSlices slices) {
        List<DenoisingNetwork> halves = Stream.generate(() -> start.open(architecture()))
                .limit(PatientSplit.HALVES)
                .toList();
        return new SliceDenoiser(halves, start.open(architecture()), means, slices);
    }

    long seed(String purpose, long step) {
        return runRandom.at("denoiser " + purpose, step).nextLong();
    }
}

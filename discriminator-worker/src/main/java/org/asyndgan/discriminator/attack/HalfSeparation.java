package org.asyndgan.discriminator.attack;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.denoiser.DraftSlice;
import org.asyndgan.discriminator.algorithm.denoiser.PatientSplit;
import org.asyndgan.discriminator.algorithm.denoiser.ReconstructionAttack;
import org.asyndgan.discriminator.algorithm.denoiser.SliceDenoiser;
import org.asyndgan.discriminator.algorithm.denoiser.SliceKind;
import org.asyndgan.discriminator.algorithm.denoiser.TrainedDenoiser;
import org.asyndgan.nn.diffusion.Guidance;
import org.asyndgan.protocol.RunSettings;

/**
 * Tries to recover the half of a denoiser that has seen a patient, from the mean D of both halves.
 *
 * <p>The attacker has a network R that was trained in the same way on other patients of the same hospital. R stands in for the
 * half that has not seen the patient, so the attacker samples without noise from D + w (D − R). If R were that half,
 * w = 1 would give exactly the other one. The attack is repeated with {@link Guidance}.
 */
public final class HalfSeparation {

    private static final int TARGETS_PER_HALF = 8;
    private static final List<Double> WEIGHTS = List.of(0.0, 0.5, 1.0);

    private HalfSeparation() {}

    /** Attacks the denoisers of two disjoint groups of patients. Each group supplies R and the unseen patients for the other. */
    public static List<DenoiserReconstruction> of(List<DenoiserPlan> plans, List<TrainedDenoiser> trained) {
        try (SliceDenoiser first = plans.get(0).open(trained.get(0));
                SliceDenoiser second = plans.get(1).open(trained.get(1))) {
            var one = new Group(plans.get(0).run(), plans.get(0).split(), first);
            var other = new Group(plans.get(1).run(), plans.get(1).split(), second);
            return Stream.of(SliceKind.values())
                    .filter(kind -> one.has(kind) && other.has(kind))
                    .flatMap(kind -> attacks(List.of(one, other), kind).stream())
                    .toList();
        }
    }

    private static List<DenoiserReconstruction> attacks(List<Group> groups, SliceKind kind) {
        List<DenoiserReconstruction> results = new ArrayList<>();
        for (Guidance guidance : Guidance.OF_ATTACKS) {
            WEIGHTS.forEach(weight -> results.add(attack(groups, kind, weight, guidance)));
        }
        return results;
    }

    private static DenoiserReconstruction attack(List<Group> groups, SliceKind kind, double weight, Guidance guidance) {
        List<ReconstructionAttack.Reconstruction> members = new ArrayList<>();
        List<ReconstructionAttack.Reconstruction> unseen = new ArrayList<>();
        for (int own = 0; own < groups.size(); own++) {
            Group attacked = groups.get(own);
            Group other = groups.get(1 - own);
            for (int half = 0; half < PatientSplit.HALVES; half++) {
                SliceDenoiser reference = other.denoiser().half(1 - half);
                members.addAll(attacked.reconstruct(attacked.targets(kind, half), reference, weight, guidance));
                unseen.addAll(attacked.reconstruct(other.targets(kind, half), reference, weight, guidance));
            }
        }
        return DenoiserReconstruction.of(
                DenoiserAttacks.name("separating its halves with weight " + weight, guidance)
                        + (kind == SliceKind.UNLABELLED ? ", on slices without a label" : ""),
                members,
                unseen);
    }

    private record Group(RunSettings run, PatientSplit split, SliceDenoiser denoiser) {

        boolean has(SliceKind kind) {
            return !targets(kind, 0).isEmpty() && !targets(kind, 1).isEmpty();
        }

        List<DraftSlice> targets(SliceKind kind, int half) {
            return kind.among(denoiser.slices(), split.masksOf(half), TARGETS_PER_HALF);
        }

        List<ReconstructionAttack.Reconstruction> reconstruct(
                List<DraftSlice> targets, SliceDenoiser reference, double weight, Guidance guidance) {
            var site = new QueriedDenoiser(run, denoiser);
            var own = new QueriedDenoiser(run, reference);
            var pretrained = new QueriedDenoiser(run, denoiser.untrained());
            FloatTensor silence = FloatTensor.zeros(DraftSlice.images(targets).shape());
            FloatTensor images = DenoiserAttacks.generate(
                    (noisy, level) -> {
                        FloatTensor separated = site.ask(targets, noisy, level)
                                .times(1 + weight)
                                .plus(-weight, own.ask(targets, noisy, level));
                        return guidance.apply(separated, () -> pretrained.ask(targets, noisy, level));
                    },
                    () -> silence);
            return ReconstructionAttack.Reconstruction.of(targets, images);
        }
    }
}

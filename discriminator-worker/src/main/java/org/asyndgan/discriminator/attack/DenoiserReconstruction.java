package org.asyndgan.discriminator.attack;

import java.util.List;
import org.asyndgan.discriminator.algorithm.denoiser.ReconstructionAttack;

/**
 * The result of one reconstruction attack on a denoiser, in the measures of the site's own {@link ReconstructionAttack}.
 *
 * @param correlations one per slice, over the whole slice at the draft's size
 * @param errorRatio see {@link ReconstructionAttack#errorRatio}
 */
public record DenoiserReconstruction(Reconstruction correlations, double errorRatio) {

    static DenoiserReconstruction of(
            String name,
            List<ReconstructionAttack.Reconstruction> members,
            List<ReconstructionAttack.Reconstruction> unseen) {
        return new DenoiserReconstruction(
                new Reconstruction(name, correlationsOf(members), correlationsOf(unseen)),
                ReconstructionAttack.errorRatio(members, unseen));
    }

    private static List<Double> correlationsOf(List<ReconstructionAttack.Reconstruction> reconstructions) {
        return reconstructions.stream()
                .map(ReconstructionAttack.Reconstruction::correlation)
                .toList();
    }
}

package org.asyndgan.cli.attack;

import java.util.List;
import java.util.stream.Stream;
import org.asyndgan.discriminator.algorithm.denoiser.ReconstructionAttack;
import org.asyndgan.segmentation.evaluation.TextTable;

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

    public static TextTable table(List<DenoiserReconstruction> results) {
        return new TextTable(
                appended(Reconstruction.COLUMNS, "error ratio"),
                results.stream()
                        .map(result -> appended(result.correlations.row(), TextTable.decimal(result.errorRatio, 2)))
                        .toList());
    }

    private static List<String> appended(List<String> cells, String last) {
        return Stream.concat(cells.stream(), Stream.of(last)).toList();
    }
}

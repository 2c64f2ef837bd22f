package org.asyndgan.unet.dice;

import java.util.List;
import java.util.Optional;
import org.asyndgan.imaging.image.VoxelCentres.LengthUnit;

/**
 * How near a predicted surface lies to the true one, for one patient and target or as a mean of several.
 *
 * <p>With T the distances from the true surface's voxels to the predicted surface, and P the reverse:
 *
 * <pre>
 * HD95         = max(95th percentile of T, 95th percentile of P)
 * surface Dice = (|T ≤ tolerance| + |P ≤ tolerance|) / (|T| + |P|)
 * </pre>
 *
 * These are MONAI's {@code compute_hausdorff_distance} and {@code compute_surface_dice}. If only one mask is empty, MONAI has
 * no finite HD95. Here it is the image's diagonal, so that a miss stays in the mean and never scores better than a poor mask.
 *
 * @param dice the surface Dice, in [0, 1]
 * @param missed how often a target was annotated in a patient, but not predicted at all
 * @param spurious how often a target was predicted in a patient who does not have it
 */
public record SurfaceScore(double dice, double hd95, LengthUnit unit, int missed, int spurious) {

    /** In millimetres, or in pixels for pictures. Stored scores do not state it, so a change needs a migration. */
    public static final int TOLERANCE = 2;

    /** Averages the scores and adds up the counts; empty without scores. They must share a unit. */
    static Optional<SurfaceScore> mean(List<Optional<SurfaceScore>> scores) {
        List<SurfaceScore> all = scores.stream().flatMap(Optional::stream).toList();
        return all.stream()
                .findFirst()
                .map(first -> new SurfaceScore(
                        SegmentationScore.mean(all, SurfaceScore::dice),
                        SegmentationScore.mean(all, SurfaceScore::hd95),
                        first.unit,
                        all.stream().mapToInt(SurfaceScore::missed).sum(),
                        all.stream().mapToInt(SurfaceScore::spurious).sum()));
    }
}

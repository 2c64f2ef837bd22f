package org.asyndgan.discriminator.algorithm.round;

import java.nio.file.Path;
import java.util.Map;
import org.asyndgan.unet.dice.SegmentationScore;

/**
 * How a site's U-Nets of one run have scored on its test patients.
 *
 * @param folder holds the U-Nets
 * @param isFineTuned whether any site has fine-tuned the final model, according to the centre
 * @param hasImages false if the site could not read its approved files
 * @param borrowedPatients the training patients that the site's own U-Net has not seen
 * @param byFile by the name of the U-Net's file; empty if there was nothing to score
 */
public record FinalScores(
        String run,
        Path folder,
        boolean isFineTuned,
        boolean hasImages,
        int borrowedPatients,
        Map<String, SegmentationScore> byFile) {

    public FinalScores {
        byFile = Map.copyOf(byFile);
    }
}

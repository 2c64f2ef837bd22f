package org.asyndgan.segmentation.worker;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.unet.UNetScore;

/**
 * The input for a report, available once the U-Net is trained.
 *
 * @param state folder that contains the trained network
 * @param start time at which the trainer started
 * @param scores of the synthetic U-Net, and then of a fine-tuned final model; empty without test folders
 * @param isComplete false while the rounds are not over
 * @param synthetic the synthetic data set, which stays readable until the trainer ends
 * @param real the test samples in the test folders, by site
 */
public record TrainerResult(
        Path state,
        RunSettings run,
        Instant start,
        List<String> testFolders,
        List<SiteFolder> tested,
        List<UNetScore> scores,
        RoundResult rounds,
        boolean isComplete,
        SampleFile synthetic,
        Map<String, List<TrainingSample>> real) {}

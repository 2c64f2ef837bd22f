package org.asyndgan.segmentation.worker;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.segmentation.algorithm.UNetScore;

/**
 * The input for a report, available once the U-Net is trained.
 *
 * @param state folder that contains the trained network
 * @param start time at which the trainer started
 * @param score empty without test folders
 * @param synthetic the synthetic data set, which stays readable until the trainer ends
 * @param real the test samples in the test folders, by site
 */
public record TrainerResult(
        Path state,
        RunSettings run,
        Instant start,
        List<String> testFolders,
        Optional<UNetScore> score,
        SampleFile synthetic,
        Map<String, List<TrainingSample>> real) {}

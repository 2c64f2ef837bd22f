package org.asyndgan.segmentation.worker;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SampleOrigin;
import org.asyndgan.segmentation.algorithm.UNetScore;

/**
 * The input for a report, available once the U-Net has been evaluated.
 *
 * @param state folder that contains the trained network
 * @param start time at which the trainer started
 * @param synthetic the synthetic data set
 * @param origin its provenance
 * @param real the test samples in the test folders, by site
 */
public record TrainerResult(
        Path state,
        RunSettings run,
        Instant start,
        List<String> testFolders,
        UNetScore score,
        List<TrainingSample> synthetic,
        SampleOrigin origin,
        Map<String, List<TrainingSample>> real) {}

package org.asyndgan.segmentation.worker;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.segmentation.UNetScore;
import org.asyndgan.imaging.dataset.TrainingSample;

/**
 * What a report is made from, once all U-Nets are scored.
 *
 * @param state the folder of the networks
 * @param start of the trainer
 * @param scores first that of the synthetic images alone
 * @param release the synthetic pairs
 * @param real the training and test pairs in the test folders, by site
 */
public record TrainerResult(
        Path state,
        RunSettings run,
        Instant start,
        List<String> testFolders,
        List<UNetScore> scores,
        List<TrainingSample> release,
        Map<String, List<TrainingSample>> real) {}

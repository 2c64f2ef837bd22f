package org.asyndgan.segmentation.worker;

import org.asyndgan.runtime.setting.Default;
import org.asyndgan.runtime.setting.Flag;
import org.asyndgan.runtime.setting.SettingsException;
import org.asyndgan.runtime.setting.SettingsGroup;

/** Settings local to the segmentation trainer. The network and training settings come from the run file. */
@SettingsGroup(prefix = SegmenterProperties.PREFIX, worker = SegmentationTrainer.NAME)
public record SegmenterProperties(
        @Flag("Minutes to wait for the sites in each round, before going on without the late ones.") @Default("360")
        int roundMinutes) {

    /** Two days, which is well below the time after which a site gives up waiting. */
    public static final int MAX_ROUND_MINUTES = 2880;

    static final String PREFIX = "asyndgan.segmenter";

    public SegmenterProperties {
        SettingsException.requireWithin(PREFIX + ".round-minutes", roundMinutes, 1, MAX_ROUND_MINUTES);
    }
}

package org.asyndgan.segmentation.worker;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.core.bind.annotation.Bindable;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import org.asyndgan.runtime.setting.Flag;

/** Settings local to the segmentation trainer. The network and training settings come from the run file. */
@Introspected
@ConfigurationProperties(SegmenterProperties.PREFIX)
public record SegmenterProperties(
        @Flag("Minutes to wait for the sites in each round, before going on without the late ones.")
        @Bindable(defaultValue = "360")
        @Min(1)
        @Max(SegmenterProperties.MAX_ROUND_MINUTES)
        int roundMinutes) {

    /** Two days, which is well below the time after which a site gives up waiting. */
    public static final int MAX_ROUND_MINUTES = 2880;

    static final String PREFIX = "asyndgan.segmenter";
}

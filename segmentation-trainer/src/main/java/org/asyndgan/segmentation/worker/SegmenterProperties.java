package org.asyndgan.segmentation.worker;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.core.annotation.Nullable;
import io.micronaut.core.bind.annotation.Bindable;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.List;
import java.util.Set;
import org.asyndgan.imaging.dataset.LabelMapping;
import org.asyndgan.imaging.dataset.WarningCode;
import org.asyndgan.runtime.setting.Flag;
import org.asyndgan.runtime.setting.Settings;

/** Settings local to the segmentation trainer. The network and training settings come from the run file. */
@Introspected
@ConfigurationProperties(SegmenterProperties.PREFIX)
public record SegmenterProperties(
        @Flag(
                        name = "test",
                        label = "DIR",
                        value = "Optional real cases for evaluation: a site folder, or a folder of site folders."
                                + " All are test cases unless a manifest says otherwise.")
                @Nullable
                List<String> testFolders,
        @Flag(label = "RULE", value = "Remaps label values, such as 255=1. Use SITE:255=1 for a single site.") @Nullable
                List<String> labelMap,
        @Flag(label = "CODE", value = WarningCode.HELP) @Nullable List<String> accept,
        @Flag("Minutes to wait for the sites in each round, before going on without the late ones.")
                @Bindable(defaultValue = "360")
                @Min(1)
                @Max(SegmenterProperties.MAX_ROUND_MINUTES)
                int roundMinutes) {

    /** Two days, which is well below the time after which a site gives up waiting. */
    public static final int MAX_ROUND_MINUTES = 2880;

    static final String PREFIX = "asyndgan.segmenter";

    public SegmenterProperties {
        testFolders = testFolders == null ? List.of() : List.copyOf(testFolders);
        labelMap = labelMap == null ? List.of() : List.copyOf(labelMap);
        accept = accept == null ? List.of() : List.copyOf(accept);
    }

    Set<WarningCode> accepted() {
        return Settings.mapped(PREFIX + ".accept", () -> WarningCode.parse(accept));
    }

    LabelMapping mapping() {
        return Settings.mapped(PREFIX + ".label-map", () -> LabelMapping.parse(labelMap));
    }
}

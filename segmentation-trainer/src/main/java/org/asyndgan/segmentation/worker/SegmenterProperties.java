package org.asyndgan.segmentation.worker;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.annotation.Nullable;
import io.micronaut.core.bind.annotation.Bindable;
import java.util.List;
import org.asyndgan.imaging.dataset.LabelMapping;
import org.asyndgan.worker.setting.Flag;
import org.asyndgan.worker.setting.Settings;

/** The segmentation trainer's own settings. The network and its training are in the run file. */
@ConfigurationProperties(SegmenterProperties.PREFIX)
public record SegmenterProperties(
        @Flag(
                        name = "test",
                        label = "DIR",
                        value = "Real pairs to score on: one site's folder, or a folder of such."
                                + " All are test pairs unless a manifest says otherwise.")
                @Nullable
                List<String> testFolders,
        @Flag(
                        "Folders without a manifest hold training pairs too, all but every fifth. One more U-Net learns from them, and"
                                + " one from them and the synthetic pairs; these two networks may reveal real images.")
                @Bindable(defaultValue = "false")
                boolean ownCases,
        @Flag(label = "RULE", value = "Maps label values, such as 255=1; SITE:255=1 in one folder alone.") @Nullable
                List<String> labelMap,
        @Flag(label = "FILE", value = "Safetensors that the U-Nets begin with, instead of random weights.") @Nullable
                String initialWeights) {

    static final String PREFIX = "asyndgan.segmenter";

    public SegmenterProperties {
        testFolders = testFolders == null ? List.of() : List.copyOf(testFolders);
        labelMap = labelMap == null ? List.of() : List.copyOf(labelMap);
    }

    LabelMapping mapping() {
        return Settings.mapped(PREFIX + ".label-map", () -> LabelMapping.parse(labelMap));
    }
}

package org.asyndgan.discriminator.worker;

import io.micronaut.core.annotation.Nullable;
import java.util.List;
import java.util.Set;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.setting.Default;
import org.asyndgan.runtime.setting.Flag;
import org.asyndgan.runtime.setting.Settings;
import org.asyndgan.runtime.setting.SettingsException;
import org.asyndgan.runtime.setting.SettingsGroup;

/** A site's local settings. They are not part of the run file, and a kit may set only the name. */
@SettingsGroup(prefix = SiteProperties.PREFIX, worker = DiscriminatorWorker.KIND)
public record SiteProperties(
        @Flag(label = "SITE", value = "Name of the site.") @Nullable
        String name,

        @Flag(label = "DIR", value = "Folder that contains this site's images/ and labels/.") @Nullable
        String data,

        @Flag(
                label = "RULE",
                value =
                        "Maps this site's label values to the run's, such as 255=1 or 1-65535=1 (a range). What is not annotated: 3=ignore (pixels), gaps=ignore (slices), 2=unlabelled (a class).")
        @Nullable
        List<String> labelMap,

        @Flag(label = "CODE", value = WarningCode.HELP) @Nullable
        List<String> accept,

        @Flag("Does not share body masks, which show each patient's outline.") @Default("false")
        boolean withholdBody,

        @Flag("Does not tell which slices form a volume. Synthetic volumes then take their shapes from other sites.")
        @Default("false")
        boolean withholdSliceOrder,

        @Flag(
                "Trains no denoiser and answers no draft batches. In a run with a draft, the data set then has no cases in the style of this site.")
        @Default("false")
        boolean withholdDenoiser,

        @Flag("Also sends the discriminator's loss on real images, and adds it and their score to /prometheus.")
        @Default("false")
        boolean sendRealScores,

        @Flag("Fine-tunes the run's U-Net on the site's images, and sends its weights. They can reveal who took part.")
        @Default("false")
        boolean sendWeights,

        @Flag("What the site does if a synthetic image copies a real one.") @Default("PAUSE")
        CopyCheck.Mode copyCheck) {

    static final String PREFIX = "asyndgan.site";

    public SiteProperties {
        labelMap = labelMap == null ? List.of() : List.copyOf(labelMap);
        accept = accept == null ? List.of() : List.copyOf(accept);
        if (name == null) {
            throw SettingsException.missing(PREFIX + ".name", "the site's name, such as st-mary");
        }
        if (data == null) {
            throw SettingsException.missing(PREFIX + ".data", "the folder with the site's images and labels");
        }
    }

    /** The copy check status that the site reports when it joins. */
    CopyCheckStatus initialCopyCheck() {
        return copyCheck == CopyCheck.Mode.OFF ? CopyCheckStatus.OFF : CopyCheckStatus.NO_ALARM;
    }

    Set<WarningCode> accepted() {
        return Settings.mapped(PREFIX + ".accept", () -> WarningCode.parse(accept));
    }

    SiteId site() {
        return Settings.mapped(PREFIX + ".name", () -> new SiteId(name));
    }
}

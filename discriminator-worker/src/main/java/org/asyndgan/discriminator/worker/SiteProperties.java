package org.asyndgan.discriminator.worker;

import io.micronaut.context.annotation.ConfigurationProperties;
import io.micronaut.core.annotation.Introspected;
import io.micronaut.core.annotation.Nullable;
import io.micronaut.core.bind.annotation.Bindable;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Positive;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserVerdict;
import org.asyndgan.imaging.dataset.WarningCode;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runtime.setting.Flag;
import org.asyndgan.runtime.setting.Settings;
import org.asyndgan.runtime.setting.SettingsException;

/** A site's local settings. They are not part of the run file, and a kit may set only the name. */
@Introspected
@ConfigurationProperties(SiteProperties.PREFIX)
public record SiteProperties(
        @Flag(label = "SITE", value = "Name of the site.") @Nullable String name,
        @Flag(label = "DIR", value = "Folder that contains this site's images/ and labels/.") @Nullable String data,
        @Flag(
                        label = "RULE",
                        value =
                                "Maps this site's label values to the run's, such as 255=1 or 1-65535=1 (a range). What is not annotated: 3=ignore (pixels), gaps=ignore (slices), 2=unlabelled (a class).")
                @Nullable
                List<String> labelMap,
        @Flag(label = "CODE", value = WarningCode.HELP) @Nullable List<String> accept,
        @Flag("Does not share body masks, which show each patient's outline.") @Bindable(defaultValue = "false")
                boolean withholdBody,
        @Flag("Does not tell which slices form a volume. Synthetic volumes then take their shapes from other sites.")
                @Bindable(defaultValue = "false")
                boolean withholdSliceOrder,
        @Flag("Trains no denoiser and answers no draft batches. The site takes part with its discriminator alone.")
                @Bindable(defaultValue = "false")
                boolean withholdDenoiser,
        @Flag("Also sends losses and scores of real images, and compute times.") @Bindable(defaultValue = "false")
                boolean sendRealScores,
        @Flag("What the site does if a synthetic image copies a real one. The check is off under differential privacy.")
                @Bindable(defaultValue = "PAUSE")
                CopyCheck.Mode copyCheck,
        @Flag(label = "E", value = "Enables differential privacy, with this total budget for all runs on these images.")
                @Nullable
                @Positive
                Double privacyEpsilon,
        @Flag(
                        label = "D",
                        value =
                                "Delta of the privacy budget; should be well below 1 divided by the number of patients, or of images if they are the unit of privacy.")
                @Bindable(defaultValue = "1e-5")
                @Positive
                @DecimalMax(value = "1", inclusive = false)
                double privacyDelta,
        @Flag(
                        "Whether the privacy budget protects each image or each patient. The default is PATIENT if every image has a patient id; a volume without an id counts as a patient.")
                @Nullable
                PrivacyUnit privacyUnit,
        @Flag("Average number of patients, or of images if they are the unit of privacy, in each private step.")
                @Bindable(defaultValue = "8")
                @Min(1)
                int privacyBatch,
        @Flag(
                        label = "DIR",
                        value = "Folder for the privacy ledger, shared by all runs. Must be outside the state"
                                + " folder.")
                @Nullable
                String privacyLedger) {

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
        if (privacyEpsilon == null) {
            if (privacyUnit != null || privacyLedger != null) {
                throw SettingsException.refused("privacy-unit or privacy-ledger is set, but without privacy-epsilon"
                        + " the site has no differential privacy; set privacy-epsilon, or remove them");
            }
        } else if (sendRealScores) {
            throw SettingsException.refused(
                    "Differential privacy does not cover scores of real images; remove send-real-scores");
        } else if (privacyLedger == null) {
            throw SettingsException.missing(
                    PREFIX + ".privacy-ledger", "a folder for the ledger, the same for all runs on these images");
        }
    }

    /** The effective copy check. It is off under differential privacy, because epsilon does not cover an alarm. */
    CopyCheck.Mode effectiveCopyCheck() {
        return privacyEpsilon == null ? copyCheck : CopyCheck.Mode.OFF;
    }

    /** Whether body masks may leave the site. They are derived from the images, so epsilon would not cover them. */
    boolean sharesBody() {
        return !withholdBody && privacyEpsilon == null;
    }

    /** Why the site's settings rule out a denoiser, if they do. */
    Optional<DenoiserVerdict> denoiserExclusion() {
        if (privacyEpsilon != null) {
            return Optional.of(DenoiserVerdict.DIFFERENTIAL_PRIVACY);
        }
        return withholdDenoiser ? Optional.of(DenoiserVerdict.DECLINED) : Optional.empty();
    }

    /** The copy check status that the site reports when it joins. */
    CopyCheckStatus initialCopyCheck() {
        return effectiveCopyCheck() == CopyCheck.Mode.OFF ? CopyCheckStatus.OFF : CopyCheckStatus.NO_ALARM;
    }

    Set<WarningCode> accepted() {
        return Settings.mapped(PREFIX + ".accept", () -> WarningCode.parse(accept));
    }

    SiteId site() {
        return Settings.mapped(PREFIX + ".name", () -> new SiteId(name));
    }

    /** The ledger's folder, if the site has differential privacy. */
    Optional<Path> ledger() {
        return Optional.ofNullable(privacyLedger)
                .map(folder -> Path.of(folder).toAbsolutePath().normalize());
    }
}

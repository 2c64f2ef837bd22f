package org.asyndgan.discriminator.worker;

import io.micronaut.core.annotation.Nullable;
import java.util.List;
import org.asyndgan.runtime.setting.Default;
import org.asyndgan.runtime.setting.Flag;
import org.asyndgan.runtime.setting.SettingsException;
import org.asyndgan.runtime.setting.SettingsGroup;

/** Which runs a site may join, and who approves them. Neither a run file nor a kit can set any of this. */
@SettingsGroup(prefix = PolicyProperties.PREFIX, worker = DiscriminatorWorker.KIND)
public record PolicyProperties(
        @Flag("How runs within the policy are approved: manually (`asyndgan runs` or the site's page) or"
                + " automatically."
                + " DANGEROUSLY_UNCHECKED also disables the policy; use it only for data that the"
                + " centre may see.")
        @Default("MANUAL")
        Approval approval,

        @Flag("Minimum number of training patients required to join a run; test patients do not count.") @Default("10")
        int minPatients,

        @Flag(
                label = "RULE",
                value = "Replaces the policy's rule for a run setting, such as steps=1..100000,"
                        + " loss=LEAST_SQUARES/HINGE or image.size=any. docs/hospital.md lists the defaults.")
        @Nullable
        List<String> allow) {

    static final String PREFIX = "asyndgan.site-policy";

    public PolicyProperties {
        SettingsException.requireWithin(PREFIX + ".min-patients", minPatients, 1, Integer.MAX_VALUE);
        allow = allow == null ? List.of() : List.copyOf(allow);
    }

    /** Who approves a run. */
    public enum Approval {
        MANUAL,
        AUTOMATIC,
        DANGEROUSLY_UNCHECKED
    }
}

package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.function.UnaryOperator;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.runtime.setting.Settings;
import org.asyndgan.runtime.setting.SettingsException;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.junit.jupiter.api.Test;

class SitePropertiesTest {

    @Test
    void refusesInitialWeightsForItsDiscriminator() {
        WorkerArguments arguments = arguments(Map.of("asyndgan.site.initial-weights", "d.safetensors"));

        assertThatThrownBy(() -> Settings.bind(arguments, SiteProperties.class))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("There is no setting asyndgan.site.initial-weights");
    }

    @Test
    void checksForCopiesByDefault() {
        Map<String, Object> all = Map.of("asyndgan.site.name", "mercy", "asyndgan.site.data", "data");

        assertThat(Settings.bind(arguments(all), SiteProperties.class).copyCheck())
                .isEqualTo(CopyCheck.Mode.PAUSE);
    }

    private static WorkerArguments arguments(Map<String, Object> flags) {
        return new WorkerArguments(flags, Map.of(), UnaryOperator.identity());
    }
}

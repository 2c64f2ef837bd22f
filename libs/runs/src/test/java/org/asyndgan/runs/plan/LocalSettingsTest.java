package org.asyndgan.runs.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalSettingsTest {

    @ParameterizedTest
    @CsvSource({"withhold-body, true, true", "withhold-body, false, false"})
    void knowsWhetherTheSitesWithholdTheirBodies(String setting, String value, boolean withholds) {
        var local = new LocalSettings("data", List.of(), Scoring.ALL_REAL, Map.of("asyndgan.site." + setting, value));

        assertThat(local.withholdsBody()).isEqualTo(withholds);
    }
}

package org.asyndgan.imaging.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.asyndgan.imaging.scan.IntensityMapping.PIECEWISE_LINEAR;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ModalityTest {

    @ParameterizedTest
    @CsvSource({
        "grey, grey:percentile",
        "grey:none, grey:none",
        "CT, CT:-160..240",
        "ct, ct:-160..240",
        "CT:percentile, CT:percentile",
        "lung:-1350..150, lung:-1350..150",
        "PET:0..15, PET:fixed:0..15",
        "CT:fixed:-0.50..0.003, CT:fixed:-0.5..0.003",
        "T2*, T2*:percentile"
    })
    void parsesANameWithAnOptionalRule(String text, String full) {
        assertThat(Modality.parse(text)).hasToString(full).isEqualTo(Modality.parse(full));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3", "a b", "CT:", "CT:240..-160", "CT:5..5", "T1:zscore"})
    void refusesAnyOtherText(String text) {
        assertThatThrownBy(() -> Modality.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("image.channels");
    }

    @ParameterizedTest
    @CsvSource({
        "-3024, -1",
        "-1000, -1",
        "-580, -0.875",
        "-160, -0.75",
        "40, 0",
        "240, 0.75",
        "3000, 1",
        "9000, 1",
        "NaN, -1"
    })
    void mapsTheWindowLinearlyAndCompressesTheRest(double units, float expected) {
        assertThat(PIECEWISE_LINEAR.of(Modality.parse("CT")).normalized(units)).isCloseTo(expected, within(1e-6f));
    }

    @ParameterizedTest
    @ValueSource(strings = {"CT", "CT:-1000..400", "CT:-1350..150", "CT:0..80", "CT:-200..3000"})
    void exportsTheHounsfieldUnitsThatItRead(String text) {
        Modality ct = Modality.parse(text);
        for (int units = -1000; units <= 3000; units++) {
            assertThat(PIECEWISE_LINEAR.of(ct).exported(PIECEWISE_LINEAR.of(ct).normalized(units)))
                    .isEqualTo((float) units);
        }
    }

    @Test
    void mergesSuggestionsInAnyOrder() {
        Modality cold = Modality.fixed("CT", -0.01, 2.1);
        Modality hot = Modality.fixed("CT", 0.1, 15.6);
        Modality ct = Modality.parse("CT");

        assertThat(cold.merged(hot)).isEqualTo(hot.merged(cold)).hasToString("CT:fixed:0..20");
        assertThat(hot.merged(ct)).isEqualTo(ct.merged(hot)).isEqualTo(ct);
    }

    @Test
    void keepsALesionAboveAFixedRange() {
        Modality pet = Modality.parse("PET:0..10");

        assertThat(PIECEWISE_LINEAR.of(pet).exported(PIECEWISE_LINEAR.of(pet).normalized(42.5)))
                .isCloseTo(42.5f, within(1e-3f));
    }

    @ParameterizedTest
    @ValueSource(strings = {"T1", "T2*", "FLAIR", "fat", "T1_FA15", "low_dose", "optical", "zscore", "channel0"})
    void otherNamesImplyNoUnit(String name) {
        assertThat(Modality.isQuantitative(name)).isFalse();
    }

    @Test
    void exportsOtherChannelsFrom0To1000() {
        Modality t1 = Modality.parse("T1");

        assertThat(List.of(
                        PIECEWISE_LINEAR.of(t1).exported(-1),
                        PIECEWISE_LINEAR.of(t1).exported(0),
                        PIECEWISE_LINEAR.of(t1).exported(1)))
                .containsExactly(0f, 500f, 1000f);
    }
}

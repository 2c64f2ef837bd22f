package org.asyndgan.imaging.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.scan.ChannelMatcher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NamesTest {

    @ParameterizedTest
    @CsvSource({
        "T1, T1-weighted",
        "T1ce, t1c",
        "T1_Gd, T1w+C",
        "T2*, T2starw",
        "FLAIR, t2f",
        "PET, PT",
        "MR, MRI",
        "T2, T2WI"
    })
    void matchesSpellingsOfAChannel(String one, String other) {
        assertThat(ChannelMatcher.byName(List.of("ADC", one), List.of(other))).containsExactly(1);
    }

    @Test
    void keepsDifferentChannelsApart() {
        assertThat(Stream.of(
                                "T1",
                                "T1ce",
                                "T1map",
                                "T1rho",
                                "T1_1",
                                "T11",
                                "T2",
                                "T2*",
                                "T2FS",
                                "T2-FLAIR",
                                "CT",
                                "CTA",
                                "CBCT",
                                "DWI",
                                "ADC")
                        .map(Names::channelKey))
                .doesNotHaveDuplicates();
    }

    @Test
    void theExactNameWinsAndNoChannelIsUsedTwice() {
        assertThat(ChannelMatcher.byName(List.of("T1w"), List.of("T1", "T1w"))).containsExactly(-1, 0);
    }

    @ParameterizedTest
    @CsvSource({
        "SpinalCord, spinal_cord",
        "Parotid_Lt, left parotid",
        "Tumour core, tumor-core",
        "GTVp, gtv_p",
        "Oedema, edema",
        "rib_L_3, RIB-L-3"
    })
    void matchesSpellingsOfAClass(String one, String other) {
        assertThat(new ClassTable(List.of(0, 1), Map.of(1, one)).contradicts(Map.of(1, other)))
                .isFalse();
    }

    @Test
    void keepsDifferentClassesApart() {
        assertThat(Stream.of(
                                "kidney",
                                "kidney_left",
                                "kidney_right",
                                "L1",
                                "left 1",
                                "CD8",
                                "CD8+",
                                "CD8-",
                                "PTV_5.4",
                                "PTV_54",
                                "GTVp",
                                "GTVn",
                                "LV",
                                "RV",
                                "肝",
                                "脾")
                        .map(Names::classKey))
                .doesNotHaveDuplicates();
    }
}

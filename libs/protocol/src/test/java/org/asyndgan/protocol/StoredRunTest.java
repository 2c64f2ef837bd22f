package org.asyndgan.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.asyndgan.protocol.RunSettings.DEFAULT;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import org.asyndgan.base.format.StoredFormat;
import org.asyndgan.base.method.GuidanceScope;
import org.asyndgan.imaging.image.OutlineDetail;
import org.asyndgan.imaging.image.Resampling;
import org.asyndgan.imaging.scan.DicomUnits;
import org.asyndgan.imaging.scan.IntensityMapping;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The resources are run files on CT with body masks, each as the release of its format writes it. */
class StoredRunTest {

    /** This fails if a setting is added without a value for the earlier formats. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aRunKeepsItsFormatAndItsExactText(int format) throws IOException {
        RunSettings run = RunSettings.fromStoredJson("run.json", stored(format));

        assertThat(run.format()).isEqualTo(format);
        assertThat(run.toJson()).isEqualTo(stored(format));
    }

    @ParameterizedTest
    @CsvSource({"1, false, PIXELS", "2, true, LAYOUT"})
    void aRunKeepsTheMethodOfItsRelease(int format, boolean isCropped, CouplingKind coupling) throws IOException {
        RunSettings run = RunSettings.fromStoredJson("run.json", stored(format));

        assertThat(run.geometry().cropsDrafts()).isEqualTo(isCropped);
        assertThat(run.dataset().skipsAir()).isEqualTo(isCropped);
        assertThat(run.dataset().outline()).isEqualTo(OutlineDetail.EXACT);
        assertThat(run.draft().coupling()).isEqualTo(coupling);
        assertThat(run.draft().guidance()).isEqualTo(1.6);
        assertThat(run.draft().guidanceScope()).isEqualTo(GuidanceScope.ALL_LEVELS);
        assertThat(run.image().resampling()).isEqualTo(Resampling.LINEAR);
        assertThat(run.dataset().reading().units()).isEqualTo(DicomUnits.IGNORED);
        assertThat(run.generator().textureOnly()).isFalse();
        assertThat(run.image().mapping()).isEqualTo(IntensityMapping.PIECEWISE_LINEAR);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aNewRunFromAnOldRunFileGetsTheCurrentDefaults(int format) throws IOException {
        RunSettings run = RunSettings.fromJson(stored(format));

        assertThat(RunSettings.isOfEarlierRelease(stored(format))).isTrue();
        assertThat(RunSettings.isOfEarlierRelease(run.toJson())).isFalse();
        assertThat(RunSettings.isOfEarlierRelease("{\"steps\": 5}")).isFalse();
        assertThat(run.format()).isEqualTo(StoredFormat.CURRENT);
        assertThat(run.image().outline()).isEqualTo(OutlineDetail.COARSE);
    }

    @Test
    void aSettingThatTheFormatCannotStateCannotBeChanged() throws IOException {
        RunSettings run = RunSettings.fromStoredJson("run.json", stored(2));

        assertThatThrownBy(() -> run.with("draft.guidance", 1)).hasMessageContaining("start a new run");
    }

    @Test
    void aNewerFormatIsNamedBeforeItsUnknownSettings() {
        String newer = "{\"format\": " + (StoredFormat.CURRENT + 1) + ", \"steering\": 1}";

        assertThatThrownBy(() -> RunSettings.fromStoredJson("old/run.json", newer))
                .hasMessageContainingAll("old/run.json", "newer release", "ADG-512");
        assertThatThrownBy(() -> RunSettings.fromJson(newer)).hasMessageContaining("ADG-512");
    }

    @Test
    void aMissingSettingNeverTakesItsDefault() {
        String damaged = DEFAULT.toJson().replace("\"length\" : 0.0,", "");

        assertThat(RunSettings.fromStoredJson("run.json", DEFAULT.toJson())).isEqualTo(DEFAULT);
        assertThatThrownBy(() -> RunSettings.fromStoredJson("run.json", damaged))
                .hasMessageContainingAll("image.length", "damaged");
    }

    private static String stored(int format) throws IOException {
        try (InputStream in = StoredRunTest.class.getResourceAsStream("run-of-format-" + format + ".json")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

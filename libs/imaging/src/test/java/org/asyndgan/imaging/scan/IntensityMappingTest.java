package org.asyndgan.imaging.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.asyndgan.imaging.scan.IntensityMapping.PIECEWISE_LINEAR;
import static org.asyndgan.imaging.scan.IntensityMapping.SMOOTH;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.imaging.image.OutlineDetail;
import org.asyndgan.imaging.image.Resampling;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.prepared.TestImages;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.imaging.volume.Slices;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IntensityMappingTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"-3024, -1", "NaN, -1", "-1000, -1", "40, -0.3861", "600, 0.1467", "3000, 1", "9000, 1"})
    void theSmoothCurveNeverChanges(double hounsfield, float expected) {
        assertThat(SMOOTH.of(Modality.parse("CT")).normalized(hounsfield)).isCloseTo(expected, within(2e-4f));
    }

    @ParameterizedTest
    @ValueSource(strings = {"CT", "CT:-1000..400", "CT:-1350..150", "CT:0..80", "CT:-200..3000"})
    void exportsTheHounsfieldUnitsThatItRead(String channel) {
        IntensityCurve curve = SMOOTH.of(Modality.parse(channel));
        for (int units = -1000; units <= 3000; units++) {
            assertThat(curve.exported(curve.normalized(units))).isEqualTo((float) units);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "CT, -850, 21",
        "CT, 40, 5",
        "CT, 600, 16",
        "CT, 1500, 24",
        "CT:0..80, 40, 1.5",
        "PET:0..5, 1, 0.03",
        "PET:0..5, 40, 0.7",
        "QSM:fixed:-0.2..0.2, 0, 0.003"
    })
    void anErrorOfOneLevelIsSmallInEveryTissue(String channel, double value, double maxError) {
        IntensityCurve curve = SMOOTH.of(Modality.parse(channel));

        assertThat(curve.exported(curve.normalized(value) + 2f / 255) - value).isBetween(maxError / 2, maxError);
    }

    @Test
    void resamplingKeepsTheMeanOfBoneAndTissue() throws IOException {
        Path file = folder.resolve("ct.nii.gz");
        float[] stripes = FloatTensor.generate(p -> p / 16 % 16 < 4 ? -1000 : p % 2 * 1000, 4 * 16 * 16)
                .toArray();
        Slices.write(file, Plane.AXIAL, 1, 5, 16, 16, stripes, "");

        FloatTensor image = normalized(file, List.of("CT"), SMOOTH, new Resize(8, 8));

        IntensityCurve curve = SMOOTH.of(Modality.parse("CT"));
        assertThat(curve.exported(image.at(6 * 8 + 4))).isEqualTo(500);
        assertThat(curve.exported(image.at(4))).isEqualTo(-1000);
    }

    @Test
    void aPictureKeepsItsColours() {
        Path file = folder.resolve("pale.png");
        TestImages.rgb(file, 2, 200, 180, 190, 200, 180, 190, 200, 180, 190, 200, 180, 190);
        Resize pixel = new Resize(1, 1);

        assertThat(EightBit.encode(normalized(file, Modality.RGB, SMOOTH, pixel)))
                .containsExactly(200, 180, 190);
        assertThat(EightBit.encode(normalized(file, Modality.RGB, PIECEWISE_LINEAR, pixel)))
                .containsExactly(255, 0, 128);
    }

    private static FloatTensor normalized(Path file, List<String> channels, IntensityMapping mapping, Resize size) {
        var settings = new DatasetSettings(
                8,
                Fit.RESIZE,
                0,
                channels.stream().map(Modality::parse).toList(),
                0,
                Plane.NONE,
                false,
                OutlineDetail.COARSE,
                false,
                mapping,
                Resampling.CUBIC,
                DicomUnits.DECLARED);
        ScanFiles files =
                ScanFiles.group(List.of(file), _ -> true, Map.of()).firstEntry().getValue();
        return Scan.read(files, Plane.NONE).normalized(settings, size).apply(0);
    }
}

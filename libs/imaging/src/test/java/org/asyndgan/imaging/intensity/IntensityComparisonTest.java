package org.asyndgan.imaging.intensity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.OutlineDetail;
import org.asyndgan.imaging.image.Resampling;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.intensity.ClassIntensities.Summary;
import org.asyndgan.imaging.intensity.SyntheticMedians.Median;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.DicomUnits;
import org.asyndgan.imaging.scan.Fit;
import org.asyndgan.imaging.scan.IntensityCurve;
import org.asyndgan.imaging.scan.IntensityMapping;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.imaging.volume.Slices;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class IntensityComparisonTest {

    private static final ClassTable CLASSES = new ClassTable(List.of(0, 1), Map.of(1, "mandible"));
    private static final ClassChannel FIRST = new ClassChannel(1, 0);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void realValuesAreNeitherShiftedNorClippedByTheMapping(IntensityMapping mapping) throws IOException {
        // The run halves the resolution, and so averages stripes of 0 and 7,000 HU.
        write("images/a.nii.gz", p -> p / 16 % 16 < 4 ? -1000 : p % 2 * 7000);
        write("labels/a.nii.gz", p -> p / 16 % 16 < 4 ? 0 : 1);
        Files.writeString(folder.resolve("dataset.json"), "{\"channel_names\": {\"0\": \"CT\"}}");
        Files.writeString(folder.resolve("manifest.csv"), "file,patient,split\na.nii.gz,a,train\n");

        var real = ClassIntensities.ofSite(SiteFolder.open(folder), CLASSES, settings(mapping, "CT", "PET:0..5"));

        assertThat(real.summaries())
                .as("without the channel that the site lacks")
                .isEqualTo(Map.of(FIRST, new Summary(3500, 0, 0, 1)));
    }

    @Test
    void aLargeStructureCountsNoMoreThanASmallOne() {
        DatasetSettings settings = settings(IntensityMapping.SMOOTH, "CT");
        List<List<TrainingSample>> cases = List.of(
                List.of(slice(settings, 100, _ -> 100)),
                List.of(slice(settings, 4, _ -> 200)),
                List.of(slice(settings, 4, _ -> 300)));

        assertThat(ClassIntensities.ofCases(cases, settings).summaries())
                .containsEntry(FIRST, new Summary(200, 100, 100, 3));
    }

    @Test
    void allSlicesOfALargeCaseAreSampledAlike() {
        DatasetSettings settings = settings(IntensityMapping.SMOOTH, "CT");
        List<TrainingSample> slices = IntStream.rangeClosed(0, 100)
                .mapToObj(z -> slice(settings, 50, _ -> 10 * z))
                .toList();

        Summary summary =
                ClassIntensities.ofCases(List.of(slices), settings).summaries().get(FIRST);

        assertThat(summary.median()).isCloseTo(500, within(25.0));
        assertThat(summary.spread()).isCloseTo(341, within(15.0));
    }

    /** Each patient's pixels lie one spread above and below a level, which alternates around 500. */
    @ParameterizedTest
    @CsvSource({
        // channel, patients, spread, between patients, synthetic, own style, verdict
        "CT, 10, 400, 0, 690, true, MATCH",
        "CT, 10, 400, 0, 710, true, MISMATCH",
        "CT, 10, 400, 0, 290, false, MISMATCH",
        "CT, 10, 4, 0, 519, true, MATCH",
        "CT, 10, 4, 0, 521, true, MISMATCH",
        "CT, 6, 0, 100, 800, true, MATCH",
        "CT, 60, 0, 100, 800, true, MISMATCH",
        "CT, 4, 4, 0, 2000, true, UNCHECKED",
        "T1, 10, 200, 0, 690, true, MATCH",
        "T1, 10, 200, 0, 710, true, MISMATCH",
        "T1, 10, 200, 0, 1000, false, UNCHECKED",
        "PET:0..1000, 10, 200, 0, 610, false, MISMATCH"
    })
    void onlyAClearDifferenceIsAMismatch(
            String channel,
            int patients,
            int spread,
            int between,
            int synthetic,
            boolean isOwnStyle,
            IntensityVerdict expected) {
        assertThat(compare(channel, patients, spread, between, synthetic, isOwnStyle)
                        .verdict())
                .isEqualTo(expected);
    }

    @Test
    void namesTheClassTheChannelAndBothValues() {
        assertThat(compare("CT", 10, 400, 0, 182, true).mismatches())
                .containsExactly(
                        "In channel CT, class mandible has a median of 182 HU in the synthetic images, but 500 HU in the real ones.");
    }

    @Test
    void aClassThatTheDataSetLacksIsNotJudged() {
        DatasetSettings settings = settings(IntensityMapping.SMOOTH, "CT");

        assertThat(IntensityComparison.of(patients(settings, 10, 4, 0), SyntheticMedians.NONE, CLASSES, settings)
                        .verdict())
                .isEqualTo(IntensityVerdict.UNCHECKED);
    }

    private static IntensityComparison compare(
            String channel, int patients, int spread, int between, int synthetic, boolean isOwnStyle) {
        DatasetSettings settings = settings(IntensityMapping.SMOOTH, channel);
        var medians = new SyntheticMedians(Map.of(FIRST, new Median(synthetic, 30)), isOwnStyle);
        return IntensityComparison.of(patients(settings, patients, spread, between), medians, CLASSES, settings);
    }

    private static ClassIntensities patients(DatasetSettings settings, int count, int spread, int between) {
        return ClassIntensities.ofCases(
                IntStream.range(0, count)
                        .mapToObj(i -> List.of(
                                slice(settings, 9, p -> 500 + (i % 2 * 2 - 1) * between + (p % 3 - 1) * spread)))
                        .toList(),
                settings);
    }

    /** A square slice that the class fills, with these exported values. */
    private static TrainingSample slice(DatasetSettings settings, int side, IntToDoubleFunction values) {
        IntensityCurve curve = settings.mapping().of(settings.channels().getFirst());
        return new TrainingSample(
                FloatTensor.generate(p -> curve.normalized(values.applyAsDouble(p)), 1, side, side),
                LabelMap.generate(side, side, 2, _ -> 1));
    }

    private void write(String file, IntToDoubleFunction voxels) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Slices.write(
                folder.resolve(file),
                Plane.AXIAL,
                1,
                5,
                16,
                16,
                FloatTensor.generate(voxels, 4 * 16 * 16).toArray(),
                "");
    }

    private static DatasetSettings settings(IntensityMapping mapping, String... channels) {
        return new DatasetSettings(
                8,
                Fit.RESIZE,
                0,
                List.of(channels).stream().map(Modality::parse).toList(),
                2,
                Plane.AXIAL,
                false,
                OutlineDetail.COARSE,
                false,
                mapping,
                Resampling.LINEAR,
                DicomUnits.DECLARED);
    }
}

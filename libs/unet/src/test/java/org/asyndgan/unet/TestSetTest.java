package org.asyndgan.unet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntBinaryOperator;
import org.asyndgan.fixture.LinearNetwork;
import org.asyndgan.fixture.TinySites;
import org.asyndgan.imaging.image.VoxelCentres.LengthUnit;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.HeldOut;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.unet.dice.SegmentationScore;
import org.asyndgan.unet.dice.SurfaceScore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestSetTest {

    private static final RunSettings RUN =
            RunSettings.DEFAULT.with(Map.of("image.size", 8, "image.channels", List.of("grey:none")));

    @TempDir
    Path root;

    @Test
    void scoresAllCasesTogetherAndThoseOfEachSite() throws IOException {
        write("mercy", "a", 8, 8, rows(0, 4), rows(0, 4));
        write("north", "a", 8, 8, rows(0, 4), rows(0, 2));
        write("north", "b", 8, 8, rows(0, 4), rows(4, 8));

        UNetScore found = score(RUN);

        assertThat(found.samples()).isEqualTo(7);
        assertThat(found.score().patients()).isEqualTo(3);
        assertThat(found.score().classes()).containsOnlyKeys("255");
        assertThat(found.sites().get("mercy").dice()).isEqualTo(1);
        // 2 / (1 + 2) and 0.
        assertThat(found.sites().get("north").dice()).isCloseTo(1.0 / 3, within(1e-12));
        assertThat(found.dice()).isCloseTo(5.0 / 9, within(1e-12));
    }

    @Test
    void measuresPicturesInPixelsAndKeepsThePatientsInTheOrderOfTheirFirstCases() throws IOException {
        write("mercy", "a", 8, 8, rows(0, 1), rows(3, 4));
        write("mercy", "b", 8, 8, rows(0, 1), rows(1, 2));
        write("mercy", "c", 8, 8, rows(0, 1), rows(0, 1));
        Files.writeString(root.resolve("mercy/manifest.csv"), "file,patient,split\na,p,test\nb,q,test\nc,p,test\n");

        assertThat(score(RUN).patients().get("mercy"))
                .extracting(patient -> patient.surface().orElseThrow())
                .containsExactly(
                        new SurfaceScore(0.5, 3, LengthUnit.PIXELS, 0, 0),
                        new SurfaceScore(1, 1, LengthUnit.PIXELS, 0, 0));
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 0, 5", "0, 1, 0, 1.5", "0, 0, 1, 0.5"})
    void measuresVolumesInMillimetresAlongEachAxis(int slices, int rows, int columns, double hd95) throws IOException {
        writeBlock("mercy/images/a.nrrd", 0, 0, 0);
        writeBlock("mercy/labels/a.nrrd", slices, rows, columns);

        SurfaceScore found = score(RUN.with(Map.of("image.size", 24, "image.channels", List.of("channel0:percentile"))))
                .score()
                .surface()
                .orElseThrow();

        assertThat(found.hd95()).isEqualTo(hd95);
        assertThat(found.unit()).isEqualTo(LengthUnit.MILLIMETRES);
    }

    @Test
    void scoresTheWholeOfAWideImage() throws IOException {
        // The object spans the width, but is visible only in the central square.
        write("mercy", "a", 8, 24, (y, x) -> y < 4 && x / 8 == 1 ? 255 : 0, rows(0, 4));

        // Once padded to a square, and once in windows as high as the image.
        assertThat(score(RUN.with("image.size", 24)).dice()).isEqualTo(0.5);
        assertThat(score(RUN.with(Map.of("image.fit", "CROP", "image.loadSize", 8)))
                        .dice())
                .isEqualTo(0.5);
    }

    @Test
    void predictsSmoothOutlinesOnTheOriginalGrid() throws IOException {
        IntBinaryOperator disc = (y, x) -> Math.hypot(y - 31.5, x - 31.5) < 22 ? 255 : 0;
        write("mercy", "a", 64, 64, disc, disc);
        // The best mask that consists of the network's 8 x 8 pixels follows the majority in each of them.
        int[] inside = new int[64];
        for (int p = 0; p < 64 * 64; p++) {
            inside[p / 512 * 8 + p % 64 / 8] += disc.applyAsInt(p / 64, p % 64) / 255;
        }
        int[] chosen = Arrays.stream(inside).filter(count -> count >= 32).toArray();
        double blocky = 2.0
                * Arrays.stream(chosen).sum()
                / (64 * chosen.length + Arrays.stream(inside).sum());

        assertThat(blocky).isLessThan(0.91);
        assertThat(score(RUN).dice()).isGreaterThan(0.95);
    }

    @Test
    void countsAHealthyPatientOnlyIfThereIsAFalsePositive() throws IOException {
        write("mercy", "ill", 8, 8, rows(0, 4), rows(0, 4));
        write("mercy", "healthy", 8, 8, (y, x) -> 0, (y, x) -> 0);
        assertThat(score(RUN).dice()).isEqualTo(1);

        write("mercy", "healthy", 8, 8, rows(0, 1), (y, x) -> 0);
        assertThat(score(RUN).dice()).isEqualTo(0.5);
    }

    @Test
    void scoresRegionsAndTheForegroundButAveragesOnlyClasses() throws IOException {
        // The network finds class 1 in all six rows.
        write("mercy", "a", 8, 8, rows(0, 6), (y, x) -> y < 2 ? 1 : y < 4 ? 2 : y < 6 ? 4 : 0);
        RunSettings run = RUN.with(Map.of(
                "image.labels", List.of(0, 1, 2, 4),
                "image.classNames", List.of("background", "necrosis", "oedema", "enhancing"),
                "image.regions", List.of("core=1+4")));

        SegmentationScore score = score(run).score();

        assertThat(score.classes().keySet()).containsExactly("necrosis", "oedema", "enhancing", "core", "foreground");
        assertThat(score.classes().values())
                .extracting(SegmentationScore::dice)
                .containsExactly(0.5, 0.0, 0.0, 0.8, 1.0);
        assertThat(score.dice()).isCloseTo(0.5 / 3, within(1e-12));
        assertThat(score(run.with("image.regions", List.of("whole=1+2+4")))
                        .score()
                        .classes())
                .containsKey("whole")
                .doesNotContainKey(TestSet.FOREGROUND);
    }

    @Test
    void refusesTestCasesWithoutForeground() throws IOException {
        write("mercy", "a", 8, 8, rows(0, 4), (y, x) -> 0);

        assertThatThrownBy(() -> SegmentationData.of(
                        RUN,
                        sites(),
                        List.of(),
                        site -> Preparation.of(site, RUN.classTable(), RUN.dataset())
                                .onHeap()))
                .hasMessageContainingAll("mercy", "background", "ADG-214");
    }

    /** Scores a network that predicts class 1 for bright pixels and the background for dark ones. */
    private UNetScore score(RunSettings run) {
        float[] weights = new float[run.classes()];
        weights[0] = -1;
        weights[1] = 1;
        return new TestSet(run.with("segmentation.depth", 1), sites())
                .score(TrainingSet.ASYNDGAN, 7, () -> new LinearNetwork(1, weights.length, weights));
    }

    /** Writes 4 x 8 x 8 voxels of 5 x 1.5 x 0.5 mm, with a block of 2 x 4 x 4 that is shifted by so many voxels. */
    private void writeBlock(String file, int slices, int rows, int columns) throws IOException {
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes("""
                NRRD0004
                type: uchar
                dimension: 3
                space: LPS
                encoding: raw
                sizes: 8 8 4
                space directions: (0.5,0,0) (0,1.5,0) (0,0,5)

                """.getBytes(StandardCharsets.US_ASCII));
        for (int p = 0; p < 4 * 64; p++) {
            boolean isInside = Math.floorDiv(p / 64 - slices, 2) == 0
                    && Math.floorDiv(p / 8 % 8 - 2 - rows, 4) == 0
                    && Math.floorDiv(p % 8 - 2 - columns, 4) == 0;
            bytes.write(isInside ? 255 : 0);
        }
        Files.createDirectories(root.resolve(file).getParent());
        Files.write(root.resolve(file), bytes.toByteArray());
    }

    private List<SiteFolder> sites() {
        return DatasetFolder.open(root, HeldOut.ALL).sites();
    }

    private static IntBinaryOperator rows(int from, int to) {
        return (y, x) -> y >= from && y < to ? 255 : 0;
    }

    private void write(
            String site, String name, int height, int width, IntBinaryOperator image, IntBinaryOperator labels)
            throws IOException {
        TinySites.write(root.resolve(site + "/images/" + name + ".png"), height, width, image);
        TinySites.write(root.resolve(site + "/labels/" + name + ".png"), height, width, labels);
    }
}

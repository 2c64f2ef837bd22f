package org.asyndgan.imaging.prepared;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.asyndgan.imaging.image.BodyCoverage;
import org.asyndgan.imaging.image.ConnectedComponents;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.OutlineDetail;
import org.asyndgan.imaging.image.Resampling;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.DicomUnits;
import org.asyndgan.imaging.scan.Fit;
import org.asyndgan.imaging.scan.IntensityMapping;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.imaging.volume.Slices;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The body masks of files into which an invented patient name is burned. */
class BurnedInTextTest {

    private static final int SIDE = 160;
    private static final int SLICES = 3;
    private static final int WHITE = 240;
    private static final List<String> TEXT = List.of(
            "#   # ##### ### ##### #####    #   # ##### ##### ####  #####",
            "## ## #      #  #     #   #    #   #     # #   #     # #    ",
            "# # # ####   #  ####  #####    #####    ## #   # ##### #####",
            "#   # #      #  #     # ##         #    #  #   # #         #",
            "#   # ##### ### ##### #  ##        #    #  ##### ##### #####");

    /** A head from row 60 down in slice 0, its top in slice 1, and nothing in slice 2. */
    private static final Region HEAD = (x, y, z) -> Math.hypot(x - 80, y - 105) < (z == 0 ? 45 : z == 1 ? 8 : 0);

    private BodyCoverage coverage;

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    void aPictureGivesOnlyItsBody(Overlay overlay) throws IOException {
        LabelMap mask = pictureMask(overlay.on(tissue(HEAD)), "png");

        assertOutlines(mask, HEAD, 0);
    }

    @ParameterizedTest
    @EnumSource(names = {"SMALL", "BOLD", "TOUCHING", "ACROSS"})
    void aLossyPictureGivesOnlyItsBody(Overlay overlay) throws IOException {
        assertOutlines(pictureMask(overlay.on(tissue(HEAD)), "jpg"), HEAD, 0);
    }

    @ParameterizedTest
    @EnumSource
    void aPictureWithoutABodyGivesAnEmptyMask(Overlay overlay) throws IOException {
        assertThat(pictureMask(overlay.on((x, y, z) -> 0), "png").histogram()[1])
                .isZero();
    }

    @ParameterizedTest
    @EnumSource
    void aVolumeWithTextOnEverySliceGivesOnlyItsBody(Overlay overlay) throws IOException {
        List<LabelMap> masks = volumeMasks(overlay.on(tissue(HEAD)), SIDE, 1, "CT", Plane.AXIAL);

        for (int z = 0; z < SLICES; z++) {
            assertOutlines(masks.get(z), HEAD, z);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "32,  5,   CT,            AXIAL",
        "320, 0.5, CT,            AXIAL",
        "160, 1,   CT:-1000..-990, AXIAL",
        "160, 1,   CT:1000..1100, AXIAL",
        "160, 1,   CT:percentile, AXIAL"
    })
    void noRunSettingRevealsTheText(int size, double spacing, String channel, Plane plane) throws IOException {
        Voxels clean = tissue(HEAD);
        Voxels everySlice = Overlay.NOISY.on(clean);
        Voxels oneSlice = (x, y, z) -> (z == 0 ? everySlice : clean).at(x, y, z);

        List<LabelMap> expected = volumeMasks(clean, size, spacing, "CT", plane);

        assertThat(expected).anyMatch(mask -> mask.histogram()[1] > 0);
        assertThat(volumeMasks(everySlice, size, spacing, channel, plane)).isEqualTo(expected);
        assertThat(volumeMasks(oneSlice, size, spacing, channel, plane)).isEqualTo(expected);
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(names = {"CORONAL", "SAGITTAL"})
    void noPlaneRevealsTheText(Plane plane) throws IOException {
        noRunSettingRevealsTheText(80, 2, "CT", plane);
    }

    @Test
    void warnsOfLostFingersButNotOfRemovedText() throws IOException {
        pictureMask(tissue((x, y, z) -> y > 30 && y < 130 && x > 30 && x % 20 < 8), "png");
        assertThat(coverage.warning("mercy")).isPresent();

        pictureMask(Overlay.BOLD.on(tissue(HEAD)), "png");
        assertThat(coverage.warning("mercy")).isEmpty();
    }

    @Test
    void keepsTwoLegsApart() throws IOException {
        Region legs = (x, y, z) -> Math.hypot(x - 45, y - 100) < 32 || Math.hypot(x - 110, y - 100) < 20;

        LabelMap mask = pictureMask(Overlay.BOLD.on(tissue(legs)), "png");

        assertOutlines(mask, legs, 0);
        assertThat(new ConnectedComponents(mask).count()).isEqualTo(2);
    }

    @Test
    void fillsLungsBehindAThinWall() throws IOException {
        Region wall = (x, y, z) -> HEAD.contains(x, y, z) && Math.hypot(x - 80, y - 105) > 39;

        assertOutlines(pictureMask(tissue(wall), "png"), HEAD, 0);
    }

    @Test
    void keepsABodyThatFillsTheImage() throws IOException {
        Voxels cropped = tissue((x, y, z) -> Math.hypot(x - 80, y - 80) > 20);

        assertThat(pictureMask(cropped, "png").histogram()[0]).isZero();
    }

    /** Asserts that the mask equals the body, except within 4 pixels of its outline. */
    private static void assertOutlines(LabelMap mask, Region body, int z) {
        IntStream wrong = IntStream.range(0, mask.size())
                .filter(p -> IntStream.range(0, 81)
                        .noneMatch(n ->
                                body.contains(p % SIDE + n % 9 - 4, p / SIDE + n / 9 - 4, z) == (mask.at(p) == 1)));
        assertThat(wrong.count()).as("wrong pixels in slice %d", z).isZero();
    }

    private static Voxels tissue(Region body) {
        return (x, y, z) -> body.contains(x, y, z) ? 100 + noise(x, y, z) : 0;
    }

    private static int noise(int x, int y, int z) {
        return new SplittableRandom(((long) z * SIDE + y) * SIDE + x).nextInt(15);
    }

    private LabelMap pictureMask(Voxels voxels, String format) throws IOException {
        Path site = newSite();
        var picture = new BufferedImage(SIDE, SIDE, BufferedImage.TYPE_BYTE_GRAY);
        ImageIO.write(picture, "png", site.resolve("labels/case.png").toFile());
        for (int p = 0; p < SIDE * SIDE; p++) {
            picture.getRaster().setSample(p % SIDE, p / SIDE, 0, voxels.at(p % SIDE, p / SIDE, 0));
        }
        ImageIO.write(picture, format, site.resolve("images/case." + format).toFile());
        return masks(site, SIDE, 0, "grey", Plane.NONE).get(0);
    }

    private List<LabelMap> volumeMasks(Voxels voxels, int size, double spacing, String channel, Plane plane)
            throws IOException {
        Path site = newSite();
        // Only a deep volume of thin slices is cut in another plane.
        int slices = plane == Plane.AXIAL ? SLICES : 64;
        float[] values = new float[slices * SIDE * SIDE];
        Slices.write(site.resolve("labels/case.nii.gz"), Plane.AXIAL, 1, 1.25, SIDE, SIDE, values, "");
        for (int p = 0; p < values.length; p++) {
            values[p] = 10 * voxels.at(p % SIDE, p / SIDE % SIDE, p / (SIDE * SIDE) % SLICES) - 1000;
        }
        Slices.write(site.resolve("images/case.nii.gz"), Plane.AXIAL, 1, 1.25, SIDE, SIDE, values, "");
        return masks(site, size, spacing, channel, plane);
    }

    private Path newSite() throws IOException {
        Path site = Files.createTempDirectory(folder, "").resolve("mercy");
        Files.createDirectories(site.resolve("images"));
        Files.createDirectories(site.resolve("labels"));
        Files.writeString(site.resolve("manifest.csv"), "file,split\ncase,train\n");
        return site;
    }

    private List<LabelMap> masks(Path site, int size, double spacing, String channel, Plane plane) {
        var settings = new DatasetSettings(
                size,
                Fit.RESIZE,
                0,
                List.of(Modality.parse(channel)),
                spacing,
                plane,
                true,
                OutlineDetail.EXACT,
                true,
                IntensityMapping.PIECEWISE_LINEAR,
                Resampling.LINEAR,
                DicomUnits.DECLARED);
        SiteDataset data = Preparation.of(SiteFolder.open(site), new ClassTable(List.of(0, 1)), settings)
                .onHeap();
        coverage = data.bodyCoverage();
        return IntStream.range(0, data.trainSize())
                .mapToObj(i -> data.sample(i, 0).labels())
                .toList();
    }

    private interface Region {
        boolean contains(int x, int y, int z);
    }

    interface Voxels {
        int at(int x, int y, int z);
    }

    enum Overlay {
        SMALL(2, 8),
        BOLD(5, 8),
        NOISY(4, 8),
        HUGE_AND_TOUCHING(12, 2),
        TOUCHING(2, 52),
        ACROSS(3, 75),
        DARK_ACROSS(2, 85),
        BANNER(4, 0),
        TOUCHING_BANNER(4, 38);

        private final int stroke;
        private final int top;

        Overlay(int stroke, int top) {
            this.stroke = stroke;
            this.top = top;
        }

        Voxels on(Voxels image) {
            return (x, y, z) -> switch (this) {
                case BANNER, TOUCHING_BANNER ->
                    isText(x, y) ? 0 : y >= top && y < top + 6 * stroke ? WHITE : image.at(x, y, z);
                case DARK_ACROSS -> isText(x, y) ? 0 : image.at(x, y, z);
                case NOISY -> isText(x, y) ? WHITE + noise(x, y, z) : image.at(x, y, z);
                default -> isText(x, y) ? WHITE : image.at(x, y, z);
            };
        }

        private boolean isText(int x, int y) {
            int row = Math.floorDiv(y - top, stroke);
            int column = Math.floorDiv(x - 8, stroke);
            return row >= 0 && row < TEXT.size() && TEXT.get(row).startsWith("#", column);
        }
    }
}

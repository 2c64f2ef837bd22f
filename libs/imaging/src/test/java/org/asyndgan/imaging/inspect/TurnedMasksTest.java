package org.asyndgan.imaging.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.prepared.TestImages;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.volume.NiftiWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Noisy cubes and squares with a bright body that lies off every axis of symmetry. */
class TurnedMasksTest {

    private static final int SIDE = 24;
    private static final int PICTURE_SIDE = 96;
    private static final double[] RAS = {1, 0, 0, 0, 0, 1, 0, 0, 0, 0, 3, 0};

    @TempDir
    Path site;

    /** The mask is saved so that the turn restores it. The affines are axial, sagittal and coronal, with flips. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "j,i,k | 1 0 0 0 0 1 0 0 0 0 3 0",
                "j,i,k | -1 0 0 0 0 1 0 0 0 0 3 0",
                "-i,j,k | 0 1 0 0 1 0 0 0 0 0 3 0",
                "-i,-j,k | 1 0 0 0 0 1 0 0 0 0 3 0",
                "j,-i,k | 0 0 3 0 -1 0 0 0 0 1 0 0",
                "i,j,-k | 1 0 0 0 0 1 0 0 0 0 3 0",
                "k,j,i | 1 0 0 0 0 0 -1 0 0 1 0 0",
                "-j,k,i | 1 0 0 0 0 -1 0 0 0 0 1 0"
            })
    void namesTheTurnInTheAxesOfTheFile(String turn, String affine) throws IOException {
        for (int n = 0; n < 3; n++) {
            volume(
                    n,
                    turn,
                    Arrays.stream(affine.split(" "))
                            .mapToDouble(Double::parseDouble)
                            .toArray());
        }

        assertThat(warnings())
                .singleElement()
                .asString()
                .contains("3 of 3 masks", "turn.py " + turn + " " + site + "/labels/*`");
    }

    @Test
    void followsTheAxesOfALabelThatIsStoredDifferentlyFromItsImage() throws IOException {
        volume(0, "i,j,k", RAS);
        // This header reverses j, so the array that fits is the flipped one, and it is saved transposed.
        new NiftiWriter(
                        SIDE,
                        SIDE,
                        SIDE,
                        values(SIDE, SIDE, (i, j, k) -> isInside(0, SIDE, j, SIDE - 1 - i, k) ? 1 : 0))
                .affine(1, 0, 0, 0, 0, -1, 0, SIDE - 1, 0, 0, 3, 0)
                .write(site.resolve("labels/p0.nii"));

        assertThat(warnings()).singleElement().asString().contains("transposed (p0)", "turn.py j,i,k ");

        TestImages.text(site.resolve("dataset.json"), "{\"match_labels_by_index\": true}");
        assertThat(warnings()).singleElement().asString().contains("turn.py j,-i,k ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"j,i,k", "-i,j,k", "i,-j,k", "-j,i,k"})
    void findsTurnedPictures(String turn) {
        IntStream.range(0, 4).forEach(n -> picture(n, turn, 60));

        assertThat(warnings()).singleElement().asString().contains("4 of 4 masks", "turn.py " + turn + " ");
    }

    @Test
    void namesOnlyTheTurnedMaskAmongRightOnes() throws IOException {
        for (int n = 0; n < 5; n++) {
            volume(n, n == 3 ? "i,-j,k" : "i,j,k", RAS);
        }

        assertThat(warnings())
                .singleElement()
                .asString()
                .contains("1 of 5 masks", "flipped (p3)", "turn.py i,-j,k " + site + "/labels/p3.nii`");
    }

    @ParameterizedTest
    @ValueSource(ints = {60, -60, 0})
    void acceptsMasksThatFitOrThatTheImageDoesNotShow(int contrast) {
        IntStream.range(0, 12).forEach(n -> picture(n, "i,j,k", contrast));

        assertThat(warnings()).isEmpty();
    }

    @Test
    void stopsARunUnlessItIsAccepted() throws IOException {
        volume(0, "j,i,k", RAS);
        Inspection inspection = inspection();

        assertThatThrownBy(() -> inspection.requireAccepted(Set.of()))
                .hasMessageContainingAll("--accept turned-masks", "ADG-220");
        inspection.requireAccepted(WarningCode.parse(List.of("turned-masks")));
    }

    private void volume(int n, String turn, double[] affine) throws IOException {
        new NiftiWriter(SIDE, SIDE, SIDE, image(n, SIDE, SIDE, 60))
                .affine(affine)
                .write(site.resolve("images/p" + n + ".nii"));
        new NiftiWriter(SIDE, SIDE, SIDE, mask(n, SIDE, SIDE, turn))
                .affine(affine)
                .write(site.resolve("labels/p" + n + ".nii"));
    }

    private void picture(int n, String turn, int contrast) {
        Map.of("images", image(n, PICTURE_SIDE, 1, contrast), "labels", mask(n, PICTURE_SIDE, 1, turn))
                .forEach((kind, values) -> TestImages.grey(
                        site.resolve(kind + "/p" + n + ".png"),
                        PICTURE_SIDE,
                        Arrays.stream(values).mapToInt(value -> (int) value).toArray()));
    }

    private static double[] image(int n, int side, int depth, int contrast) {
        var random = new Random(n);
        return values(
                side,
                depth,
                (i, j, k) ->
                        100 + random.nextInt(40) + (isInside(n, side, i, j, depth == 1 ? side / 3 : k) ? contrast : 0));
    }

    private static double[] mask(int n, int side, int depth, String turn) {
        return values(side, depth, (i, j, k) -> {
            int[] to = Arrays.stream(turn.split(","))
                    .mapToInt(axis -> {
                        int index = List.of(i, j, k).get("ijk".indexOf(axis.charAt(axis.length() - 1)));
                        return axis.startsWith("-") ? side - 1 - index : index;
                    })
                    .toArray();
            return isInside(n, side, to[0], to[1], depth == 1 ? side / 3 : to[2]) ? 1 : 0;
        });
    }

    private static boolean isInside(int n, int side, int i, int j, int k) {
        double x = ((double) i / side - 0.25 - 0.01 * n) / 0.18;
        double y = ((double) j / side - 0.6) / 0.3;
        double z = ((double) k / side - 0.35) / 0.24;
        return x * x + y * y + z * z < 1;
    }

    private static double[] values(int side, int depth, Voxel voxel) {
        return IntStream.range(0, side * side * depth)
                .mapToDouble(p -> voxel.at(p % side, p / side % side, p / side / side))
                .toArray();
    }

    private Inspection inspection() {
        DatasetFolder folder = DatasetFolder.open(site);
        return Inspection.of(folder, DatasetSummary.of(folder));
    }

    private List<Warning> warnings() {
        return inspection().warnings().stream()
                .filter(warning -> warning.code() == WarningCode.TURNED_MASKS)
                .toList();
    }

    private interface Voxel {
        double at(int i, int j, int k);
    }
}

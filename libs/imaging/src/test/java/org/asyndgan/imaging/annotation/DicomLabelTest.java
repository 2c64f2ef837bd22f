package org.asyndgan.imaging.annotation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.imaging.annotation.DrawnScan.Frame;
import org.asyndgan.imaging.dicom.DataSetBuilder;
import org.asyndgan.imaging.dicom.Tag;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.volume.Slices;
import org.asyndgan.imaging.volume.VolumeFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DicomLabelTest {

    private static final Map<String, Integer> CLASSES = Map.of("wall", 1, "R\u00fcckenmark", 2);

    private DrawnScan scan = DrawnScan.of(1, 7, 7, 3);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(doubles = {0, 17, 40})
    void aContourInsideAnotherIsAHoleAndOneInsideThatAnIsland(double tilt) throws IOException {
        scan = scan.tilted(tilt);

        List<String> rows =
                slice(1, contours(scan.box(2, 0, 0, 6, 6), scan.box(2, 1, 1, 5, 4), scan.box(2, 3, 2, 3, 3)));

        assertThat(rows).containsExactly("1111111", "1000001", "1001001", "1001001", "1000001", "1111111", "1111111");
    }

    @ParameterizedTest
    @ValueSource(doubles = {60, 90, 180})
    void aContourMarksTheSameVoxelsInAScanThatIsShownTurned(double tilt) throws IOException {
        scan = scan.tilted(tilt);
        Slices slices = Slices.read(List.of(scan.write(folder.resolve("ct"), (x, y) -> 10 * x + y)), Optional.empty());

        RawImage label =
                slices.labels(DrawnScan.save(contours(scan.box(2, 0, 1, 1, 2)), folder.resolve("RS")), CLASSES);

        float[][] voxels = slices.channels().getFirst();
        assertThat(IntStream.range(0, label.size())
                        .filter(p -> label.at(p) == 1)
                        .mapToObj(p -> voxels[p / 49][p % 49]))
                .containsExactlyInAnyOrder(1f, 2f, 11f, 12f);
    }

    @Test
    void aKeyholeContourLeavesItsHoleAndNoSlit() throws IOException {
        DataSetBuilder keyhole = scan.contour(
                0, 0.5, 0.5, 3, 0.5, 3, 1.5, 1.5, 1.5, 1.5, 3.5, 4.5, 3.5, 4.5, 1.5, 3, 1.5, 3, 0.5, 5.5, 0.5, 5.5, 4.5,
                0.5, 4.5);

        assertThat(slice(0, contours(keyhole)))
                .containsExactly("0000000", "0111110", "0100010", "0100010", "0111110", "0000000", "0000000");
    }

    @Test
    void aVoxelCountsIfItsCentreIsInsideAndWhatLiesBesideTheScanIsCut() throws IOException {
        assertThat(slice(0, contours(scan.contour(0, -9, -9, 12.5, -9, -9, 12.5))))
                .containsExactly("1111000", "1110000", "1100000", "1000000", "0000000", "0000000", "0000000");
    }

    @Test
    void contoursFindTheirSlicesWhereThoseAreUneven() throws IOException {
        scan = scan.withHeights(0.0, 1.0, 2.0, 7.0, 12.0);
        DataSetBuilder label = contours(scan.box(2.04, 0, 0, 1, 0), scan.box(12, 0, 0, 3, 0));

        assertThat(List.of(slice(1, label), slice(2, label), slice(3, label), slice(4, label)))
                .extracting(List::getFirst)
                .containsExactly("0000000", "1100000", "0000000", "1111000");
    }

    @ParameterizedTest
    @CsvSource({"1, do not lie in the slices", "6, beyond the first or last slice", "-2, beyond the first or last slice"
    })
    void contoursOfOtherSlicesAreRefused(double mm, String reason) {
        assertThatThrownBy(() -> slice(0, contours(scan.box(mm, 1, 1, 2, 2))))
                .hasMessageContainingAll("ADG-205", "\"wall\"", reason);
    }

    @Test
    void pointsAndUnusedNamesAreNoStructuresAndNamesKeepTheirLetters() throws IOException {
        DataSetBuilder point = scan.contour(0, 1, 1).text(Tag.CONTOUR_TYPE, "POINT");
        Path file = DrawnScan.save(
                scan.structureSet(Map.of(
                        "iso",
                        List.of(point),
                        "unused",
                        List.of(),
                        "R\u00fcckenmark",
                        List.of(scan.box(0, 1, 1, 2, 2)))),
                folder.resolve("RS"));

        assertThat(VolumeFiles.segmentNames(file)).containsExactly("R\u00fcckenmark");
    }

    @Test
    void aStructureSetWithoutStructuresIsAnEmptyLabel() throws IOException {
        assertThat(slice(0, scan.structureSet(Map.of()))).containsOnly("0000000");
    }

    @Test
    void theContoursOfAnotherPatientAreRefusedEvenIfTheyFit() {
        DrawnScan other = DrawnScan.of(2, 7, 7, 3);

        assertThatThrownBy(() -> slice(0, other.structureSet(Map.of("wall", List.of(other.box(0, 1, 1, 2, 2))))))
                .hasMessageContainingAll("ADG-205", "another study, series and frame of reference");
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 17})
    void binaryFramesAreFoundByTheirPositionsWhateverTheirOrderAndDirection(double tilt) throws IOException {
        scan = scan.tilted(tilt);
        DataSetBuilder label = scan.segmentation(
                "BINARY",
                List.of("R\u00fcckenmark", "wall"),
                new Frame(2, 4, (x, y) -> y == 0 && x < 2 ? 1 : 0),
                new Frame(1, 0, (x, y) -> y == 0 && x == 3 ? 1 : 0),
                new Frame(1, 4, (x, y) -> y == 0 && x == 6 ? 1 : 0));

        assertThat(List.of(slice(0, label), slice(1, label), slice(2, label)))
                .extracting(List::getFirst)
                .containsExactly("0002000", "0000000", "1100002");
    }

    @Test
    void aFractionalSegmentHasThePixelsWithAtLeastHalf() throws IOException {
        DataSetBuilder label = scan.segmentation("FRACTIONAL", List.of("wall"), new Frame(1, 0, (x, _) -> 47 + x))
                .unsigned(Tag.MAX_FRACTIONAL_VALUE, 100);

        assertThat(slice(0, label)).containsOnly("0001111");
    }

    @Test
    void aLabelMapHoldsTheNumbersOfItsSegments() throws IOException {
        DataSetBuilder label =
                scan.segmentation("LABELMAP", List.of("R\u00fcckenmark", "wall"), new Frame(0, 2, (x, _) -> x % 3));

        assertThat(slice(1, label)).containsOnly("0210210");
    }

    @Test
    void segmentsOnAnotherGridAreRefused() {
        var frame = new Frame(1, 0, (_, _) -> 1);

        assertThatThrownBy(() -> slice(
                        0,
                        scan.segmentation("BINARY", List.of("wall"), frame)
                                .item(Tag.FUNCTIONAL_GROUPS, scan.plane(0.75, 0.25))))
                .hasMessageContainingAll("ADG-205", "another spacing");
        assertThatThrownBy(() -> slice(0, scan.segmentation("BINARY", List.of("wall"), new Frame(1, 1, (_, _) -> 1))))
                .hasMessageContainingAll("ADG-205", "between the voxels");
        assertThatThrownBy(() -> slice(0, scan.segmentation("HEIGHTMAP", List.of("wall"), frame)))
                .hasMessageContainingAll("ADG-206", "HEIGHTMAP");
    }

    private DataSetBuilder contours(DataSetBuilder... contours) {
        return scan.structureSet(Map.of("wall", List.of(contours)));
    }

    /** The label values of one of the scan's files. */
    private List<String> slice(int k, DataSetBuilder label) throws IOException {
        Slices slices = Slices.read(List.of(scan.write(folder.resolve("ct"))), Optional.empty());
        RawImage values = slices.labels(DrawnScan.save(label, folder.resolve("label")), CLASSES);
        // The scan's own values tell where its voxels went.
        float[] voxels = slices.channels().getFirst()[0];
        assertThat(voxels[slices.voxelGrid().index(2, 3, 0) % voxels.length]).isEqualTo(1 + 2 + 3);
        return IntStream.range(0, scan.height())
                .mapToObj(j -> IntStream.range(0, scan.width())
                        .mapToObj(i ->
                                Integer.toString(values.at(slices.voxelGrid().index(i, j, k))))
                        .collect(Collectors.joining()))
                .toList();
    }
}

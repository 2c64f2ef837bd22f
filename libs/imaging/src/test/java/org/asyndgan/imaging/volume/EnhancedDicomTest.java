package org.asyndgan.imaging.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.asyndgan.imaging.volume.DicomExamples.FRAMES;
import static org.asyndgan.imaging.volume.DicomExamples.FRAME_CONTENT;
import static org.asyndgan.imaging.volume.DicomExamples.SOP_CLASS;
import static org.asyndgan.imaging.volume.DicomExamples.enhanced;
import static org.asyndgan.imaging.volume.DicomExamples.frame;
import static org.asyndgan.imaging.volume.DicomExamples.withTable;
import static org.asyndgan.imaging.volume.DicomWriter.item;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.imaging.layout.ScanTree;
import org.asyndgan.imaging.volume.DicomScan.Source;
import org.asyndgan.imaging.volume.VolumeFormat.Use;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class EnhancedDicomTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"a.dcm", "IM0001"})
    void oneFileIsAVolumeWhoseFramesAreSortedByPosition(String name) throws IOException {
        Path file = enhanced("CT", frame(9), frame(3), frame(6)).write(folder.resolve(name));

        Volume volume = VolumeFiles.read(file, Use.IMAGE).getFirst();

        assertThat(volume.voxels()).containsExactly(-980, -979, -970, -969, -990, -989);
        assertThat(volume.geometry().at(new int[] {1, 0, 2})).containsExactly(-99.75, -90, 9);
        assertThat(DicomScan.in(file).getFirst().sources())
                .extracting(Source::frame)
                .containsExactly(2, 3, 1);
    }

    @Test
    void aFramesOwnRescalingOverridesTheSharedOne() throws IOException {
        enhanced("MR", frame(1), frame(2).sequence(0x00289145, item().rescale(2, 5)))
                .write(folder.resolve("a"));

        assertThat(voxels()).containsExactly(List.of(-990f, -989f, 45f, 47f));
    }

    @Test
    void aVolumeMayBeSpreadOverFiles() throws IOException {
        enhanced("CT", frame(3), frame(4)).write(folder.resolve("a"));
        enhanced("CT", frame(2)).write(folder.resolve("b"));

        assertThat(DicomScan.in(folder).getFirst().sources())
                .containsExactly(
                        new Source(folder.resolve("b"), 1),
                        new Source(folder.resolve("a"), 1),
                        new Source(folder.resolve("a"), 2));
    }

    @Test
    void theSlicesOfAClassicSeriesHaveNoFrameNumbers() throws IOException {
        Path upper = new DicomWriter(2, 1, 7).write(folder.resolve("a"));
        Path lower = new DicomWriter(1, 1, 7).write(folder.resolve("b"));

        assertThat(DicomScan.in(folder).getFirst().sources())
                .containsExactly(new Source(lower, 0), new Source(upper, 0));
    }

    static Stream<Named<BiFunction<DicomWriter, Integer, DicomWriter>>> repetitions() {
        return Stream.of(
                Named.of(
                        "stack",
                        (frame, n) -> frame.sequence(FRAME_CONTENT, item().text(0x00209056, "SH", n.toString()))),
                Named.of("time", (frame, n) -> frame.sequence(FRAME_CONTENT, item().longs(0x00209128, n))),
                Named.of("dimension", (frame, n) -> frame.sequence(FRAME_CONTENT, item().longs(0x00209157, 1, n))),
                Named.of("echo", (frame, n) -> frame.sequence(0x00189114, item().real(0x00189082, 2.4 * n))),
                Named.of(
                        "legacy echo",
                        (frame, n) -> frame.sequence(0x00209171, item().text(0x00180086, "IS", n.toString()))));
    }

    @ParameterizedTest
    @MethodSource("repetitions")
    void interleavedVolumesAreToldApart(BiFunction<DicomWriter, Integer, DicomWriter> mark) throws IOException {
        enhanced(
                        "MR",
                        mark.apply(frame(1), 1),
                        mark.apply(frame(1), 2),
                        mark.apply(frame(2), 1),
                        mark.apply(frame(2), 2))
                .write(folder.resolve("a"));

        assertThat(voxels()).containsExactly(List.of(-990f, -989f, -970f, -969f), List.of(-980f, -979f, -960f, -959f));
    }

    @Test
    void eachStackOfAFileIsACaseToSegment() throws IOException {
        Path file = enhanced(
                        "MR",
                        frame(1).sequence(FRAME_CONTENT, item().text(0x00209056, "SH", "1")),
                        frame(2).sequence(FRAME_CONTENT, item().text(0x00209056, "SH", "2")))
                .write(folder.resolve("a.dcm"));

        assertThat(ScanTree.of(file, folder.resolve("out"), false).cases())
                .extracting(one -> one.files().name())
                .containsExactly("a-a", "a-a-frame2");
        assertThatThrownBy(() -> VolumeFiles.read(file, Use.IMAGE))
                .hasMessageContainingAll("2 scans", "-s y", "ADG-206");
    }

    @Test
    void aFileWithoutAnExtensionIsOneCaseWithItsFolder() throws IOException {
        enhanced("MR", frame(1), frame(2)).write(folder.resolve("p/IM1"));

        assertThat(ScanTree.of(folder, folder.resolve("out"), false).cases())
                .extracting(one -> one.files().name())
                .containsExactly("p");
    }

    @Test
    void framesThatNothingTellsApartAreRefused() throws IOException {
        enhanced("MR", frame(1), frame(1)).write(folder.resolve("a"));

        assertThatThrownBy(this::voxels)
                .hasMessageContainingAll("a (frame 1) and a (frame 2) have the same position", "ADG-206");
    }

    @Test
    void framesWithoutAnyPositionKeepTheirOrder() throws IOException {
        enhanced("MR", frame(2), frame(1)).without(0x52009229, 0x52009230).write(folder.resolve("a"));

        assertThat(voxels()).containsExactly(List.of(10f, 11f, 20f, 21f));
    }

    @Test
    void aFrameWithoutItsGroupsIsRefused() throws IOException {
        enhanced("MR", frame(1), frame(2)).text(FRAMES, "IS", "3").write(folder.resolve("a"));

        assertThatThrownBy(this::voxels).hasMessageContainingAll("3 frames, but describes 2", "ADG-206");
    }

    @Test
    void aModalityLutIsApplied() throws IOException {
        withTable(0, 1, 2, 3, 4).write(folder.resolve("a"));

        assertThat(voxels()).containsExactly(List.of(100f, 100f, 400f, 900f, 900f));
    }

    @Test
    void aMosaicIsRefusedByName() throws IOException {
        new DicomWriter(1, 2, 1, 2)
                .text(0x00080008, "CS", "ORIGINAL\\PRIMARY\\M\\MOSAIC")
                .write(folder.resolve("a"));

        assertThatThrownBy(this::voxels).hasMessageContainingAll("mosaic", "dcm2niix", "'" + folder + "'`");
    }

    @Test
    void aParametricMapIsRefusedByName() throws IOException {
        enhanced("MR", frame(1))
                .text(SOP_CLASS, "UI", "1.2.840.10008.5.1.4.1.1.30")
                .write(folder.resolve("a"));

        assertThatThrownBy(this::voxels).hasMessageContainingAll("parametric map", "ADG-206");
    }

    private List<List<Float>> voxels() {
        return DicomScan.in(folder).stream()
                .map(scan -> DicomSeries.read(scan, Use.IMAGE).voxels())
                .map(voxels -> IntStream.range(0, voxels.length)
                        .mapToObj(i -> voxels[i])
                        .toList())
                .toList();
    }
}

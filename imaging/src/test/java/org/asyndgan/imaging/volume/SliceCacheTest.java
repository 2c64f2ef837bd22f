package org.asyndgan.imaging.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.imaging.dataset.CaseFiles;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.PngFile;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data sets of nnU-Net with volumes, read without an import. */
class SliceCacheTest {

    private static final int SIDE = 8;

    @TempDir
    private Path folder;

    private Path mercy;
    private final List<ImportReport> cuts = new ArrayList<>();

    @BeforeEach
    void writesTwoPatientsOfTwoSlices() throws IOException {
        mercy = folder.resolve("data/Dataset001_Mercy");
        patient("Tr", "p_1", 2);
        patient("Tr", "p_2", 2);
        Files.writeString(
                mercy.resolve("dataset.json"),
                """
                {"channel_names": {"0": "T2"}, "labels": {"background": 0, "tumour": 1}, "numTraining": 2,
                 "file_ending": ".nii"}
                """);
    }

    @Test
    void aSiteHasTheSlicesOfItsVolumes() throws IOException {
        patient("Ts", "p_3", 1);

        SiteFolder site = SiteFolder.open(read(mercy));

        assertThat(site.name()).isEqualTo("mercy");
        assertThat(site.cases(Split.TRAIN))
                .extracting(CaseFiles::patient)
                .containsExactly(Optional.of("p_1"), Optional.of("p_1"), Optional.of("p_2"), Optional.of("p_2"));
        assertThat(site.cases(Split.TEST)).extracting(CaseFiles::patient).containsExactly(Optional.of("p_3"));
        assertThat(site.classNames()).isEqualTo(Map.of(0, "background", 1, "tumour"));
        assertThat(site.skipped().description()).isEmpty();
    }

    @Test
    void volumesAreCutOnceAndAgainWhenTheyAreOthers() throws IOException {
        read(mercy);
        read(mercy);
        assertThat(cuts).extracting(ImportReport::slices).containsExactly(4);

        patient("Tr", "p_4", 3);
        read(mercy);

        assertThat(cuts).extracting(ImportReport::slices).containsExactly(4, 7);
    }

    @Test
    void sitesBesideThemAreReadAsTheyAre() {
        int[] image = IntStream.range(0, SIDE * SIDE).toArray();
        PngFile.write(folder.resolve("data/north/images/a.png"), image, 1, SIDE, SIDE);
        PngFile.write(folder.resolve("data/north/labels/a.png"), image, 1, SIDE, SIDE);

        DatasetFolder data = DatasetFolder.open(read(folder.resolve("data")));

        assertThat(data.sites()).extracting(SiteFolder::name).containsExactly("mercy", "north");
        assertThat(data.sites()).extracting(site -> site.cases().size()).containsExactly(4, 1);
        assertThat(read(folder.resolve("data/north"))).isEqualTo(folder.resolve("data/north"));
    }

    @Test
    void severalChannelsACaseAreRefused() throws IOException {
        Files.copy(mercy.resolve("imagesTr/p_2_0000.nii"), mercy.resolve("imagesTr/p_2_0001.nii"));

        assertThatThrownBy(() -> read(mercy))
                .hasMessageStartingWith("Image " + mercy.resolve("imagesTr/p_2_0001.nii") + " is an additional channel"
                        + " of case p_2");
    }

    private Path read(Path data) {
        return SliceCache.of(data, folder.resolve("slices"), cuts::add);
    }

    private void patient(String ending, String name, int slices) throws IOException {
        double[] voxels =
                IntStream.range(0, SIDE * SIDE * slices).asDoubleStream().toArray();
        double[] classes = IntStream.range(0, voxels.length)
                .mapToDouble(p -> p % SIDE < 3 ? 1 : 0)
                .toArray();
        Path image = Files.createDirectories(mercy.resolve("images" + ending)).resolve(name + "_0000.nii");
        Path label = Files.createDirectories(mercy.resolve("labels" + ending)).resolve(name + ".nii");
        new NiftiWriter(SIDE, SIDE, slices, voxels).write(image);
        new NiftiWriter(SIDE, SIDE, slices, classes).write(label);
    }
}

package org.asyndgan.imaging.patients;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.Raster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.FileList;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.Modality;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NearDuplicatesTest {

    private static final int SIDE = 64;

    @TempDir
    Path site;

    @Test
    void framesUnderUnrelatedNamesCountAsOnePatientEverywhere() throws IOException {
        for (int i = 0; i < 60; i++) {
            write("picture" + i, i % 3, i / 3 % 3, 30);
        }
        DatasetFolder folder = DatasetFolder.open(site);
        SiteFolder opened = folder.sites().get(0);
        DatasetSummary summary = DatasetSummary.of(folder);

        Map<String, List<CaseFiles>> groups = opened.cases().stream().collect(Collectors.groupingBy(CaseFiles::group));
        assertThat(groups.values())
                .hasSize(3)
                .allSatisfy(frames -> assertThat(frames)
                        .hasSize(20)
                        .extracting(CaseFiles::split)
                        .containsOnly(frames.get(0).split()));
        int trainingPatients = opened.cases(Split.TRAIN).size() / 20;
        assertThat(summary.sites().get(0).profile().patients()).isEqualTo(trainingPatients);
        SiteDataset loaded = Preparation.of(opened, summary.classes(), DatasetSettings.resized(SIDE, Modality.GREY))
                .onHeap();
        assertThat(loaded.imagesByPatient()).hasSize(trainingPatients);
        assertThat(loaded.patients()).as("a guess is not a patient id").isEmpty();
        assertThat(FileList.of(site, Sha256::ofFile, HeldOut.FIFTH)
                        .open(site.resolve("links"))
                        .cases())
                .isEqualTo(opened.cases());
        assertThat(report()).contains("60 pictures form 3 groups");
    }

    @Test
    void strangersWithTheSameBrightFrameStayApart() {
        for (int i = 0; i < 20; i++) {
            write("picture" + i, i, 0, 0);
        }

        assertThat(SiteFolder.open(site).cases()).extracting(CaseFiles::group).doesNotHaveDuplicates();
    }

    @Test
    void onlyAlmostEqualPicturesOverruleIds() throws IOException {
        write("a", 0, 0, 0);
        write("b", 0, 0, 4);
        write("c", 0, 0, 90);
        write("d", 1, 0, 0);
        assertThat(SiteFolder.open(site).cases()).extracting(CaseFiles::group).containsExactly("a", "a", "a", "d");

        Files.write(
                site.resolve("manifest.csv"),
                List.of("file,patient,split", "a,p1,train", "b,p2,test", "c,p3,train", "d,p2,test"));

        assertThat(SiteFolder.open(site).cases()).extracting(CaseFiles::group).containsExactly("p1", "p1", "p3", "p1");
        assertThat(report()).contains("1 of them both in and outside the test set");
    }

    @Test
    void findsARotatedCopy() throws IOException {
        write("a", 0, 0, 0);
        write("b", 1, 0, 0);
        Raster original = ImageIO.read(site.resolve("images/a.png").toFile()).getRaster();
        int[] rotated = IntStream.range(0, SIDE * SIDE)
                .map(p -> original.getSample(p / SIDE, SIDE - 1 - p % SIDE, 0))
                .toArray();
        PngFile.write(site.resolve("images/b.png"), rotated, 1, SIDE, SIDE);

        assertThat(SiteFolder.open(site).cases()).extracting(CaseFiles::group).containsExactly("a", "a");
    }

    private String report() {
        DatasetFolder folder = DatasetFolder.open(site);
        return Inspection.of(folder, DatasetSummary.of(folder)).findings().toString();
    }

    /** Writes a patient's texture of 128 grey levels inside a white frame, with uniform noise of so many levels. */
    private void write(String name, int patient, int shift, int noise) {
        int[] texture =
                new SplittableRandom(patient).ints(SIDE * SIDE + shift, 0, 128).toArray();
        var random = new SplittableRandom(name.hashCode());
        int[] pixels = IntStream.range(0, SIDE * SIDE)
                .map(p -> p % SIDE < 3 || p / SIDE < 3 ? 255 : texture[p + shift] + random.nextInt(noise + 1))
                .toArray();
        int[] labels = IntStream.range(0, SIDE * SIDE)
                .map(p -> p / SIDE / 8 == 3 ? 1 : 0)
                .toArray();
        PngFile.write(site.resolve("images/" + name + ".png"), pixels, 1, SIDE, SIDE);
        PngFile.write(site.resolve("labels/" + name + ".png"), labels, 1, SIDE, SIDE);
    }
}

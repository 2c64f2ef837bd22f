package org.asyndgan.imaging.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.annotation.DrawnScan;
import org.asyndgan.imaging.patients.HeldOut;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.volume.Plane;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OverlapOrderTest {

    private static final int KIDNEY = 4 * 4;

    @TempDir
    private Path folder;

    /** The tumour covers the kidney's first pixel, and in most patients is larger than it. */
    @BeforeEach
    void drawPatients() throws IOException {
        for (int id = 0; id < 6; id++) {
            DrawnScan scan = DrawnScan.of(id, 12, 12, 2);
            Path site = folder.resolve(id < 3 ? "north" : "south");
            scan.write(site.resolve("p" + id));
            int first = id < 2 ? 5 : 0;
            DrawnScan.save(
                    scan.structureSet(Map.of(
                            "cyst", List.of(scan.box(0, 9, 9, 9, 9)),
                            "kidney", List.of(scan.box(0, 6, 6, 9, 9)),
                            "tumour", List.of(scan.box(0, first, first, 6, 6)))),
                    site.resolve("p" + id + "/RS"));
        }
    }

    @Test
    void lesionsWinOverTheirOrganInAllCasesOfAllSites() {
        List<SiteFolder> sites = DatasetFolder.open(folder).sites();

        assertThat(sites.stream().flatMap(OverlapOrderTest::kidneys)).hasSize(6).containsOnly(KIDNEY - 2);
    }

    @Test
    void datasetJsonCanPutClassesFirst() throws IOException {
        Files.writeString(folder.resolve("dataset.json"), "{\"overlap_order\": [\"Cyst\", \"kidney\"]}");
        assertThat(kidneys(SiteFolder.open(folder))).containsOnly(KIDNEY - 1);

        Files.writeString(folder.resolve("dataset.json"), "{\"overlap_order\": [\"liver\"]}");
        assertThatThrownBy(() -> SiteFolder.open(folder)).hasMessageContainingAll("ADG-221", "\"liver\"");
    }

    @Test
    void aListOfFilesKeepsItsOrderAndOneWithoutAnOrderKeepsItsTextAndItsLabels() throws IOException {
        String json = FileList.of(folder, Sha256::ofFile, HeldOut.FIFTH).toJson();
        String earlier = json.replace(",\"overlapOrder\":[\"cyst\",\"tumour\",\"kidney\"]", "");
        assertThat(earlier).doesNotContain("overlapOrder");

        assertThat(kidneys(FileList.fromJson(json, folder, Sha256::ofFile).open(folder)))
                .containsOnly(KIDNEY - 2);
        FileList list = FileList.fromJson(earlier, folder, Sha256::ofFile);
        assertThat(list.toJson()).isEqualTo(earlier);
        assertThat(kidneys(list.open(folder))).containsExactly(14, 14, 15, 15, 15, 15);
    }

    private static Stream<Integer> kidneys(SiteFolder site) {
        return site.cases().stream()
                .map(files -> LoadedCase.read(site, files, site.labelReader(), Plane.AXIAL)
                        .label()
                        .histogram()[2]);
    }
}

package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.imaging.dataset.CaseFiles;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.LabelMapping;
import org.asyndgan.imaging.dataset.PngFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LesionSizeSplitTest {

    @TempDir
    private Path root;

    private final StringBuilder manifest = new StringBuilder("site,file,patient,split\n");

    /** Lesion pixels per patient: mercy/p 3 + 4, mercy/q 2, trinity/p 5, trinity/r 1. */
    @BeforeEach
    void writeSites() throws IOException {
        add("mercy", "a", "p", "train", 3);
        add("mercy", "b", "p", "train", 4);
        add("mercy", "c", "q", "train", 2);
        add("mercy", "d", "t", "test", 9);
        add("trinity", "e", "p", "train", 5);
        add("trinity", "f", "r", "train", 1);
        Files.writeString(root.resolve("manifest.csv"), manifest);
    }

    @Test
    void groupsWholePatientsAcrossSitesAndLeavesTheTestCases() {
        DatasetFolder split = LesionSizeSplit.of(DatasetFolder.open(root), 2);

        assertThat(split.sites())
                .map(site ->
                        site.name() + site.cases().stream().map(CaseFiles::name).toList())
                .containsExactly("mercy[d]", "size-01[f, c]", "size-02[e, a, b]");
    }

    @Test
    void refusesMoreSitesThanPatients() {
        assertThatThrownBy(() -> LesionSizeSplit.of(DatasetFolder.open(root), 5))
                .hasMessageContaining("4 training patients into 5 sites");
    }

    @Test
    void refusesASiteWithoutLesions() throws IOException {
        add("trinity", "g", "healthy", "train", 0);
        Files.writeString(root.resolve("manifest.csv"), manifest);
        DatasetFolder folder = DatasetFolder.open(root);

        assertThatThrownBy(() -> LesionSizeSplit.of(folder, 3)).hasMessageContaining("size-01 would have no lesion");
        assertThat(LesionSizeSplit.of(folder, 2).trainingSites()).hasSize(2);
    }

    @Test
    void refusesSitesWhoseLabelsAreMappedDifferently() {
        DatasetFolder mapped = DatasetFolder.open(root).with(LabelMapping.parse(List.of("mercy:255=1")));

        assertThatThrownBy(() -> LesionSizeSplit.of(mapped, 2)).hasMessageContaining("--label-map");
    }

    private void add(String site, String name, String patient, String split, int lesion) {
        int[] pixels = IntStream.range(0, 16).map(p -> p < lesion ? 255 : 0).toArray();
        PngFile.write(root.resolve(site + "/images/" + name + ".png"), pixels, 1, 4, 4, true);
        PngFile.write(root.resolve(site + "/labels/" + name + ".png"), pixels, 1, 4, 4, true);
        manifest.append(String.join(",", site, name + ".png", patient, split)).append('\n');
    }
}

package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.PngFile;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrossValidationTest {

    @TempDir
    private Path root;

    private final StringBuilder manifest = new StringBuilder("file,site,patient,split\n");

    @Test
    void testsEveryPatientOnceAndBalancesSitesAndFolds() throws IOException {
        add("a", "train", 5);
        add("a", "test", 2);
        add("a", "validation", 1);
        add("b", "train", 4);
        add("external", "test", 1);

        List<String> tested = new ArrayList<>();
        for (DatasetFolder fold : CrossValidation.folds(DatasetFolder.open(root), 3)) {
            SiteFolder a = fold.sites().get(0);
            assertThat(a.patients(Split.TEST))
                    .hasSizeBetween(2, 3)
                    .doesNotContainAnyElementsOf(a.patients(Split.TRAIN));
            assertThat(a.cases()).hasSize(16);
            assertThat(a.patients(Split.VALIDATION)).hasSize(1);
            assertThat(fold.trainingSites()).extracting(SiteFolder::name).containsExactly("a", "b");
            List<String> ofFold = fold.sites().stream()
                    .flatMap(site -> site.patients(Split.TEST).stream())
                    .toList();
            assertThat(ofFold).hasSize(4);
            tested.addAll(ofFold);
        }
        assertThat(tested).hasSize(12).doesNotHaveDuplicates();
    }

    @Test
    void refusesFoldsWithoutTestOrTrainingPatients() throws IOException {
        add("a", "train", 2);
        add("b", "train", 1);
        DatasetFolder data = DatasetFolder.open(root);

        assertThatThrownBy(() -> CrossValidation.folds(data, 1)).hasMessageContaining("--folds 1");
        assertThatThrownBy(() -> CrossValidation.folds(data, 4)).hasMessageContaining("patients, 3");
        assertThatThrownBy(() -> CrossValidation.folds(data, 2)).hasMessageContaining("Site b");
    }

    /** Adds patients with two pictures each. */
    private void add(String site, String split, int patients) throws IOException {
        for (int i = 0; i < 2 * patients; i++) {
            String file = split + i + ".png";
            for (String kind : List.of("images", "labels")) {
                PngFile.write(root.resolve(site).resolve(kind).resolve(file), new int[1], 1, 1, 1, false);
            }
            manifest.append(String.join(",", file, site, site + split + (i / 2), split))
                    .append('\n');
        }
        Files.writeString(root.resolve("manifest.csv"), manifest);
    }
}

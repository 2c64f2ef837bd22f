package org.asyndgan.imaging.names;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.TestImages;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SiteNameTest {

    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource({
        "UCSF, ucsf",
        "St. Mary (2024), st-mary-2024",
        "Gießen Süd, giessen-sud",
        "_Site_A, site_a",
        "a--b-, a--b-"
    })
    void followsFromTheFolderAlsoInALabelMapping(String folder, String name) {
        TestImages.site(root.resolve(folder), 1);
        LabelMapping mapping = LabelMapping.parse(List.of(folder + ":255=1", folder + ":2=unlabelled"));

        SiteFolder site = DatasetFolder.open(root).with(mapping).sites().get(0);

        assertThat(site.name()).isEqualTo(name);
        assertThat(site.labelMapping()).hasToString("255=1,2=unlabelled");
        assertThat(SiteFolder.open(root.resolve(folder)).name()).isEqualTo(name);
    }

    @Test
    void isCutToTheMaximumLength() {
        assertThat(SiteName.of("A".repeat(70))).isEqualTo("a".repeat(60));
    }

    @Test
    void aManifestFindsAFolderWhoseAccentsAreDecomposed() {
        Path folder = root.resolve("Ko\u0308ln");
        TestImages.site(folder, 1);
        TestImages.text(root.resolve("manifest.csv"), "file,site,split", "00.png,Köln,validation");

        assertThat(List.of(DatasetFolder.open(root).sites().get(0), SiteFolder.open(folder)))
                .allMatch(site -> site.name().equals("koln")
                        && site.cases(Split.VALIDATION).size() == 1);
    }

    @Test
    void mustDifferBetweenFolders() {
        TestImages.site(root.resolve("St Mary"), 1);
        TestImages.site(root.resolve("st-mary"), 1);

        assertThatThrownBy(() -> DatasetFolder.open(root)).hasMessageContainingAll("St Mary", "st-mary", "ADG-218");
    }
}

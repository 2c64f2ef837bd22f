package org.asyndgan.imaging.volume;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.Split;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DicomPatientsTest {

    private static final int PATIENT_ID = 0x00100020;

    @TempDir
    private Path folder;

    @Test
    void theSeriesOfOnePersonAreOnePatient() throws IOException {
        SiteFolder site = fifteenSeriesOf(3);

        assertThat(site.patients(Split.TRAIN)).hasSize(2).noneMatch(name -> name.contains("person"));
        assertThat(site.cases(Split.TEST)).hasSize(5);
        assertThat(site.arePatientsAssumed()).isFalse();
    }

    @Test
    void oneIdForEveryoneIsIgnored() throws IOException {
        SiteFolder site = fifteenSeriesOf(1);

        assertThat(site.patients(Split.TRAIN)).hasSize(12);
        assertThat(site.arePatientsAssumed()).isTrue();
    }

    @Test
    void aSeriesWithoutAPatientInTheManifestJoinsThePatientWithItsId() throws IOException {
        fifteenSeriesOf(3);
        var manifest = new StringBuilder("file,patient,split\nvisit0,zoe,test\n");
        for (int i = 1; i < 15; i++) {
            manifest.append("visit").append(i).append(",,train\n");
        }
        Files.writeString(folder.resolve("mercy/manifest.csv"), manifest);

        assertThat(SiteFolder.open(folder.resolve("mercy")).patients(Split.TRAIN))
                .hasSize(3)
                .contains("zoe");
    }

    @Test
    void anIdThatTheManifestGivesToSeveralPatientsJoinsNobody() throws IOException {
        fifteenSeriesOf(3);
        var manifest = new StringBuilder("file,patient,split\n");
        for (int i = 0; i < 15; i++) {
            manifest.append("visit" + i + "," + Map.of(0, "zoe", 3, "amy").getOrDefault(i, "") + ",train\n");
        }
        Files.writeString(folder.resolve("mercy/manifest.csv"), manifest);

        SiteFolder site = SiteFolder.open(folder.resolve("mercy"));

        assertThat(site.patients(Split.TRAIN)).contains("zoe", "amy", "visit6");
    }

    @Test
    void aCaseWithoutAPatientInTheManifestJoinsThePatientInItsName() throws IOException {
        for (String kind : List.of("images", "labels")) {
            for (String name : List.of("sub-01_ses-1", "sub-01_ses-2")) {
                Path series = Files.createDirectories(folder.resolve("mercy/" + kind + "/" + name));
                new DicomWriter(1, 2, 0, 1, 1, 0).write(series.resolve("1.dcm"));
            }
        }
        Files.writeString(
                folder.resolve("mercy/manifest.csv"),
                "file,patient,split\nsub-01_ses-1,zoe,train\nsub-01_ses-2,,train\n");

        assertThat(SiteFolder.open(folder.resolve("mercy")).patients(Split.TRAIN))
                .containsExactly("zoe");
    }

    private SiteFolder fifteenSeriesOf(int people) throws IOException {
        for (String kind : List.of("images", "labels")) {
            for (int i = 0; i < 15; i++) {
                Path series = Files.createDirectories(folder.resolve("mercy/" + kind + "/visit" + i));
                new DicomWriter(1, 2, 0, 1, 1, 0)
                        .text(PATIENT_ID, "LO", "person" + i % people)
                        .write(series.resolve("1.dcm"));
            }
        }
        return SiteFolder.open(folder.resolve("mercy"));
    }
}

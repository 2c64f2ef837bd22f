package org.asyndgan.imaging.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.asyndgan.base.PrivateNames;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.annotation.DrawnScan;
import org.asyndgan.imaging.annotation.DrawnScan.Frame;
import org.asyndgan.imaging.dicom.DataSetBuilder;
import org.asyndgan.imaging.dicom.Tag;
import org.asyndgan.imaging.inspect.NameCheck;
import org.asyndgan.imaging.output.dicom.PredictedLabel;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.HeldOut;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.patients.Watermark;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.volume.DicomScan;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.imaging.volume.Slices;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DicomExportTest {

    @TempDir
    private Path folder;

    @Test
    void labelsAreMatchedByTheirReferencesWhereverTheyLie() throws IOException {
        scan(1).write(folder.resolve("p1"));
        contours(1, "p1/RS.dcm");
        scan(2).write(folder.resolve("p2/study/ct"));
        contours(2, "structures/p3");
        scan(3).write(folder.resolve("p3"));
        segments(3, "cord", "p2/study/seg/1-1.dcm");

        SiteFolder site = DatasetFolder.open(folder).sites().getFirst();

        assertThat(site.cases()).extracting(CaseFiles::name).containsExactly("p1", "p2/study/ct", "p3");
        assertThat(site.classNames()).isEqualTo(Map.of(0, "background", 1, "cord"));
        assertEachHasItsOwnLabel(site, 1, 2, 3);
    }

    @Test
    void scansThatShareAFolderAreCasesWithTheirOwnFilesAndPatients() throws IOException {
        for (int id = 1; id <= 3; id++) {
            scan(id).ofPatient(id < 3 ? "A" : "B").write(folder.resolve("flat"));
            contours(id, "flat/RS" + id);
        }
        scan(4).write(folder.resolve("flat"));

        FileList list = FileList.of(folder.resolve("flat"), Sha256::ofFile, HeldOut.FIFTH);
        SiteFolder site = list.open(folder.resolve("links"));

        assertEachHasItsOwnLabel(site, 1, 2, 3);
        assertThat(site.cases()).extracting(CaseFiles::group).containsExactly("CT1-0", "CT1-0", "CT3-0");
        assertThat(list.size()).isEqualTo(3 * (2 + 1));
        assertThat(SiteFolder.open(folder.resolve("flat")).skipped().description())
                .isEqualTo("1 scans without RTSTRUCT or SEG");

        scan(0).write(folder.resolve("flat"));
        Files.delete(folder.resolve("flat/CT4-0"));
        assertThat(list.changes()).isEmpty();
        assertThat(list.addedFiles()).isEqualTo(2);
        assertEachHasItsOwnLabel(list.open(folder.resolve("links")), 1, 2, 3);

        Files.delete(folder.resolve("flat/CT2-1"));
        assertThat(list.changes()).containsExactly("CT2-1 is missing");
    }

    @Test
    void logsHideTheFoldersOfPatientsEvenIfOneOfTheirFilesIsDamaged() throws IOException {
        scan(1).write(folder.resolve("Roe^Rita/study/ct"));
        contours(1, "Roe^Rita/study/rs/1");
        Path slice = folder.resolve("Roe^Rita/study/ct/CT1-0");
        Files.write(slice, Arrays.copyOf(Files.readAllBytes(slice), 300));

        assertThatThrownBy(() -> SiteFolder.open(folder))
                .hasMessageContaining("Roe^Rita")
                .extracting(e -> PrivateNames.hiddenIn(e.getMessage()))
                .asString()
                .doesNotContain("Rita");
    }

    @Test
    void subfoldersWithSeveralPatientsAreSites() throws IOException {
        for (int id = 1; id <= 6; id++) {
            String patient = (id <= 3 ? "north/p" : "south/p") + id;
            scan(id).write(folder.resolve(patient));
            contours(id, patient + "/RS");
        }

        assertThat(DatasetFolder.open(folder).sites())
                .extracting(SiteFolder::name)
                .containsExactly("north", "south");
        assertThat(DatasetFolder.open(folder.resolve("north")).sites())
                .extracting(SiteFolder::name)
                .containsExactly("north");

        Files.writeString(folder.resolve("dataset.json"), "{\"channel_names\": {\"0\": \"CT\"}}");
        assertThat(DatasetFolder.open(folder).sites())
                .singleElement()
                .extracting(site -> site.cases().size())
                .isEqualTo(6);
    }

    @Test
    void anExportBesideOtherSitesIsOneOnlyIfItHasADatasetJson() throws IOException {
        scan(1).write(folder.resolve("site/images/a"));
        contours(1, "site/labels/a.dcm");
        scan(2).write(folder.resolve("raw/a"));
        contours(2, "raw/a/RS");

        assertThat(DatasetFolder.open(folder).skipped()).containsExactly("raw");

        Files.writeString(folder.resolve("raw/dataset.json"), "{\"channel_names\": {\"0\": \"CT\"}}");
        assertThat(DatasetFolder.open(folder).sites())
                .extracting(SiteFolder::name)
                .containsExactly("raw", "site");
    }

    @Test
    void inAFolderOfLabelsTheReferencesOverruleTheNames() throws IOException {
        scan(1).write(folder.resolve("images/a"));
        scan(2).write(folder.resolve("images/b"));
        contours(1, "labels/b.dcm");
        segments(2, "cord", "labels/IM0001");

        assertEachHasItsOwnLabel(SiteFolder.open(folder), 1, 2);
    }

    @Test
    void aLabelWithoutReferencesBelongsToTheOnlyScanOfItsFrameOfReference() throws IOException {
        scan(1).write(folder.resolve("a"));
        scan(2).write(folder.resolve("b"));
        DataSetBuilder label = scan(2).structureSet(Map.of("cord", List.of(scan(2).box(0, 0, 0, 1, 0))));
        DrawnScan.save(label.items(Tag.REFERENCED_FRAMES_OF_REFERENCE, List.of()), folder.resolve("RS"));

        assertEachHasItsOwnLabel(SiteFolder.open(folder), 2);
    }

    @Test
    void aLabelWhoseScanIsMissingOrThereTwiceStopsTheCommand() throws IOException {
        scan(1).write(folder.resolve("a"));
        contours(2, "a/RS");
        assertThatThrownBy(() -> SiteFolder.open(folder)).hasMessageContainingAll("ADG-204", "a/RS", "is not in");

        scan(2).write(folder.resolve("b"));
        scan(2).write(folder.resolve("copy"));
        assertThatThrownBy(() -> SiteFolder.open(folder)).hasMessageContainingAll("ADG-204", "2 scans (b, copy)");
    }

    @Test
    void twoScansThatWouldGetOneNameStopTheCommand() throws IOException {
        scan(1).write(folder.resolve("a"));
        contours(1, "a/RS");
        scan(2).write(folder.resolve("images/a"));
        contours(2, "images/a/RS");

        assertThatThrownBy(() -> SiteFolder.open(folder))
                .hasMessageContainingAll("ADG-213", "images/a", "would both be the case a");
    }

    @Test
    void severalLabelsOfAScanAreMergedOnlyFromOneFolderAndWithDifferentStructures() throws IOException {
        scan(1).write(folder.resolve("a"));
        contours(1, "a/RS");
        segments(1, "jaw", "b/SEG");
        assertThatThrownBy(() -> SiteFolder.open(folder)).hasMessageContainingAll("ADG-213", "has 2 labels");

        Files.move(folder.resolve("b/SEG"), folder.resolve("a/SEG"));
        assertThat(SiteFolder.open(folder).classNames()).containsValues("cord", "jaw");

        segments(1, "cord", "a/SEG2");
        assertThatThrownBy(() -> SiteFolder.open(folder))
                .hasMessageContainingAll("ADG-213", "both have the structure \"cord\"");
    }

    @ParameterizedTest
    @EnumSource
    void aPredictionIsNeverALabel(PredictedLabel.Kind kind) throws IOException {
        for (int id = 1; id <= 2; id++) {
            DicomScan series =
                    DicomScan.in(scan(id).write(folder.resolve("p" + id))).getFirst();
            new PredictedLabel(
                            series,
                            Slices.read(series, Optional.empty()).voxelGrid(),
                            List.of(new PredictedLabel.Structure("cord", 0)))
                    .write(
                            folder.resolve("p" + id + "/A"),
                            kind,
                            _ -> 1,
                            new PredictedLabel.Origin("n", "1", LocalDateTime.of(2020, 1, 1, 0, 0)),
                            hash -> Watermark.ofPrediction("n", hash));
        }
        contours(1, "p1/RS");

        SiteFolder site = SiteFolder.open(folder);

        assertEachHasItsOwnLabel(site, 1);
        assertThat(site.skipped().ownOutput()).containsExactly("p2");
    }

    @Test
    void aRejectedStructureSetIsNeverALabel() throws IOException {
        DataSetBuilder rejected = scan(1).structureSet(Map.of("cord", List.of(scan(1).box(0, 0, 0, 5, 5))))
                .text(Tag.APPROVAL_STATUS, "REJECTED");
        scan(1).write(folder.resolve("images/a"));
        DrawnScan.save(rejected, folder.resolve("images/a/RS0"));
        contours(1, "images/a/RS1");

        assertEachHasItsOwnLabel(SiteFolder.open(folder), 1);
        assertThat(SiteFolder.open(folder).skipped().description()).contains("1 labels that are rejected");

        DrawnScan.save(rejected, folder.resolve("labels/a.dcm"));
        assertThatThrownBy(() -> SiteFolder.open(folder)).hasMessageContainingAll("rejected", "labels/a.dcm");
    }

    @Test
    void aClassHasItsCommonestSpellingAndTwoSpellingsInOneCaseStopARun() throws IOException {
        List<List<String>> names =
                List.of(List.of("Parotid_L"), List.of("Parotid_L"), List.of("LeftParotid", "Parotid_L"));
        for (int id = 0; id < names.size(); id++) {
            List<DataSetBuilder> box = List.of(scan(id).box(0, 0, 0, 1, 1));
            scan(id).write(folder.resolve("p" + id));
            DrawnScan.save(
                    scan(id).structureSet(names.get(id).stream().collect(Collectors.toMap(name -> name, _ -> box))),
                    folder.resolve("p" + id + "/RS"));
        }
        DatasetFolder data = DatasetFolder.open(folder);

        assertThat(data.classNames()).containsEntry(1, "Parotid_L").hasSize(2);
        assertThat(NameCheck.of(data).warnings()).singleElement().satisfies(warning -> {
            assertThat(warning.code()).isEqualTo(WarningCode.SYNONYMS);
            assertThat(warning.toString()).contains("LeftParotid and Parotid_L occur in one case");
        });
    }

    @Test
    void aManifestSelectsCasesByTheirFolders() throws IOException {
        for (int id = 1; id <= 3; id++) {
            scan(id).write(folder.resolve("p" + id + "/ct"));
            contours(id, "p" + id + "/RS");
        }
        Files.writeString(folder.resolve("manifest.csv"), "file,split\np1/ct,test\np3/ct,train\n");
        FileList list = FileList.of(folder, Sha256::ofFile, HeldOut.FIFTH);

        assertThat(list.open(folder.resolve("links")).cases())
                .extracting(CaseFiles::split)
                .containsExactly(Split.TEST, Split.TRAIN);

        Files.writeString(folder.resolve("manifest.csv"), "file,split\np1/ct,test\np3,train\n");
        assertThat(list.changes()).singleElement().asString().contains("row of p3/ct");
        assertThatThrownBy(() -> SiteFolder.open(folder)).hasMessageContainingAll("Line 3", "such as p1/ct");
    }

    private static DrawnScan scan(int id) {
        return DrawnScan.of(id, 8, 8, 2);
    }

    /** Marks as many voxels as the scan's id. */
    private void contours(int id, String file) throws IOException {
        DrawnScan.save(
                scan(id).structureSet(Map.of("cord", List.of(scan(id).box(0, 0, 0, id - 1, 0)))), folder.resolve(file));
    }

    private void segments(int id, String name, String file) throws IOException {
        var frame = new Frame(1, 0, (x, y) -> y == 0 && x < id ? 1 : 0);
        DrawnScan.save(scan(id).segmentation("BINARY", List.of(name), frame), folder.resolve(file));
    }

    private static void assertEachHasItsOwnLabel(SiteFolder site, Integer... ids) {
        List<LoadedCase> cases = site.cases().stream()
                .map(files -> LoadedCase.read(site, files, site.labelReader(), Plane.AXIAL))
                .toList();
        assertThat(cases)
                .extracting(one ->
                        (int) one.scan().volume().orElseThrow().channels().getFirst()[0][0])
                .containsExactly(ids);
        assertThat(cases).extracting(one -> one.label().histogram()[1]).containsExactly(ids);
    }
}

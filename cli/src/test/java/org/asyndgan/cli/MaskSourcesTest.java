package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.generator.algorithm.dataset.DatasetPlan;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.runs.plan.DataSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows patients from NIfTI files to the masks of the data set. Each has an organ with a cyst, and some have a tumour of 4 voxels. */
class MaskSourcesTest {

    private static final List<Integer> SIZE = List.of(32, 32, 8);
    private static final int ORGAN = 1;
    private static final int CYST = 2;
    private static final int TUMOUR = 3;

    @TempDir
    Path data;

    private List<String> rules = List.of();
    private Set<String> unordered = Set.of();
    private List<Integer> size = SIZE;
    private int cases = 24;
    private RunSettings run;

    @Test
    @Tag("long")
    @Tag("runs")
    void aTinyTumourIsAsFrequentAsInTheRealCases() throws IOException {
        write("a", 9, patient -> patient % 3 == 0 ? TUMOUR : CYST);
        write("b", 9, patient -> patient % 3 == 0 ? TUMOUR : CYST);

        DatasetPlan plan = plan();

        assertThat(plan.masks()).hasSize(24).filteredOn(has(TUMOUR)).hasSize(8);
        assertThat(plan.comparison().markdown(run::className)).contains("| tumour | real | 33 % | 1 | 4 |");
    }

    @Test
    @Tag("long")
    @Tag("runs")
    void aRareClassIsInASmallDataSet() throws IOException {
        write("a", 6, patient -> CYST);
        write("b", 18, patient -> patient < 5 ? TUMOUR : CYST);
        cases = 3;

        DatasetPlan plan = plan();

        assertThat(plan.masks()).hasSize(3).anyMatch(has(TUMOUR));
    }

    @Test
    void refusesAClassOfFourPatientsWithoutTellingTheirNumber() throws IOException {
        write("a", 8, patient -> patient < 4 ? TUMOUR : CYST);

        assertThatThrownBy(this::plan)
                .hasMessageContainingAll("patients with class tumour", "ADG-310")
                .hasMessageNotContaining("4");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    @Tag("runs")
    void noMaskHasASizeThatOnlyOnePatientHas(boolean withholdsOrder) throws IOException {
        write("a", 9, patient -> ORGAN);
        size = List.of(32, 24, 8);
        for (int visit = 0; visit < 5; visit++) {
            write("a", "sub-01_ses-" + visit, visit, ORGAN);
        }
        unordered = withholdsOrder ? Set.of("a") : Set.of();

        // (24 + 4 · 32) / 5 rows.
        assertThat(plan().masks()).map(mask -> mask.fieldOfView().height()).containsOnly(30, 32);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void refusesTheManyMasksOfFourPatients(boolean withholdsOrder) throws IOException {
        write("a", 2, patient -> CYST);
        write("b", 2, patient -> CYST);
        unordered = withholdsOrder ? Set.of("a", "b") : Set.of();

        assertThatThrownBy(this::plan).hasMessageContainingAll("at least 5 training patients", "ADG-310");
    }

    @Test
    void countsSeveralVolumesOfAPatientOnce() throws IOException {
        for (int visit = 0; visit < 6; visit++) {
            write("a", "sub-0" + visit / 3 + "_ses-" + visit, visit, CYST);
        }
        write("a", 0, patient -> CYST);

        assertThatThrownBy(this::plan).hasMessageContainingAll("ADG-310");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void doesNotTakeEveryMaskFromTheOnlyFullyLabelledPatient(boolean withholdsOrder) throws IOException {
        write("a", 8, patient -> patient == 0 ? CYST : ORGAN);
        rules = List.of("2=unlabelled-in-1");
        unordered = withholdsOrder ? Set.of("a") : Set.of();

        assertThatThrownBy(this::plan)
                .hasMessageContainingAll("patients with class cyst", "--label-map 2=0", "ADG-310");
    }

    @Test
    void refusesVolumesWithoutTheClassOfASiteThatWithholdsItsSliceOrder() throws IOException {
        write("a", 6, patient -> CYST);
        write("b", 6, patient -> TUMOUR);
        unordered = Set.of("b");

        assertThatThrownBy(this::plan).hasMessageContainingAll("class tumour", "[b]", "ADG-311");
    }

    @Test
    @Tag("long")
    @Tag("runs")
    void keepsAClassThatOnlyPartlyLabelledCasesHave() throws IOException {
        write("a", 6, patient -> CYST);
        write("b", 6, patient -> -TUMOUR);
        rules = List.of("b:2=unlabelled-in-1");

        DatasetPlan plan = plan();

        assertThat(plan.masks()).allMatch(has(CYST)).filteredOn(has(TUMOUR)).hasSize(12);
        assertThat(plan.comparison().areCombined()).isTrue();
    }

    private Predicate<CaseMask> has(int label) {
        return mask -> mask.contains(run.classLayout().classOf(label));
    }

    private DatasetPlan plan() {
        DatasetFolder folder = DatasetFolder.open(data).with(LabelMapping.parse(rules));
        run = DataSettings.apply(
                        RunSettings.DEFAULT, Set.of(), DatasetSummary.of(folder).profile())
                .with("generator.samples", cases * SIZE.get(2));
        Map<SiteId, List<SharedMask>> shared = new TreeMap<>();
        for (SiteFolder site : folder.sites()) {
            SharedMasks masks = SharedMasks.of(
                    run, Preparation.of(site, run.classTable(), run.dataset()).onHeap(), new byte[16]);
            shared.put(masks.site(), (unordered.contains(site.name()) ? masks.withoutSliceOrder() : masks).all());
        }
        return DatasetPlan.of(run, shared);
    }

    /** Writes the training patients and one test patient. */
    private void write(String site, int patients, IntUnaryOperator lastClass) throws IOException {
        for (int patient = 0; patient < patients; patient++) {
            write(site, site + patient, patient, lastClass.applyAsInt(patient));
        }
        write(site, "test", patients, TUMOUR);
        Files.writeString(data.resolve(site + "/dataset.json"), """
                {"channel_names": {"0": "CT"}, "labels": {"background": 0, "organ": 1, "cyst": 2, "tumour": 3}}""");
    }

    /** Labels the classes up to {@code last}, but no cyst if that is negative. */
    private void write(String site, String name, int number, int last) throws IOException {
        int centre = 14 + number % 4;
        TestVolume.Values labels = (x, y, z) -> {
            if (Math.abs(last) >= TUMOUR && (x - centre + 20) / 2 == 12 && y / 2 == 8 && z == 4) {
                return TUMOUR;
            }
            if (last >= CYST
                    && Math.hypot(Math.hypot(x - centre + 3, y - 15), 1.5 * (z - 3.5)) < 2.6 + number % 3 * 0.3) {
                return CYST;
            }
            return Math.hypot(Math.hypot(x - centre, y - 16), 3 * (z - 3.5)) < 9.5 + number % 5 * 0.2 ? ORGAN : 0;
        };
        String file = (name.equals("test") ? "Ts/" : "Tr/") + name;
        List<Integer> spacing = List.of(1, 1, 3);
        TestVolume.of(
                        size,
                        spacing,
                        (x, y, z) -> Math.hypot(x - 15.5, y - 15.5) > 14 + number % 3 * 0.5
                                ? -1000
                                : 50 * labels.at(x, y, z) + (x + number) % 7)
                .write(data.resolve(site + "/images" + file + "_0000.nii"));
        TestVolume.of(size, spacing, labels).write(data.resolve(site + "/labels" + file + ".nii"));
    }
}

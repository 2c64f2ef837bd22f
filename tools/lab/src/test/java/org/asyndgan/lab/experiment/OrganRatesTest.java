package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.asyndgan.imaging.inspect.CaseFacts;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runs.plan.RunPlanner;
import org.asyndgan.unet.SegmentationData;
import org.asyndgan.unet.region.OrganRule;
import org.asyndgan.unet.region.TrainedRegion.Organ;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Counts how often the classes of real data are taken for organs, in a run on all sites and in runs on a few patients of
 * the largest site. The classes get names that reveal nothing. docs/experiments.md publishes these rates.
 */
@Tag("long")
@EnabledIfSystemProperty(named = ConventionRatesTest.DATA, matches = ".+", disabledReason = "needs the real data sets")
class OrganRatesTest {

    private static final int GROUPS = 50;

    private final Map<Path, CaseFacts> facts = new ConcurrentHashMap<>();

    @ParameterizedTest
    @CsvSource({
        "head_neck, 5, 5, 215, 210",
        "heart_mr, 3, 3, 90, 99",
        "hippocampus_mr, 2, 2, 100, 100",
        "brats2018_4ch, 0, 0, 0, 0",
        "sarcoma_ct, 0, 0, 4, 15",
        "bladders, 0, 0, 0, 0"
    })
    void takesOrgansButNoLesionsForOrgans(String name, int organs, int inOnePiece, int ofTen, int ofFive) {
        DatasetFolder data = DatasetFolder.open(Path.of(System.getProperty(ConventionRatesTest.DATA), name));
        RunSettings run = planned(data).with("image.body", false);
        long found = SegmentationData.regionOf(
                        run,
                        data.sites().stream()
                                .map(site -> Preparation.of(site, run.classTable(), run.dataset())
                                        .onHeap())
                                .toList())
                .stream()
                .flatMap(region -> region.organs().stream())
                .filter(Organ::isOnePiece)
                .count();

        assertThat(List.of(
                        OrganRule.organsOf(run).size(), (int) found, organsInGroups(data, 10), organsInGroups(data, 5)))
                .containsExactly(organs, inOnePiece, ofTen, ofFive);
    }

    /** Sums the organs of runs on random groups of patients. */
    private int organsInGroups(DatasetFolder data, int patients) {
        SiteFolder site = Collections.max(
                data.sites(), Comparator.comparingInt(one -> one.cases().size()));
        List<CaseFiles> cases = new ArrayList<>(
                site.cases().stream().map(files -> files.with(Split.TRAIN)).toList());
        var random = new Random(1);
        int organs = 0;
        for (int i = 0; i < GROUPS; i++) {
            Collections.shuffle(cases, random);
            organs += OrganRule.organsOf(
                            planned(DatasetFolder.of(site.withCases(List.copyOf(cases.subList(0, patients))))))
                    .size();
        }
        return organs;
    }

    private RunSettings planned(DatasetFolder data) {
        RunSettings run = new RunPlanner(Preset.DEFAULT, Map.of())
                .plan(DatasetSummary.of(
                                data,
                                (site, file, reader) -> facts.computeIfAbsent(
                                        file.label(),
                                        _ -> CaseFacts.of(LoadedCase.read(site, file, reader, Plane.NONE))))
                        .profile());
        return run.with(
                "image.classNames",
                IntStream.range(0, run.classTable().classes())
                        .mapToObj(k -> "structure " + k)
                        .toList());
    }
}

package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.imaging.inspect.CaseFacts;
import org.asyndgan.imaging.inspect.Conventions;
import org.asyndgan.imaging.inspect.DataProfile;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.SiteProfile;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.prepared.LoadedCase;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.runs.plan.Preset;
import org.asyndgan.runs.plan.RunPlanner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Plants errors of convention in real data, and counts how many are reported. docs/experiments.md publishes these rates.
 *
 * <p>Each site in turn meets a run that was planned from the others, and one that was planned despite its error.
 */
@Tag("long")
@EnabledIfSystemProperty(named = ConventionRatesTest.DATA, matches = ".+", disabledReason = "needs the real data sets")
class ConventionRatesTest {

    static final String DATA = "org.asyndgan.data";

    private static final Set<WarningCode> OF_SITES = Set.of(
            WarningCode.SWAPPED_LABELS,
            WarningCode.SWAPPED_CHANNELS,
            WarningCode.FLIPPED_SITE,
            WarningCode.SPACING_UNITS);
    private static final int FOLDS = 4;

    private final Map<Path, CaseFacts> facts = new HashMap<>();
    private final Map<Check, Map<String, IntSummaryStatistics>> counts = new EnumMap<>(Check.class);
    private Path data;

    @Test
    void findsMostErrorsInOrgans() {
        plantAll("heart_mr");

        assertThat(rates(Check.SITE_STOPPED)).containsExactly("0/3", "9/9", "0/9", "18/18", "3/3", "3/3", "6/6");
        assertThat(rates(Check.CASE_NAMED))
                .containsExactly("0/95", "285/285", "0/285", "124/570", "58/95", "58/95", "173/190");
        assertThat(rates(Check.ACCEPTED_SITE_STOPPED)).startsWith("0/3", "9/9").endsWith("3/3", "3/3", "3/6");
        assertThat(rates(Check.CORRECT_SITE_STOPPED)).allMatch(rate -> rate.startsWith("0/"));
        assertThat(rates(Check.MASK_UNUSUAL)).startsWith("2/95");
        assertThat(rates(Check.MASK_UNUSUAL_WITHOUT_ITS_SITE)).startsWith("15/95");
    }

    @Test
    void findsFewErrorsInLesions() {
        plantAll("brats2018_4ch");

        assertThat(rates(Check.SITE_STOPPED)).containsExactly("0/3", "6/9", "0/9", "5/18", "0/3", "0/3", "4/6");
        assertThat(rates(Check.CASE_NAMED)).containsExactly("0/44", "11/132", "0/132", "0/264", "0/44", "0/44", "3/88");
        assertThat(rates(Check.ACCEPTED_SITE_STOPPED)).startsWith("0/3", "4/9");
        assertThat(rates(Check.CORRECT_SITE_STOPPED)).startsWith("0/6", "4/18");
    }

    /** One rate for each kind of error, in the order of {@link PlantedError#all}. */
    private List<String> rates(Check check) {
        return counts.get(check).values().stream()
                .map(one -> one.getSum() + "/" + one.getCount())
                .toList();
    }

    private void plantAll(String dataset) {
        data = Path.of(System.getProperty(DATA), dataset);
        DatasetFolder folder = DatasetFolder.open(data);
        DataProfile all = DatasetSummary.of(
                        folder,
                        (site, file, reader) -> facts.computeIfAbsent(
                                file.label(), first -> CaseFacts.of(LoadedCase.read(site, file, reader, Plane.NONE))))
                .profile();
        for (PlantedError error :
                PlantedError.all(all.classes().values(), all.grid().hasVolumes())) {
            folder.sites().forEach(site -> plant(error, site, all));
        }
    }

    private void plant(PlantedError error, SiteFolder site, DataProfile all) {
        Map<String, SiteProfile> sites = new TreeMap<>(all.sites());
        sites.remove(site.name());
        Conventions ofAll = planned(all.sites());
        Conventions run = planned(sites);
        DataProfile faulty = summary(site, site.cases(), error).profile();
        sites.putAll(faulty.sites());
        count(error, Check.SITE_STOPPED, stops(run.compare(faulty), site.name()));
        acceptInPlan(error, site.name(), sites);
        IntStream.range(0, FOLDS).forEach(fold -> plantInCases(error, site, fold));
        for (CaseFiles file : site.cases()) {
            CaseFacts mask = error.change().apply(facts.get(file.label()));
            count(
                    error,
                    Check.MASK_UNUSUAL,
                    !ofAll.unusualOrgans(mask.classes(), mask.grid().slices()).isEmpty());
            count(
                    error,
                    Check.MASK_UNUSUAL_WITHOUT_ITS_SITE,
                    !run.unusualOrgans(mask.classes(), mask.grid().slices()).isEmpty());
        }
    }

    private static Conventions planned(Map<String, SiteProfile> sites) {
        return new Conventions(new RunPlanner(Preset.DEFAULT, Map.of())
                .plan(new DataProfile(sites))
                .profile());
    }

    /** The centre has accepted the warning about the faulty site, so that its profile takes part in the plan. */
    private void acceptInPlan(PlantedError error, String faulty, Map<String, SiteProfile> sites) {
        List<Warning> warnings = planned(sites).compare(new DataProfile(sites));
        count(error, Check.ACCEPTED_SITE_STOPPED, stops(warnings, faulty));
        for (String other : sites.keySet()) {
            if (!other.equals(faulty)) {
                count(error, Check.CORRECT_SITE_STOPPED, stops(warnings, other));
            }
        }
    }

    private void plantInCases(PlantedError error, SiteFolder site, int fold) {
        List<String> all =
                site.cases().stream().map(ConventionRatesTest::unit).distinct().toList();
        List<String> planted = IntStream.range(0, all.size())
                .filter(i -> i % FOLDS == fold)
                .mapToObj(all::get)
                .toList();
        String warnings = summary(
                        site,
                        site.cases().stream()
                                .filter(file -> planted.contains(unit(file)))
                                .toList(),
                        error)
                .warnings()
                .stream()
                .filter(warning -> warning.code() == WarningCode.MIXED_CONVENTIONS)
                .map(Warning::text)
                .collect(Collectors.joining());
        planted.forEach(name -> count(
                error, Check.CASE_NAMED, warnings.contains(" " + name + ",") || warnings.contains(" " + name + ".")));
    }

    /** A patient's pictures are compared together. */
    private static String unit(CaseFiles file) {
        return file.scan().isVolume() ? file.name() : file.group();
    }

    private DatasetSummary summary(SiteFolder site, List<CaseFiles> faulty, PlantedError error) {
        Map<Path, CaseFacts> changed = new HashMap<>(facts);
        faulty.forEach(file -> changed.put(file.label(), error.change().apply(facts.get(file.label()))));
        return DatasetSummary.of(
                new DatasetFolder(data, List.of(site)), (own, file, reader) -> changed.get(file.label()));
    }

    private static boolean stops(List<Warning> warnings, String site) {
        return warnings.stream()
                .anyMatch(warning -> OF_SITES.contains(warning.code())
                        && (warning.text().contains("Site " + site + " differs")
                                || warning.text().contains("from site " + site + ":")));
    }

    private void count(PlantedError error, Check check, boolean isReported) {
        counts.computeIfAbsent(check, first -> new LinkedHashMap<>())
                .computeIfAbsent(error.kind(), first -> new IntSummaryStatistics())
                .accept(isReported ? 1 : 0);
    }

    private enum Check {
        SITE_STOPPED,
        CASE_NAMED,
        MASK_UNUSUAL,
        MASK_UNUSUAL_WITHOUT_ITS_SITE,
        ACCEPTED_SITE_STOPPED,
        CORRECT_SITE_STOPPED
    }
}

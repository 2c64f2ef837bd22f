package org.asyndgan.lab.experiment;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.cli.option.LabelOptions;
import org.asyndgan.cli.plan.Preset;
import org.asyndgan.cli.plan.RunPlanner;
import org.asyndgan.imaging.dataset.CaseFiles;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.LoadedCase;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Warning;
import org.asyndgan.imaging.dataset.WarningCode;
import org.asyndgan.imaging.inspect.CaseFacts;
import org.asyndgan.imaging.inspect.Conventions;
import org.asyndgan.imaging.inspect.DataProfile;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.ProfileChecks;
import org.asyndgan.imaging.inspect.SiteProfile;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.segmentation.evaluation.TextTable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code asyndgan conventions}: measures both error rates of the comparison of conventions. */
@Command(
        name = "conventions",
        description = {
            "Plants exchanged labels, wrong orientations and wrong spacings in real data, and counts how many are reported.",
            "Each site in turn meets a run that was planned from the others, and runs that were planned despite its error. No network is trained."
        },
        footer = "  ./asyndgan conventions --data /data/hearts")
public final class ConventionsCommand implements Runnable {

    private static final List<String> CHECKS = List.of(
            "sites stopped by inspect",
            "sites stopped by the run",
            "cases named, with every fourth faulty",
            "true masks called unusual",
            "the same if the run lacks their site",
            "sites stopped by a run that was planned with them",
            "correct sites stopped by that run (false alarms)",
            "such runs of two sites that stop one");
    private static final Set<WarningCode> OF_SITES = Set.of(
            WarningCode.SWAPPED_LABELS,
            WarningCode.SWAPPED_CHANNELS,
            WarningCode.FLIPPED_SITE,
            WarningCode.SPACING_UNITS);
    private static final int FOLDS = 4;

    @Spec
    private CommandSpec spec;

    @Option(names = "--data", required = true, paramLabel = "DIR", description = "Folder with at least two sites.")
    private Path data;

    @Mixin
    private final LabelOptions labels = new LabelOptions();

    private final Map<Path, CaseFacts> facts = new HashMap<>();
    private final Map<String, List<IntSummaryStatistics>> counts = new LinkedHashMap<>();

    @Override
    public void run() {
        DatasetFolder folder = DatasetFolder.open(data).with(labels.mapping());
        if (folder.sites().size() < 2) {
            throw new IllegalArgumentException("--data must have at least two sites");
        }
        DataProfile all = DatasetSummary.of(
                        folder,
                        (site, file, reader) -> facts.computeIfAbsent(
                                file.label(), first -> CaseFacts.of(LoadedCase.read(site, file, reader, Plane.NONE))))
                .profile();
        for (PlantedError error :
                PlantedError.all(all.classes().values(), all.grid().hasVolumes())) {
            folder.sites().forEach(site -> plant(error, site, all));
        }
        List<List<String>> rows = new ArrayList<>();
        counts.forEach((kind, checks) -> rows.add(
                Stream.concat(Stream.of(kind), checks.stream().map(one -> one.getSum() + " of " + one.getCount()))
                        .toList()));
        spec.commandLine()
                .getOut()
                .println(new TextTable(
                                Stream.concat(Stream.of("planted error"), CHECKS.stream())
                                        .toList(),
                                rows)
                        .markdown());
    }

    private void plant(PlantedError error, SiteFolder site, DataProfile all) {
        Map<String, SiteProfile> sites = new TreeMap<>(all.sites());
        sites.remove(site.name());
        Conventions ofAll = planned(all.sites());
        Conventions run = planned(sites);
        DataProfile faulty = summary(site, site.cases(), error).profile();
        sites.putAll(faulty.sites());
        count(error, 0, stops(ProfileChecks.of(new DataProfile(sites)), site.name()));
        count(error, 1, stops(run.compare(faulty), site.name()));
        acceptInPlan(error, site.name(), sites);
        IntStream.range(0, FOLDS).forEach(fold -> plantInCases(error, site, fold));
        for (CaseFiles file : site.cases()) {
            CaseFacts mask = error.change().apply(facts.get(file.label()));
            count(
                    error,
                    3,
                    !ofAll.unusualOrgans(mask.classes(), mask.grid().slices()).isEmpty());
            count(
                    error,
                    4,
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
        count(error, 5, stops(warnings, faulty));
        for (String other : sites.keySet()) {
            if (!other.equals(faulty)) {
                count(error, 6, stops(warnings, other));
                Map<String, SiteProfile> two = Map.of(faulty, sites.get(faulty), other, sites.get(other));
                List<Warning> ofTwo = planned(two).compare(new DataProfile(two));
                count(error, 7, stops(ofTwo, faulty) || stops(ofTwo, other));
            }
        }
    }

    private void plantInCases(PlantedError error, SiteFolder site, int fold) {
        List<String> all =
                site.cases().stream().map(ConventionsCommand::unit).distinct().toList();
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
        planted.forEach(
                name -> count(error, 2, warnings.contains(" " + name + ",") || warnings.contains(" " + name + ".")));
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

    private void count(PlantedError error, int check, boolean isReported) {
        counts.computeIfAbsent(error.kind(), first -> CHECKS.stream()
                        .map(name -> new IntSummaryStatistics())
                        .toList())
                .get(check)
                .accept(isReported ? 1 : 0);
    }
}

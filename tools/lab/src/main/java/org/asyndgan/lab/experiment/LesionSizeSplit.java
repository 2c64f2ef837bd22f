package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.asyndgan.imaging.dataset.CaseFiles;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.LabelReader;
import org.asyndgan.imaging.dataset.LoadedCase;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.SkippedFiles;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.volume.Plane;

/** Divides the training patients of a data set into equal sites by lesion size, as the paper does with BraTS. */
final class LesionSizeSplit {

    private LesionSizeSplit() {}

    /**
     * Returns the sites {@code size-01} (smallest lesions) to {@code size-N}. The original sites keep their other cases.
     *
     * @throws IllegalArgumentException if a site would have no patient or no lesion, or the sites' labels are defined differently
     */
    static DatasetFolder of(DatasetFolder folder, int count) {
        Map<String, Patient> patients = new TreeMap<>();
        List<SiteFolder> sites = new ArrayList<>();
        for (SiteFolder site : folder.sites()) {
            LabelReader labels = LabelReader.of(site);
            for (CaseFiles files : site.cases(Split.TRAIN)) {
                double size = lesionSize(LoadedCase.read(site, files, labels, Plane.NONE));
                patients.merge(site.name() + "/" + files.group(), new Patient(List.of(files), size), Patient::plus);
            }
            sites.add(site.only(Set.of(Split.VALIDATION, Split.TEST)));
        }
        if (count < 1 || count > patients.size()) {
            throw new IllegalArgumentException(
                    "Cannot divide " + patients.size() + " training patients into " + count + " sites");
        }
        SiteFolder first = folder.trainingSites().get(0);
        folder.trainingSites().forEach(site -> requireSameLabels(first, site));
        List<Patient> sorted = patients.values().stream()
                .sorted(Comparator.comparingDouble(Patient::size))
                .toList();
        if (sorted.get(sorted.size() / count - 1).size() == 0) {
            throw new IllegalArgumentException("The site size-01 would have no lesion, because many patients have none."
                    + " Check --label-map, choose fewer sites, or give each picture's patient in manifest.csv");
        }
        for (int i = 0; i < count; i++) {
            List<CaseFiles> cases = sorted.subList(i * sorted.size() / count, (i + 1) * sorted.size() / count).stream()
                    .flatMap(patient -> patient.cases().stream())
                    .toList();
            String name = String.format(Locale.ROOT, "size-%02d", i + 1);
            var none = new SkippedFiles(Map.of(), Map.of(), List.of(), List.of());
            sites.add(new SiteFolder(name, cases, first.labelMapping(), first.description(), none));
        }
        sites.removeIf(site -> site.cases().isEmpty());
        requireSameColours(sites);
        sites.sort(Comparator.comparing(SiteFolder::name));
        return new DatasetFolder(folder.root(), sites, folder.skipped());
    }

    /** In mm³ for volumes, and in pixels for pictures. */
    private static double lesionSize(LoadedCase loaded) {
        int count = loaded.label().size() - loaded.label().histogram()[0];
        return Arrays.stream(loaded.scan().spacing()).reduce((double) count, (a, b) -> a * b);
    }

    private static void requireSameLabels(SiteFolder one, SiteFolder other) {
        if (!one.labelMapping().equals(other.labelMapping())
                || !one.description().equals(other.description())) {
            throw new IllegalArgumentException("The patients of " + one.name() + " and " + other.name()
                    + " cannot share a site, because their dataset.json or --label-map differ; make them the same");
        }
    }

    /** Each site numbers the colours of its own label files. */
    private static void requireSameColours(List<SiteFolder> sites) {
        if (sites.stream()
                        .map(LabelReader::of)
                        .map(labels -> List.of(labels.colours(), labels.isByIndex()))
                        .distinct()
                        .count()
                > 1) {
            throw new IllegalArgumentException("The regrouped sites would number their label colours differently; add a"
                    + " labelmap.txt that lists all colours, or save the labels as greyscale");
        }
    }

    private record Patient(List<CaseFiles> cases, double size) {

        Patient plus(Patient other) {
            List<CaseFiles> both = new ArrayList<>(cases);
            both.addAll(other.cases);
            return new Patient(both, size + other.size);
        }
    }
}

package org.asyndgan.lab.experiment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.asyndgan.imaging.dataset.CaseFiles;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.HeldOut;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;

/**
 * Divides the patients of a data set into folds, stratified by site. The folds depend only on the patients' ids.
 *
 * <p>Every training or test patient is tested in exactly one fold. A site without training cases is never trained on.
 */
final class CrossValidation {

    private CrossValidation() {}

    /**
     * Returns the data set with the split of each fold.
     *
     * @throws IllegalArgumentException if a fold would have no test patient, or leave a site without training patients
     */
    static List<DatasetFolder> folds(DatasetFolder data, int count) {
        int patients =
                data.sites().stream().mapToInt(site -> patients(site).size()).sum();
        if (count < 2 || count > patients) {
            throw new IllegalArgumentException(
                    "--folds " + count + " must be between 2 and the number of patients, " + patients);
        }
        for (SiteFolder site : data.trainingSites()) {
            if (patients(site).size() < 2) {
                throw new IllegalArgumentException("Site " + site.name()
                        + " has one patient, so one fold could not train on it. Remove the site, or omit --folds");
            }
        }
        return IntStream.range(0, count)
                .mapToObj(fold -> fold(data, fold, count))
                .toList();
    }

    private static DatasetFolder fold(DatasetFolder data, int fold, int count) {
        List<SiteFolder> sites = new ArrayList<>();
        // The position continues across sites, so that small sites do not all fill the first folds.
        int position = 0;
        for (SiteFolder site : data.sites()) {
            Set<String> tested = new HashSet<>();
            for (String patient : patients(site)) {
                if (position++ % count == fold) {
                    tested.add(patient);
                }
            }
            sites.add(testing(site, tested));
        }
        sites.removeIf(site -> site.cases().isEmpty());
        return new DatasetFolder(data.root(), sites, data.skipped());
    }

    private static List<String> patients(SiteFolder site) {
        return site.cases().stream()
                .filter(files -> files.split() != Split.VALIDATION)
                .map(CaseFiles::group)
                .distinct()
                .sorted(Comparator.comparingDouble(patient -> HeldOut.rank("fold " + patient)))
                .toList();
    }

    private static SiteFolder testing(SiteFolder site, Set<String> tested) {
        boolean trains = !site.cases(Split.TRAIN).isEmpty();
        List<CaseFiles> cases = new ArrayList<>();
        for (CaseFiles files : site.cases()) {
            if (tested.contains(files.group())) {
                cases.add(files.with(Split.TEST));
            } else if (files.split() == Split.VALIDATION) {
                cases.add(files);
            } else if (trains) {
                cases.add(files.with(Split.TRAIN));
            }
        }
        return new SiteFolder(site.name(), cases, site.labelMapping(), site.description(), site.skipped());
    }
}

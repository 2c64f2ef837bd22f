package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;

/** Checks class names and mask colours, which each site numbers on its own, against the values and across sites. */
final class ClassNameCheck {

    private final List<Warning> warnings = new ArrayList<>();

    private ClassNameCheck() {}

    /** Returns the warnings; the summary must list the same sites in the same order as the folder. */
    static List<Warning> warnings(DatasetFolder folder, DatasetSummary summary) {
        ClassNameCheck check = new ClassNameCheck();
        List<DatasetSummary.Site> sites = summary.sites();
        List<Map<Integer, String>> names =
                folder.sites().stream().map(SiteFolder::classNames).toList();
        for (int i = 0; i < sites.size(); i++) {
            DatasetSummary.Site site = sites.get(i);
            if (!names.get(i).isEmpty()) {
                // A value that only occurs within regions has no name of its own.
                List<Integer> values = new ArrayList<>(site.labelValues());
                folder.sites().get(i).regions().values().forEach(values::removeAll);
                check.requireNames(site.name(), names.get(i), values);
            }
            for (int j = 0; j < i; j++) {
                DatasetSummary.Site earlier = sites.get(j);
                String both = "Sites " + earlier.name() + " and " + site.name();
                check.compareColours(both, earlier.colours(), site.colours());
            }
        }
        return check.warnings;
    }

    private void compareColours(String sites, Map<Integer, String> one, Map<Integer, String> other) {
        if (ClassTable.disagree(one, other)) {
            warnings.add(new Warning(
                    WarningCode.CLASS_NAMES,
                    sites + " number their mask colours differently (" + Inspection.listed(one)
                            + "; and " + Inspection.listed(other) + "). Give both the same classes in a labelmap.txt"
                            + ", or remap one with --label-map SITE:FROM=TO."));
        }
    }

    private void requireNames(String site, Map<Integer, String> names, List<Integer> values) {
        String unnamed = values.stream()
                .filter(value -> !names.containsKey(value))
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        if (!unnamed.isEmpty()) {
            warnings.add(new Warning(
                    WarningCode.UNNAMED_LABELS,
                    "Site " + site + ": its dataset.json has no class name for the label values " + unnamed
                            + ". Name them, or map them with --label-map."));
        }
    }
}

package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Warning;

/** Checks the class names of {@code dataset.json} against the label values and across sites. */
final class ClassNameCheck {

    /** nnU-Net's label for pixels that are excluded from the loss. */
    private static final String IGNORED = "ignore";

    private final Map<String, Use> first = new HashMap<>();
    private final List<Warning> warnings = new ArrayList<>();

    private record Use(String site, int value) {}

    private ClassNameCheck() {}

    /** Returns the warnings; the summary must list the same sites in the same order as the folder. */
    static List<Warning> warnings(DatasetFolder folder, DatasetSummary summary) {
        ClassNameCheck classes = new ClassNameCheck();
        for (int i = 0; i < folder.sites().size(); i++) {
            SiteFolder site = folder.sites().get(i);
            Map<Integer, String> names = site.classNames();
            if (!names.isEmpty()) {
                names.forEach((value, name) -> classes.compare(name, new Use(site.name(), value)));
                classes.requireNames(site.name(), names, summary.sites().get(i).labelValues());
            }
        }
        return classes.warnings;
    }

    private void compare(String name, Use use) {
        Use before = first.putIfAbsent(name.toLowerCase(Locale.ROOT), use);
        if (before != null && before.value != use.value) {
            warnings.add(Warning.serious("Sites " + before.site + " and " + use.site + " give the class " + name
                    + " the values "
                    + before.value + " and " + use.value + ". Remap one of them with --label-map, such as "
                    + use.site + ":" + use.value + "=" + before.value + "."));
        }
    }

    private void requireNames(String site, Map<Integer, String> names, List<Integer> values) {
        String unnamed = values.stream()
                .filter(value -> !names.containsKey(value))
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        if (!unnamed.isEmpty()) {
            warnings.add(Warning.serious("Site " + site + ": its dataset.json has no class name for the label values "
                    + unnamed + ". Name them, or map them with --label-map."));
        }
        for (int value : values) {
            if (IGNORED.equals(names.get(value))) {
                warnings.add(Warning.serious("Site " + site + ": nnU-Net ignores the pixels of label value " + value
                        + ", but here they would form a class. Map them to the background with --label-map " + value
                        + "=0, or to another class."));
            }
        }
    }
}

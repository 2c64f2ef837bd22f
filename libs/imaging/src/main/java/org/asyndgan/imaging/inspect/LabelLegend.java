package org.asyndgan.imaging.inspect;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.labels.LabelMapping;

/**
 * The value that a predicted mask has for each class.
 *
 * @param values by class index, starting with the background
 * @param notes where they are not those of the hospital's label files, as sentences
 */
public record LabelLegend(List<Integer> values, List<String> notes) {

    /** Its key in the metadata of a network file. */
    public static final String METADATA = "legend";

    /** Whether it has a value of its own for each of these classes, and printable notes. A network file may come from anyone. */
    public boolean fits(ClassTable run) {
        return values.size() == run.classes()
                && values.stream()
                                .filter(value -> value != null && value >= 0 && value <= Character.MAX_VALUE)
                                .distinct()
                                .count()
                        == run.classes()
                && String.join("", notes).matches("\\P{C}*");
    }

    /** The legend of a network that belongs to no hospital. */
    public static LabelLegend of(ClassTable run) {
        return new LabelLegend(run.values(), List.of("These are the label values of the run, after any --label-map."));
    }

    /** Reverses the label mapping of these sites as far as possible. If they disagree, the run's values are kept. */
    public static LabelLegend of(ClassTable run, DatasetSummary data) {
        List<LabelLegend> legends =
                data.sites().stream().map(site -> of(run, site)).distinct().toList();
        return legends.size() == 1 ? legends.get(0) : of(run);
    }

    private static LabelLegend of(ClassTable run, DatasetSummary.Site site) {
        if (site.files().description().isInferred()) {
            return new LabelLegend(
                    run.values(),
                    List.of(
                            "Your structures were read by name, so these are the run's values, and may not be those in your files."
                                    + " To choose the values, list the classes in your dataset.json."));
        }
        LabelMapping mapping = site.files().labelMapping();
        Set<Integer> stored = site.storedValues();
        List<Integer> values = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (int k = 0; k < run.classes(); k++) {
            int value = run.values().get(k);
            List<Integer> own = stored.stream()
                    .filter(one -> mapping.becomes(one) == value && !mapping.ignores(one))
                    .sorted()
                    .toList();
            if (own.isEmpty()) {
                values.add(IntStream.iterate(value, free -> free + 1)
                        .filter(free -> !stored.contains(free) && !values.contains(free))
                        .findFirst()
                        .orElseThrow());
                notes.add("Your labels lack the class " + run.name(k) + ", so it has the free value " + values.get(k)
                        + ".");
            } else {
                values.add(own.contains(value) ? value : own.get(0));
            }
            if (own.size() > 1) {
                notes.add("The label map merges your values "
                        + Listing.some(own.stream().map(String::valueOf).toList())
                        + ", which cannot be reversed. The masks have " + values.get(k) + " for all of them.");
            }
        }
        return new LabelLegend(values, notes);
    }
}

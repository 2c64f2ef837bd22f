package org.asyndgan.imaging.layout;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.asyndgan.imaging.names.Names;

/**
 * Pairs images with labels by base name. Equal names always win.
 *
 * <p>Other names may differ in case, separators and words such as {@code seg} or {@code image}. One of the two may also
 * have a prefix or suffix that all images, or all labels, have. Ambiguous names are not paired.
 */
final class LabelPairing {

    private static final Set<String> ROLES = Set.of(
            "seg",
            "dseg",
            "segm",
            "segmentation",
            "mask",
            "masks",
            "label",
            "labels",
            "lbl",
            "gt",
            "groundtruth",
            "truth",
            "manual",
            "anno",
            "annotation",
            "image",
            "img",
            "volume",
            "vol",
            "raw",
            "training");

    private final Map<String, Path> labels;
    private final Map<List<String>, Set<String>> byWords = new HashMap<>();
    private final Map<List<String>, Set<String>> byShortForm = new HashMap<>();

    LabelPairing(Map<String, Path> labels) {
        this.labels = labels;
        Affixes affixes = Affixes.of(labels.keySet());
        for (String label : labels.keySet()) {
            byWords.computeIfAbsent(words(label), key -> new HashSet<>()).add(label);
            for (List<String> form : affixes.shortForms(label)) {
                byShortForm.computeIfAbsent(form, key -> new HashSet<>()).add(label);
            }
        }
    }

    /** Whether a label is named after this case. */
    boolean hasLabel(String name) {
        return byShortForm.containsKey(words(name));
    }

    /** Returns the labels by the name of their image. A label without an image keeps its own name. */
    Map<String, Path> byImage(Set<String> images) {
        Affixes affixes = Affixes.of(images);
        Map<String, List<String>> claims = new HashMap<>();
        for (String image : images) {
            Set<String> found = new HashSet<>(byShortForm.getOrDefault(words(image), Set.of()));
            affixes.shortForms(image).forEach(form -> found.addAll(byWords.getOrDefault(form, Set.of())));
            found.removeIf(images::contains);
            if (found.size() == 1 && !labels.containsKey(image)) {
                claims.computeIfAbsent(found.iterator().next(), label -> new ArrayList<>())
                        .add(image);
            }
        }
        Map<String, Path> paired = new TreeMap<>();
        labels.forEach((name, label) -> {
            List<String> claiming = claims.getOrDefault(name, List.of());
            paired.put(claiming.size() == 1 ? claiming.get(0) : name, label);
        });
        return paired;
    }

    private static List<String> words(String name) {
        return Names.words(name.toLowerCase(Locale.ROOT)).stream()
                .filter(word -> !ROLES.contains(word))
                .toList();
    }

    /** The numbers of words with which all names of a folder begin and end. */
    private record Affixes(int leading, int trailing) {

        static Affixes of(Set<String> names) {
            List<List<String>> all =
                    names.stream().map(LabelPairing::words).distinct().toList();
            return new Affixes(shared(all, List::get), shared(all, (words, i) -> words.get(words.size() - 1 - i)));
        }

        private static int shared(List<List<String>> all, BiFunction<List<String>, Integer, String> word) {
            int limit =
                    all.size() < 2 ? 0 : all.stream().mapToInt(List::size).min().orElseThrow();
            return (int) IntStream.range(0, limit)
                    .takeWhile(i -> all.stream()
                                    .map(words -> word.apply(words, i))
                                    .distinct()
                                    .count()
                            == 1)
                    .count();
        }

        /** The words of a name with all, some or none of the shared ones. */
        Set<List<String>> shortForms(String name) {
            List<String> words = words(name);
            Set<List<String>> forms = new HashSet<>(Set.of(words));
            for (int from = 0; from <= leading; from++) {
                for (int to = Math.max(from + 1, words.size() - trailing); to <= words.size(); to++) {
                    forms.add(words.subList(from, to));
                }
            }
            return forms;
        }
    }
}

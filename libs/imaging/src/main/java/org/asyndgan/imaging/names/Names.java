package org.asyndgan.imaging.names;

import java.text.Normalizer;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Reduces the names of classes and channels to keys, which are equal if two names differ only in spelling. */
public final class Names {

    /** A word of camel case, a number, or a sign that carries meaning, as in T2*, CD8+ and CD8-. */
    private static final Pattern WORD = Pattern.compile(
            "\\p{Lu}+(?!\\p{Ll})|\\p{Lu}?\\p{Ll}+|[\\p{L}\\p{M}]+|\\d+|-(?![\\p{L}\\d])(?<! -)|[^\\s_.,=()/-]");

    /** Modalities and MR sequences that differ from each other, each with a pattern of its other spellings. */
    private static final Map<String, Pattern> MODALITIES = Map.ofEntries(
            Map.entry("t1", Pattern.compile("t1(n|native|pre|precontrast)")),
            Map.entry("t1ce", Pattern.compile("t1\\+?(c|ce|gd|gad|post|contrast|postcontrast)|cet1")),
            Map.entry("t2", Pattern.compile("t2[tf]se")),
            Map.entry("t2*", Pattern.compile("t2star")),
            Map.entry("flair", Pattern.compile("t2f|t2flair")),
            Map.entry("pd", Pattern.compile("protondensity")),
            Map.entry("dwi", Pattern.compile("diffusion")),
            Map.entry("adc", Pattern.compile("adcmap")),
            Map.entry("ct", Pattern.compile("computedtomography")),
            Map.entry("pet", Pattern.compile("pt")),
            Map.entry("r", Pattern.compile("red")),
            Map.entry("g", Pattern.compile("green")),
            Map.entry("b", Pattern.compile("blue")));

    private Names() {}

    /** The key of a class: {@code Kidney_L}, {@code left kidney} and {@code mask_KidneyLeft} have the same. */
    public static String classKey(String name) {
        // L before a number is a lumbar vertebra.
        String spelled = String.join(" ", words(name))
                .replaceAll("^(mask|seg) | (mask|seg)$", "")
                .replaceAll("\\blt?\\b(?! \\d)", "left")
                .replaceAll("\\brt?\\b(?! \\d)", "right")
                .replace("tumour", "tumor")
                .replaceAll("\\boe(?=dema|sophag)", "e");
        return joined(spelled).replaceFirst("(.*?)(left|right)", "$2$1");
    }

    /** The key of a channel: {@code T1} and {@code t1w} have the same, and {@code T1ce} has another. */
    public static String channelKey(String name) {
        String key = joined(String.join(" ", words(name)))
                .replaceFirst("(?<=t1|t2|pd|\\*|star)(weighted|wi|w(?!ater))", "")
                .replaceFirst("^mri$", "mr");
        for (Map.Entry<String, Pattern> modality : MODALITIES.entrySet()) {
            if (modality.getValue().matcher(key).matches()) {
                return modality.getKey();
            }
        }
        return key;
    }

    /** The key of a site: {@code St. Mary}, {@code st_mary} and {@code StMary} have the same. */
    public static String siteKey(String name) {
        return joined(String.join(" ", words(SiteName.of(name).replaceAll("[-_]", " "))));
    }

    /** Whether two channels with different keys may still be the same, because one is not a known modality. */
    public static boolean mayBeOneChannel(String one, String other) {
        return !MODALITIES.containsKey(channelKey(one)) || !MODALITIES.containsKey(channelKey(other));
    }

    /** Finds the name itself among the candidates, or else the only candidate with its key. */
    public static Optional<String> find(String name, Collection<String> candidates, UnaryOperator<String> key) {
        if (candidates.contains(name)) {
            return Optional.of(name);
        }
        String wanted = key.apply(name);
        List<String> alike = candidates.stream()
                .filter(other -> key.apply(other).equals(wanted))
                .toList();
        return alike.size() == 1 ? Optional.of(alike.get(0)) : Optional.empty();
    }

    /** The words and numbers of a name, in lower case. */
    public static List<String> words(String name) {
        return WORD.matcher(composed(name))
                .results()
                .map(word -> word.group().toLowerCase(Locale.ROOT))
                .toList();
    }

    /** Removes all spaces except those between two numbers. */
    public static String joined(String words) {
        return words.replaceAll("(?<!\\d) | (?!\\d)", "");
    }

    /** Normalises a name to Unicode NFC. */
    public static String composed(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFC);
    }

    /** The letters and digits of a column's name. */
    public static String columnKey(String column) {
        return column.replaceAll("[^\\p{L}\\p{N}]", "");
    }
}

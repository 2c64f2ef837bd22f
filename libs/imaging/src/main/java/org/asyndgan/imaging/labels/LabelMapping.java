package org.asyndgan.imaging.labels;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.names.SiteName;
import org.asyndgan.imaging.volume.LabelRounding;

/**
 * Remaps label values before they become classes, such as {@code 255=1}.
 *
 * <p>It harmonises label conventions between sites and merges instance ids into one class. It also declares what is not annotated.
 *
 * @param rules the first match wins; unmatched values are unchanged
 */
public record LabelMapping(List<Rule> rules, List<PartialLabels> partial) {

    public static final LabelMapping NONE = new LabelMapping(List.of(), List.of());

    /** The name of nnU-Net's label for pixels that are not annotated. */
    public static final String IGNORE = "ignore";

    /** The target of a rule that ignores its values. */
    public static final int IGNORED = -1;

    private static final int MAX_VALUE = 65_535;
    private static final Pattern RULE = Pattern.compile("(?:([^:=]+):)?(\\d{1,5})(?:-(\\d{1,5}))?=(\\d{1,5}|ignore)");

    public LabelMapping {
        rules = List.copyOf(rules);
        partial = List.copyOf(partial);
    }

    /**
     * Parses rules such as {@code 255=1}, {@code mercy:255=1} for one site, or {@code 1-65535=1} for a range.
     * {@code 3=ignore}, {@code gaps=ignore} and {@code 2=unlabelled} declare pixels, slices and classes as not annotated.
     *
     * @throws IllegalArgumentException if a rule is malformed
     */
    public static LabelMapping parse(List<String> texts) {
        List<Rule> rules = new ArrayList<>();
        List<PartialLabels> partial = new ArrayList<>();
        for (String text : texts) {
            Optional<PartialLabels> declared = PartialLabels.parse(text.strip());
            if (declared.isPresent()) {
                partial.add(declared.get());
                continue;
            }
            Matcher parts = RULE.matcher(text.strip().replaceFirst("(?<=^|:)-1=", LabelRounding.MINUS_ONE + "="));
            if (!parts.matches()) {
                throw new IllegalArgumentException(
                        "\"" + text + "\" is not a valid --label-map rule; use VALUE=CLASS,"
                                + " such as 255=1, FROM-TO=CLASS for a range, VALUE=ignore, gaps=ignore or CLASS=unlabelled for what is not annotated, and the prefix SITE: for a single site");
            }
            int from = Integer.parseInt(parts.group(2));
            rules.add(new Rule(
                    parts.group(1) == null ? "" : SiteName.of(parts.group(1)),
                    from,
                    parts.group(3) == null ? from : Integer.parseInt(parts.group(3)),
                    parts.group(4).equals(IGNORE) ? IGNORED : Integer.parseInt(parts.group(4))));
        }
        return new LabelMapping(rules, partial);
    }

    /** The rules that apply to a site. */
    public LabelMapping of(String site) {
        return new LabelMapping(
                rules.stream()
                        .filter(rule -> rule.site().isEmpty() || rule.site().equals(site))
                        .map(rule -> new Rule("", rule.from(), rule.to(), rule.becomes()))
                        .toList(),
                partial.stream()
                        .filter(rule -> rule.site().isEmpty() || rule.site().equals(site))
                        .map(rule -> new PartialLabels("", rule.kind(), rule.value(), rule.host()))
                        .toList());
    }

    /** Returns a mapping that also ignores a value, unless a rule names just that value. */
    public LabelMapping ignoring(int value) {
        if (rules.stream().anyMatch(rule -> rule.from() == value && rule.to() == value)) {
            return this;
        }
        return new LabelMapping(
                Stream.concat(Stream.of(new Rule("", value, value, IGNORED)), rules.stream())
                        .toList(),
                partial);
    }

    /** Returns the flag that applies one site's mapping and then moves some of the resulting values, for a warning. */
    public String adviceToMove(String site, Map<Integer, Integer> moves) {
        IntUnaryOperator moved = value -> moves.getOrDefault(value, value);
        List<Rule> all = new ArrayList<>();
        rules.forEach(rule -> all.add(new Rule(site, rule.from(), rule.to(), moved.applyAsInt(rule.becomes()))));
        moves.forEach((from, to) -> {
            if (rules.stream().noneMatch(rule -> from >= rule.from() && from <= rule.to())) {
                all.add(new Rule(site, from, from, to));
            }
        });
        List<PartialLabels> declared = partial.stream()
                .map(one -> new PartialLabels(
                        site, one.kind(), moved.applyAsInt(one.value()), moved.applyAsInt(one.host())))
                .toList();
        return "--label-map " + new LabelMapping(all, declared)
                + (equals(NONE) ? "" : " (instead of this site's rules, and before those for all sites)");
    }

    public boolean declaresPartialLabels() {
        return !partial.isEmpty() || rules.stream().anyMatch(rule -> rule.becomes() == IGNORED);
    }

    /** Whether a value in a label file marks pixels that are not annotated. */
    public boolean ignores(int value) {
        return target(value) == IGNORED;
    }

    /** The positions that are not annotated in a label [slices · H, W] with its original values. */
    public BitSet ignored(RawImage label, int slices) {
        BitSet ignored = new BitSet();
        for (PartialLabels rule : partial) {
            if (rule.kind() != PartialLabels.Kind.CLASS) {
                ignored.or(LabelledSlices.skipped(apply(label), slices, rule.kind()));
            }
        }
        if (rules.stream().anyMatch(rule -> rule.becomes() == IGNORED)) {
            IntStream.range(0, label.size()).filter(p -> ignores(label.at(p))).forEach(ignored::set);
        }
        return ignored;
    }

    /** The values that are not annotated in the cases that lack them, each with the value that its pixels then have. */
    public Map<Integer, Integer> hosts() {
        Map<Integer, Integer> hosts = new TreeMap<>();
        partial.stream().filter(rule -> rule.value() > 0).forEach(rule -> hosts.putIfAbsent(rule.value(), rule.host()));
        return hosts;
    }

    /** The sites that have site-specific rules. */
    public List<String> sites() {
        return Stream.concat(rules.stream().map(Rule::site), partial.stream().map(PartialLabels::site))
                .filter(site -> !site.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the remapped label, or the same object if there are no rules. */
    public RawImage apply(RawImage label) {
        if (rules.isEmpty()) {
            return label;
        }
        int[] becomes = new int[label.ceiling() + 1];
        int largest = 0;
        for (int value = 0; value < becomes.length; value++) {
            becomes[value] = becomes(value);
            largest = Math.max(largest, becomes[value]);
        }
        return RawImage.grey(label.height(), label.width(), largest > 255 ? 16 : 8, p -> becomes[label.at(p)]);
    }

    /** Returns the mapped value; 0 for one that is ignored. */
    public int becomes(int value) {
        return Math.max(0, target(value));
    }

    private int target(int value) {
        for (Rule rule : rules) {
            if (value >= rule.from() && value <= rule.to()) {
                return rule.becomes();
            }
        }
        return value;
    }

    /** The inverse of {@link #parse}. */
    public List<String> texts() {
        return Stream.concat(rules.stream(), partial.stream())
                .map(Object::toString)
                .toList();
    }

    /** Returns the rules in command-line syntax. */
    @Override
    public String toString() {
        return String.join(",", texts());
    }

    /**
     * Maps every value between {@code from} and {@code to}, inclusive, to {@code becomes}.
     *
     * @param site the site that the rule applies to; empty for all sites
     */
    public record Rule(String site, int from, int to, int becomes) {

        public Rule {
            if (from > to || to > MAX_VALUE || becomes > MAX_VALUE) {
                throw new IllegalArgumentException("A label mapping rule needs an ascending range and values from 0 to "
                        + MAX_VALUE + ", not " + from + "-" + to + "=" + becomes);
            }
        }

        @Override
        public String toString() {
            return (site.isEmpty() ? "" : site + ":") + from + (from == to ? "" : "-" + to) + "="
                    + (becomes == IGNORED ? IGNORE : becomes);
        }
    }
}

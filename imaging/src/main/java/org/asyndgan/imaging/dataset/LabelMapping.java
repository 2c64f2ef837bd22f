package org.asyndgan.imaging.dataset;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.asyndgan.imaging.image.RawImage;

/**
 * Remaps label values before they become classes, such as {@code 255=1}.
 *
 * <p>It harmonises label conventions between sites and merges instance ids into one class.
 *
 * @param rules the first match wins; unmatched values are unchanged
 */
public record LabelMapping(List<Rule> rules) {

    public static final LabelMapping NONE = new LabelMapping(List.of());

    private static final int MAX_VALUE = 65_535;
    private static final Pattern RULE = Pattern.compile("(?:([^:=]+):)?(\\d{1,5})(?:-(\\d{1,5}))?=(\\d{1,5})");

    public LabelMapping {
        rules = List.copyOf(rules);
    }

    /**
     * Parses rules such as {@code 255=1}, {@code mercy:255=1} for one site, or {@code 1-65535=1} for a range.
     *
     * @throws IllegalArgumentException if a rule is malformed
     */
    public static LabelMapping parse(List<String> texts) {
        List<Rule> rules = new ArrayList<>();
        for (String text : texts) {
            Matcher parts = RULE.matcher(text.strip());
            if (!parts.matches()) {
                throw new IllegalArgumentException("\"" + text + "\" is not a valid --label-map rule; use VALUE=CLASS,"
                        + " such as 255=1, FROM-TO=CLASS for a range, and the prefix SITE: for a single site");
            }
            int from = Integer.parseInt(parts.group(2));
            rules.add(new Rule(
                    parts.group(1) == null ? "" : parts.group(1),
                    from,
                    parts.group(3) == null ? from : Integer.parseInt(parts.group(3)),
                    Integer.parseInt(parts.group(4))));
        }
        return new LabelMapping(rules);
    }

    /** The rules that apply to a site. */
    LabelMapping of(String site) {
        return new LabelMapping(rules.stream()
                .filter(rule -> rule.site().isEmpty() || rule.site().equals(site))
                .map(rule -> new Rule("", rule.from(), rule.to(), rule.becomes()))
                .toList());
    }

    /** The sites that have site-specific rules. */
    List<String> sites() {
        return rules.stream()
                .map(Rule::site)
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

    /** Returns the mapped value. */
    public int becomes(int value) {
        for (Rule rule : rules) {
            if (value >= rule.from() && value <= rule.to()) {
                return rule.becomes();
            }
        }
        return value;
    }

    /** Returns the rules in command-line syntax. */
    @Override
    public String toString() {
        return rules.stream().map(Rule::toString).collect(Collectors.joining(","));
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
            return (site.isEmpty() ? "" : site + ":") + from + (from == to ? "" : "-" + to) + "=" + becomes;
        }
    }
}

package org.asyndgan.imaging.dataset;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A declaration of what was not annotated, as a rule of a {@link LabelMapping}.
 *
 * @param site the site that it applies to; empty for all sites
 * @param value a mapped label value that is not annotated in the cases that lack it; 0 declares empty slices as not annotated
 * @param host the label value that its pixels have in those cases
 */
public record PartialLabels(String site, int value, int host) {

    private static final Pattern RULE =
            Pattern.compile("(?:([^:=]+):)?(?:empty=ignore|([1-9]\\d{0,4})=unlabell?ed(?:-in-(\\d{1,5}))?)");

    static Optional<PartialLabels> parse(String text) {
        Matcher parts = RULE.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(new PartialLabels(
                Objects.requireNonNullElse(parts.group(1), ""), number(parts.group(2)), number(parts.group(3))));
    }

    private static int number(String digits) {
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    @Override
    public String toString() {
        String rule = value == 0 ? "empty=ignore" : value + "=unlabelled" + (host == 0 ? "" : "-in-" + host);
        return site.isEmpty() ? rule : site + ":" + rule;
    }
}

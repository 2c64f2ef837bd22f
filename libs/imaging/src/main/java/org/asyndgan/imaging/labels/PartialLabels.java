package org.asyndgan.imaging.labels;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.asyndgan.imaging.names.SiteName;

/**
 * A declaration of what was not annotated, as a rule of a {@link LabelMapping}.
 *
 * @param site the site that it applies to; empty for all sites
 * @param value for {@link Kind#CLASS}, its mapped label value
 * @param host the label value that the pixels of that class have instead
 */
public record PartialLabels(String site, Kind kind, int value, int host) {

    private static final Pattern RULE =
            Pattern.compile("(?:([^:=]+):)?(?:(gaps|empty)=ignore|([1-9]\\d{0,4})=unlabell?ed(?:-in-(\\d{1,5}))?)");

    static Optional<PartialLabels> parse(String text) {
        Matcher parts = RULE.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Kind kind = parts.group(2) == null
                ? Kind.CLASS
                : Kind.valueOf(parts.group(2).toUpperCase(Locale.ROOT));
        return Optional.of(new PartialLabels(
                SiteName.of(Objects.requireNonNullElse(parts.group(1), "")),
                kind,
                number(parts.group(3)),
                number(parts.group(4))));
    }

    private static int number(String digits) {
        return digits == null ? 0 : Integer.parseInt(digits);
    }

    @Override
    public String toString() {
        String rule = kind == Kind.CLASS
                ? value + "=unlabelled" + (host == 0 ? "" : "-in-" + host)
                : kind.name().toLowerCase(Locale.ROOT) + "=ignore";
        return site.isEmpty() ? rule : site + ":" + rule;
    }

    /** What is not annotated. */
    public enum Kind {
        /** A class, in the cases that lack it. */
        CLASS,
        /** The skipped slices of the volumes that are labelled on isolated slices. */
        GAPS,
        /** Every slice or picture without a label. */
        EMPTY
    }
}

package org.asyndgan.imaging.problem;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The kinds of {@link Warning}. Users write them in lower case with hyphens, such as {@code shared-patients}. */
public enum WarningCode {
    BROKEN_LINKS(Severity.MINOR),
    SKIPPED_FILES(Severity.MINOR),
    OWN_OUTPUT(Severity.MINOR),
    UNVERIFIED_MASKS(Severity.SERIOUS),
    SITE_NAME(Severity.MINOR),
    SYNONYMS(Severity.SERIOUS),
    UNDECLARED_CHANNEL(Severity.SERIOUS),
    UNUSED_CHANNEL(Severity.MINOR),
    UNUSED_CLASS(Severity.MINOR),
    UNUSED_STRUCTURE(Severity.MINOR),

    SHARED_IMAGES(Severity.SERIOUS),
    SHARED_MASKS(Severity.SERIOUS),
    SHARED_PATIENTS(Severity.SERIOUS),
    SIMILAR_NAMES(Severity.MINOR),
    DUPLICATE_IMAGES(Severity.MINOR),
    NEAR_DUPLICATES(Severity.MINOR),
    NO_TEST_CASES(Severity.MINOR),
    FEW_FINDINGS(Severity.MINOR),
    FEW_IMAGES(Severity.MINOR),
    SMALL_SITE(Severity.MINOR),

    VOLUME_FILES(Severity.MINOR),
    MIXED_PLANES(Severity.MINOR),
    MIXED_SIZES(Severity.MINOR),
    CONSTANT_SITE(Severity.SERIOUS),
    CONSTANT_IMAGES(Severity.MINOR),
    CONSTANT_CHANNEL(Severity.MINOR),

    UNNAMED_CHANNELS(Severity.MINOR),
    GREY_AS_RGB(Severity.MINOR),
    MISSING_CHANNEL(Severity.MINOR),
    NO_SHARED_CHANNEL(Severity.SERIOUS),
    UNTRAINED_CHANNEL(Severity.SERIOUS),

    SWAPPED_LABELS(Severity.SERIOUS),
    SWAPPED_CHANNELS(Severity.SERIOUS),
    SPACING_UNITS(Severity.SERIOUS),
    FLIPPED_SITE(Severity.SERIOUS),
    MIXED_CONVENTIONS(Severity.SERIOUS),
    TURNED_MASKS(Severity.SERIOUS),
    FIELD_OF_VIEW(Severity.MINOR),
    SLICE_SPACING(Severity.MINOR),
    CLASS_SIZE(Severity.MINOR),
    CLASS_POSITION(Severity.MINOR),
    CLASS_INTENSITY(Severity.MINOR),
    LOST_CLASS(Severity.MINOR),
    RARE_CLASS(Severity.SERIOUS),

    CLASS_NAMES(Severity.SERIOUS),
    UNNAMED_LABELS(Severity.SERIOUS),
    LABEL_VALUES(Severity.SERIOUS),
    SMALL_LABELS(Severity.MINOR),
    NO_FOREGROUND(Severity.SERIOUS),
    NO_BACKGROUND(Severity.SERIOUS),
    INVERTED_LABELS(Severity.MINOR),
    BLURRED_LABELS(Severity.SERIOUS),
    INSTANCE_IDS(Severity.SERIOUS),

    ABSENT_CLASS(Severity.SERIOUS),
    INCOMPLETE_CASES(Severity.SERIOUS),
    HEALTHY_CASES(Severity.MINOR),
    SPARSE_SLICES(Severity.SERIOUS),
    SCRIBBLES(Severity.SERIOUS),
    UNUSED_CASES(Severity.MINOR),
    VOID_LABEL(Severity.SERIOUS);

    public static final String HELP = "Starts despite the warnings with these codes, which inspect prints in brackets.";

    private final Severity severity;

    WarningCode(Severity severity) {
        this.severity = severity;
    }

    /** Parses codes, or {@code all}; throws {@link IllegalArgumentException} for an unknown one. */
    public static Set<WarningCode> parse(List<String> texts) {
        Set<WarningCode> codes = EnumSet.noneOf(WarningCode.class);
        for (String text : texts) {
            List<WarningCode> matching = Stream.of(values())
                    .filter(code -> text.equals("all") || code.toString().equals(text.strip()))
                    .toList();
            if (matching.isEmpty()) {
                throw new IllegalArgumentException("--accept " + text
                        + " is not a warning's code; those that stop a run are "
                        + Stream.of(values()).filter(WarningCode::isSerious).toList());
            }
            codes.addAll(matching);
        }
        return codes;
    }

    /** Whether the warning stops a run unless it is accepted. */
    public boolean isSerious() {
        return severity == Severity.SERIOUS;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private enum Severity {
        MINOR,
        SERIOUS
    }
}

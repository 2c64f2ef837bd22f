package org.asyndgan.imaging.dataset;

import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the patient in a file name. The result depends on that name alone, so adding files does not change a split. */
public final class PatientNames {

    /** Words that distinguish the scans of one person. */
    private static final String SCAN =
            "(?:(?:frame|slice|phase|visit|ses|session|timepoint|tp|day|week|month|fu|echo|run|patch|tile|aug)[ _-]?\\d+"
                    + "|ed|es|pre|post|preop|postop|baseline|followup|retest|rescan|left|right|arterial|venous|delayed"
                    + "|t[12](?:w|n|c|ce|gd|f)?|flair|adc|dwi|lge|c0|cine|[24]ch|ct|cbct|mri?|pet)";

    private static final Pattern BIDS = Pattern.compile("(sub-[A-Za-z0-9]+)(_.*)?");

    /** Such as patient3_LGE. In case_01_007 the first number may be a centre, so a letter must follow. */
    private static final Pattern PERSON =
            Pattern.compile("(?i)((?:.*[ _./-])?(?:patient|pat|pt|subject|subj|sub|case)[ _-]?\\d+)[ _.-]+\\p{L}.*");

    /** Such as 017_frame01. */
    private static final Pattern SCANS = Pattern.compile("(?i)(\\D*\\d.*?)(?:[ _.-]+" + SCAN + ")+");

    /** Weaker signs, such as in 017-001, 017_2021-03-09, 017b, ED_017 and smith_ED. */
    private static final List<Pattern> HINTS = Stream.of(
                    "(.+)[ _.-][^ _.-]+",
                    "(\\D*\\d[^ _.-]*)[ _.-].+",
                    "(.+)/.+",
                    "(.*\\d)\\p{L}",
                    "(?i)" + SCAN + "[ _.-]+(.+)")
            .map(Pattern::compile)
            .toList();

    private PatientNames() {}

    static boolean isBids(String name) {
        return BIDS.matcher(name).matches();
    }

    /** The part of a name that identifies the patient; the whole name if that is unclear. */
    public static String patientIn(String name) {
        for (Pattern pattern : List.of(BIDS, PERSON, SCANS)) {
            String part = part(pattern, name);
            if (!part.equals(name)) {
                return part;
            }
        }
        return name;
    }

    /** Other ways to find a patient in a name, which are too uncertain to split by. */
    public static List<UnaryOperator<String>> hints() {
        return HINTS.stream()
                .<UnaryOperator<String>>map(pattern -> name -> part(pattern, name))
                .toList();
    }

    /** A key that ignores case and separators. */
    public static String key(String patient) {
        return String.join(" ", Names.words(patient.toLowerCase(Locale.ROOT)));
    }

    private static String part(Pattern pattern, String name) {
        Matcher matcher = pattern.matcher(name);
        return matcher.matches() ? matcher.group(1) : name;
    }
}

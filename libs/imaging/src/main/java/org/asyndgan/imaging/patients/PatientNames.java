package org.asyndgan.imaging.patients;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.imaging.names.Names;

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

    /** The words and numbers of an id. Letter case, blanks and punctuation are not part of it. */
    private static final Pattern PART = Pattern.compile("[\\p{L}\\p{M}]+|\\p{N}+");

    /** What tells the scans of one person apart anywhere in a {@link #spellingKey}: more than is safe to merge by. */
    private static final Pattern ANY_SCAN = Pattern.compile("\\b(?:"
            + "(?:frame|slice|phase|visit|timepoint|time point|tp|session|ses|fu|follow ?up|echo) \\d+"
            + "|ses \\p{L}+(?: \\d+)?|[24] ch"
            + "|ed|es|(?:end )?(?:dia|sy)stole|(?:pre|post)(?: ?op)?|baseline|follow ?up|retest|rescan|copy"
            + "|left|right|od|os|art(?:erial)?|portal|pv|venous|delayed|native"
            + "|flair|adc|dwi|lge|cine|cc|mlo|axial|coronal|sagittal"
            + ")\\b");

    private static final Pattern HASH = Pattern.compile("(?i)(?=[a-f]*\\d)(?=\\d*[a-f])\\p{XDigit}{8}");
    private static final Pattern NOBODY =
            Pattern.compile("(?:(?:img|image|scan|ct|mri?|us|data|train|test|val|case|patient|video) ?)*");

    private static final String DATE = "(?:19|20)\\d\\d[_.-]?(?:0[1-9]|1[0-2])[_.-]?(?:0[1-9]|[12]\\d|3[01])";

    /** The signs that need the spelling: a date beside a numbered id, and T1 or T2 as a word. */
    private static final Pattern DATE_OR_WEIGHTING = Pattern.compile("(?i)(?<=\\d\\p{L}{0,3})[ _.-]+" + DATE + "(?!\\d)"
            + "|^" + DATE + "(?=[ _.-]+(?:p|pat|patient|sub|subject|id)[ _-]?\\d)"
            + "|(?<![\\p{L}\\d])t[12](?:w|n|c|ce|gd|f)?(?![\\p{L}\\d])");

    private static final Pattern CASE_COLUMN = Pattern.compile("case(id|no|nr|number)?");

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

    /** The words and numbers of an id, in lower case and without leading zeros. */
    static String spellingKey(String id) {
        return PART.matcher(Normalizer.normalize(id, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT))
                .results()
                .map(part -> part.group().replaceFirst("^0+(?=\\d)", ""))
                .collect(Collectors.joining(" "));
    }

    /** A key that two ids share if they differ only in spelling, or in a visit, phase, slice or date. */
    static String personKey(String id) {
        String whole = spellingKey(id);
        String person = ANY_SCAN.matcher(
                        spellingKey(DATE_OR_WEIGHTING.matcher(id).replaceAll(" ")))
                .replaceAll("")
                .replaceAll(" +", " ")
                .strip();
        // A hash has such words by chance, and slice_001 or ct_slice_001 names nobody.
        boolean isId = !HASH.matcher(id).find() && !NOBODY.matcher(person).matches();
        return whole.isEmpty() ? id : Names.joined(isId ? person : whole);
    }

    private static String part(Pattern pattern, String name) {
        Matcher matcher = pattern.matcher(name);
        return matcher.matches() ? matcher.group(1) : name;
    }

    /** The value of a column such as {@code case} or {@code Case ID} among a row's fields. */
    public static Optional<String> caseIn(Map<String, String> fields) {
        return fields.keySet().stream()
                .filter(column -> CASE_COLUMN.matcher(Names.columnKey(column)).matches())
                .sorted()
                .map(fields::get)
                .findFirst()
                .filter(value -> !value.isEmpty());
    }
}

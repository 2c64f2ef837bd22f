package org.asyndgan.imaging.layout;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.TextFile;
import org.asyndgan.imaging.file.Csv;
import org.asyndgan.imaging.layout.Manifest.Row;
import org.asyndgan.imaging.names.Names;
import org.asyndgan.imaging.problem.DatasetException;

/**
 * The cells of a {@link Manifest}: RFC 4180 in a {@link TextFile}, as spreadsheets save it.
 *
 * <p>The header is the line with a column {@code file}, and it shows the separator. Titles above it and empty rows are
 * skipped.
 *
 * @param header the names of the columns in lower case, with {@code patient} for its other spellings
 */
record ManifestTable(List<String> header, List<Row> rows) {

    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');
    private static final int MAX_TITLE_LINES = 30;

    /** The names of the patient's column without blanks and punctuation, in the order of preference. */
    private static final List<Pattern> PATIENT_COLUMNS = List.of(
            Pattern.compile("patient"),
            Pattern.compile("patientid"),
            Pattern.compile("subject"),
            Pattern.compile("subjectid"),
            Pattern.compile("participant(id)?|(patient|pat|pt|subject|subj|person)(id|no|nr|number)|mrn"));

    /** Spreadsheets keep the non-breaking and zero-width spaces of pasted text. */
    private static final Pattern PADDING =
            Pattern.compile("^[\\s\\p{Cf}]+|[\\s\\p{Cf}]+$", Pattern.UNICODE_CHARACTER_CLASS);

    /** Reads a manifest, or fails with ADG-212. */
    static ManifestTable read(Path path) {
        List<String> lines = lines(path);
        Header header = Header.in(lines)
                .orElseThrow(() -> invalid(
                        lines.stream().allMatch(String::isBlank)
                                ? "Manifest " + path
                                        + " is empty. List the images in it, or remove it to use all files."
                                : "Manifest " + path + " has no file column in its header. The supported columns are"
                                        + " file, site, split and patient, separated by commas, semicolons or tabs."));
        header.requireUniqueColumns(path);
        header.requireOnlyTitlesAbove(path, lines);
        String text = String.join("", lines.subList(header.line(), lines.size()));
        List<Row> rows = new ArrayList<>();
        int line = header.line() + 1;
        try (CSVParser parser = CSVParser.parse(text, format(header.separator()))) {
            // hasNext() parses a record, so its first line is noted before the call.
            for (Iterator<CSVRecord> records = parser.iterator(); records.hasNext(); ) {
                List<String> fields = fields(records.next());
                if (filled(fields) > 0) {
                    rows.add(header.row(path, line, fields));
                }
                line = header.line() + (int) parser.getCurrentLineNumber() + 1;
            }
        } catch (IOException | UncheckedIOException e) {
            throw new DatasetException(
                    ErrorCode.MANIFEST_INVALID,
                    "Line " + line + " of manifest " + path + " is not valid CSV. Check its double quotes.",
                    e);
        }
        return new ManifestTable(header.columns(), List.copyOf(rows));
    }

    /** Whether a file is text with a manifest's header. Other tools have files of the same name. */
    static boolean hasHeader(Path path) {
        try {
            return Header.in(lines(path)).isPresent();
        } catch (DatasetException _) {
            return false;
        }
    }

    /** The lines with their ends, which a quoted field may contain. */
    private static List<String> lines(Path path) {
        try {
            return List.of(TextFile.read(path).split("(?<=\n)|(?<=\r)(?!\n)", -1));
        } catch (IOException e) {
            throw new DatasetException(
                    ErrorCode.MANIFEST_INVALID,
                    "Manifest " + path + " cannot be read: " + FileErrors.reason(e) + ".",
                    e);
        }
    }

    private static CSVFormat format(char separator) {
        return CSVFormat.RFC4180
                .builder()
                .setDelimiter(separator)
                .setIgnoreSurroundingSpaces(true)
                .get();
    }

    /** The fields of one line; none if it is not valid CSV, which a title need not be. */
    private static List<String> fields(String line, char separator) {
        try (CSVParser parser = CSVParser.parse(line, format(separator))) {
            return parser.stream().findFirst().map(ManifestTable::fields).orElse(List.of());
        } catch (IOException | UncheckedIOException _) {
            return List.of();
        }
    }

    private static List<String> fields(CSVRecord record) {
        return record.stream()
                .map(field -> PADDING.matcher(field).replaceAll(""))
                .map(Csv::unescaped)
                .toList();
    }

    private static long filled(List<String> fields) {
        return fields.stream().filter(field -> !field.isEmpty()).count();
    }

    private static DatasetException invalid(String message) {
        return new DatasetException(ErrorCode.MANIFEST_INVALID, message);
    }

    /** The header, with the number of its line, from 1. */
    private record Header(int line, char separator, List<String> columns) {

        /** A title may have the word "file" too, so the line with the most known columns wins. */
        static Optional<Header> in(List<String> lines) {
            List<Header> candidates = new ArrayList<>();
            for (int i = 0; i < Math.min(lines.size(), MAX_TITLE_LINES + 1); i++) {
                for (char separator : SEPARATORS) {
                    candidates.add(new Header(i + 1, separator, names(fields(lines.get(i), separator))));
                }
            }
            return candidates.stream()
                    .filter(header -> header.columns.contains(Manifest.FILE))
                    .reduce((first, next) -> next.knownColumns() > first.knownColumns() ? next : first);
        }

        private static List<String> names(List<String> fields) {
            List<String> names = new ArrayList<>(fields);
            // R and NumPy begin a header with a comment sign.
            names.replaceAll(name -> name.toLowerCase(Locale.ROOT).replaceFirst("^#\\s*(?=.)", ""));
            PATIENT_COLUMNS.stream()
                    .flatMap(spelling -> names.stream()
                            .filter(name ->
                                    spelling.matcher(Names.columnKey(name)).matches()))
                    .findFirst()
                    .ifPresent(chosen -> names.replaceAll(name -> name.equals(chosen) ? Manifest.PATIENT : name));
            return List.copyOf(names);
        }

        private long knownColumns() {
            return columns.stream().filter(Manifest.COLUMNS::contains).count();
        }

        void requireUniqueColumns(Path path) {
            for (String name : Manifest.COLUMNS) {
                if (columns.indexOf(name) != columns.lastIndexOf(name)) {
                    throw invalid("Manifest " + path + " has the column " + name
                            + " twice (column names ignore case). Rename one of them.");
                }
            }
        }

        /** Sorting a sheet can move its header down among the rows. */
        void requireOnlyTitlesAbove(Path path, List<String> lines) {
            for (int above = 1; above < line; above++) {
                List<String> fields = fields(lines.get(above - 1), separator);
                int file = columns.indexOf(Manifest.FILE);
                if (fields.size() == columns.size()
                        && fields.get(file).matches("\\S*\\d\\S*|.+\\.\\p{Alpha}{3,4}(\\.gz)?")
                        && filled(fields) >= Math.min(2, filled(columns))) {
                    throw invalid("Line " + above + " of manifest " + path + " looks like a row, but is above the"
                            + " header in line " + line + ". Move it below the header, or remove it.");
                }
            }
        }

        Row row(Path path, int number, List<String> fields) {
            if (fields.size() < columns.size() || filled(fields.subList(columns.size(), fields.size())) > 0) {
                throw invalid("Line " + number + " of manifest " + path + " has " + fields.size()
                        + " fields, but the header has " + columns.size() + " columns. Give each column a field,"
                        + " and enclose fields that contain the header's separator in double quotes.");
            }
            Map<String, String> byName = new HashMap<>();
            for (int i = 0; i < columns.size(); i++) {
                byName.put(columns.get(i), fields.get(i));
            }
            for (String column : List.of(Manifest.FILE, Manifest.SITE)) {
                if ("".equals(byName.get(column))) {
                    throw invalid("Line " + number + " of manifest " + path + " has no " + column
                            + ". Enter it, or remove the line.");
                }
            }
            // Two spellings of one patient id would count as two patients, possibly in different splits.
            byName.computeIfPresent(Manifest.PATIENT, (_, id) -> Names.composed(id));
            return new Row(number, byName);
        }
    }
}

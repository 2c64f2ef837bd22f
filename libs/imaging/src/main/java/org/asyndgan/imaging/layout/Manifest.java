package org.asyndgan.imaging.layout;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.names.Names;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.problem.DatasetException;

/**
 * The rows of a {@code manifest.csv}, which {@link ManifestFiles} finds and {@link ManifestTable} parses.
 *
 * <p>The columns are {@code file}, {@code site}, {@code split} and {@code patient}, in any order. {@code fold} may
 * replace {@code split}. Other columns are reported as unused.
 */
final class Manifest {

    static final String FILE_NAME = "manifest.csv";

    static final String FILE = "file";
    static final String SITE = "site";
    static final String PATIENT = "patient";
    private static final String SPLIT = "split";
    private static final String FOLD = "fold";
    static final List<String> COLUMNS = List.of(FILE, SITE, SPLIT, PATIENT, FOLD);

    private final Path path;
    private final List<String> header;
    private final List<Row> allRows;
    private final List<Row> rows;
    private final String firstFold;

    private Manifest(Path path, List<String> header, List<Row> allRows, List<Row> rows) {
        this.path = path;
        this.header = header;
        this.allRows = allRows;
        this.rows = rows;
        // Order by length first, so that fold numbers sort numerically.
        this.firstFold = allRows.stream()
                .flatMap(row -> row.field(FOLD).stream())
                .filter(fold -> !fold.isBlank())
                .min(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .orElse("");
    }

    static Manifest read(Path path) {
        ManifestTable table = ManifestTable.read(path);
        return new Manifest(path, table.header(), table.rows(), table.rows());
    }

    Path path() {
        return path;
    }

    boolean has(String column) {
        return header.contains(column);
    }

    List<Row> rows() {
        return rows;
    }

    /** The sites of the whole file, as it spells them. */
    List<String> sites() {
        return allRows.stream()
                .flatMap(row -> row.field(SITE).stream())
                .map(Names::composed)
                .distinct()
                .toList();
    }

    /**
     * Returns the manifest with only one site's rows, which are all if it has no site column.
     *
     * @param folders all that the site column may name
     */
    Manifest ofSite(Path site, List<Path> folders) {
        if (!has(SITE)) {
            return this;
        }
        List<String> spellings = sites().stream()
                .filter(name -> folderOf(name, folders).equals(Optional.of(site)))
                .toList();
        List<Row> own = allRows.stream()
                .filter(row -> spellings.contains(Names.composed(row.fields().get(SITE))))
                .toList();
        return new Manifest(path, header, allRows, own);
    }

    /** The folder of that very name, or else the only one that differs in case, accents, separators or nnU-Net's number. */
    static Optional<Path> folderOf(String site, List<Path> folders) {
        List<Path> alike = folders.stream()
                .filter(folder -> Stream.of(Listing.name(folder), NnUnet.site(folder, Listing.name(folder)))
                        .anyMatch(name -> Names.siteKey(name).equals(Names.siteKey(site))))
                .toList();
        return alike.stream()
                .filter(folder -> alike.size() == 1 || Listing.name(folder).equals(site))
                .findFirst();
    }

    /**
     * Whether {@code train} of format 1 or 2 has written the manifest, beside the checksums of a run's links to the data. Those
     * were checked when the run began, and nobody can correct them.
     */
    boolean isOfRun() {
        return header.equals(List.of(FILE, SITE, SPLIT, PATIENT))
                && rows.stream().allMatch(row -> row.fields().get(SPLIT).matches("TRAIN|VALIDATION|TEST"))
                && Files.exists(path.resolveSibling("SHA256SUMS"));
    }

    List<String> unusedColumns() {
        return header.stream()
                .filter(name -> !name.isEmpty() && !COLUMNS.contains(name))
                .toList();
    }

    /**
     * The split of a row; empty if the manifest defines none.
     *
     * <p>Without a {@code split} column, the first cross-validation fold is the test set.
     */
    Optional<Split> split(Row row) {
        if (has(SPLIT)) {
            return row.field(SPLIT).map(text -> Split.ofWord(text).orElseThrow(() -> unknownSplit(row, text)));
        }
        return row.field(FOLD).map(fold -> ofFold(row, fold));
    }

    private Split ofFold(Row row, String fold) {
        if (fold.isBlank()) {
            throw new DatasetException(
                    ErrorCode.MANIFEST_INVALID,
                    "Line " + row.line() + " of manifest " + path
                            + " has no fold, so its split is unknown. Enter its fold; the first fold is the test set.");
        }
        return Split.ofWord(fold).orElse(fold.equals(firstFold) ? Split.TEST : Split.TRAIN);
    }

    private DatasetException unknownSplit(Row row, String text) {
        return new DatasetException(
                ErrorCode.MANIFEST_INVALID,
                "Line " + row.line() + " of manifest " + path + " has the split \"" + text
                        + "\". Use train, validation or test, or a word that starts with train, val or test.");
    }

    /**
     * One row of the manifest.
     *
     * @param line the number of its first line in the file, from 1
     */
    record Row(int line, Map<String, String> fields) {

        Optional<String> field(String column) {
            return Optional.ofNullable(fields.get(column));
        }

        String file() {
            return Names.composed(fields.get("file"));
        }

        /** The fields that decide how a case is used, as one text. */
        String assignment() {
            return assignment(field(PATIENT).orElse(""));
        }

        /** The same for another patient. */
        String assignment(String patient) {
            return List.of(field(SPLIT).orElse(""), field(FOLD).orElse(""), patient)
                    .toString();
        }

        Map<String, String> metadata() {
            Map<String, String> others = new HashMap<>(fields);
            others.keySet().removeAll(List.of("file", "site", SPLIT));
            return others;
        }
    }
}

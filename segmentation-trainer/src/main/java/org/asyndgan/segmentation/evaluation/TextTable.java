package org.asyndgan.segmentation.evaluation;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.imaging.file.Csv;

/**
 * A table of plain text that is written as Markdown or CSV.
 *
 * @param rows the rows, each with as many cells as the header
 */
public record TextTable(List<String> header, List<List<String>> rows) {

    /** Formats a number with the given decimal places, independent of the locale. NaN becomes a dash. */
    public static String decimal(double value, int places) {
        return Double.isNaN(value) ? "-" : String.format(Locale.ROOT, "%." + places + "f", value);
    }

    /** Formats a fraction as a percentage, such as {@code 12.5 %}. */
    public static String percent(double share) {
        return decimal(100 * share, 1) + " %";
    }

    /** Removes the columns that contain only dashes. */
    public TextTable withoutEmptyColumns() {
        List<Integer> kept = IntStream.range(0, header.size())
                .filter(column -> rows.stream().anyMatch(row -> !row.get(column).equals("-")))
                .boxed()
                .toList();
        List<List<String>> lines =
                lines().map(line -> kept.stream().map(line::get).toList()).toList();
        return new TextTable(lines.get(0), lines.subList(1, lines.size()));
    }

    /** Renders the table as Markdown, with columns padded so that they align in a terminal. */
    public String markdown() {
        return Stream.concat(Stream.of(header, Collections.nCopies(header.size(), "---")), rows.stream())
                .map(row -> IntStream.range(0, row.size())
                        .mapToObj(column -> String.format("%-" + width(column) + "s", row.get(column)))
                        .collect(Collectors.joining(" | ", "| ", " |\n")))
                .collect(Collectors.joining());
    }

    /** Renders the table as plain lines for a console, with aligned columns. */
    public List<String> aligned() {
        return lines().map(row -> IntStream.range(0, row.size())
                        .mapToObj(column -> String.format("%-" + width(column) + "s", row.get(column)))
                        .collect(Collectors.joining("  "))
                        .stripTrailing())
                .toList();
    }

    private int width(int column) {
        return lines().mapToInt(row -> row.get(column).length()).reduce(3, Math::max);
    }

    public String csv() {
        return Csv.text(lines().toList());
    }

    private Stream<List<String>> lines() {
        return Stream.concat(Stream.of(header), rows.stream());
    }
}

package org.asyndgan.runs.report;

import com.google.common.html.HtmlEscapers;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.segmentation.evaluation.TextTable;

/** Builds self-contained HTML pages and their elements. Titles and text are escaped; elements are HTML already. */
public final class Html {

    private Html() {}

    /** Builds a page with the title as its first heading. */
    public static String page(String title, List<String> elements) {
        String body = "<h1>" + escaped(title) + "</h1>\n" + String.join("\n", elements);
        try (InputStream in = Html.class.getResourceAsStream("page.html")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("{{title}}", escaped(title))
                    .replace("{{body}}", body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String heading(String text) {
        return "<h2>" + escaped(text) + "</h2>";
    }

    public static String verdict(String text) {
        return paragraph("verdict", text);
    }

    public static String note(String text) {
        return paragraph("note", text);
    }

    static String paragraph(String style, String text) {
        return "<p class=\"" + style + "\">" + escaped(text) + "</p>";
    }

    /** Builds a section that is folded until the reader opens it. */
    public static String details(String title, String... elements) {
        return "<details><summary>" + escaped(title) + "</summary>\n" + String.join("\n", elements) + "</details>";
    }

    /** Renders a table, with all text escaped. */
    public static String table(TextTable table) {
        String header = table.header().stream()
                .map(name -> "<th>" + escaped(name) + "</th>")
                .collect(Collectors.joining("", "<tr>", "</tr>"));
        String body = table.rows().stream().map(row -> row(table.header(), row)).collect(Collectors.joining("\n"));
        return "<div class=\"card\"><table><thead>" + header + "</thead>\n" + body + "</table></div>";
    }

    /** Each cell names its column, because a phone shows a row as a list. */
    private static String row(List<String> header, List<String> cells) {
        return IntStream.range(0, cells.size())
                .mapToObj(i -> "<td data-column=\"" + escaped(header.get(i)) + "\">" + escaped(cells.get(i)) + "</td>")
                .collect(Collectors.joining("", "<tr>", "</tr>"));
    }

    /** Puts a caption above {@linkplain Picture pictures}. */
    public static String figure(String caption, String pictures) {
        return "<figure><figcaption>" + escaped(caption) + "</figcaption>" + pictures + "</figure>";
    }

    /** Escapes text for use in an element or a quoted attribute. */
    public static String escaped(String text) {
        return HtmlEscapers.htmlEscaper().escape(text);
    }
}

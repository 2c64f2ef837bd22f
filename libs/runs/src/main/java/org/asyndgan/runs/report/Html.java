package org.asyndgan.runs.report;

import com.google.common.html.HtmlEscapers;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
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
        String body = table.rows().stream().map(row -> row("td", row)).collect(Collectors.joining("\n"));
        return "<div class=\"card\"><table><thead>" + row("th", table.header()) + "</thead>\n" + body
                + "</table></div>";
    }

    private static String row(String tag, List<String> cells) {
        return cells.stream()
                .map(cell -> "<" + tag + ">" + escaped(cell) + "</" + tag + ">")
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

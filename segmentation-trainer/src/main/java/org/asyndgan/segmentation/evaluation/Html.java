package org.asyndgan.segmentation.evaluation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Builds self-contained HTML pages and their elements. Titles and text are escaped. */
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
        return "<p class=\"verdict\">" + escaped(text) + "</p>";
    }

    public static String note(String text) {
        return "<p class=\"note\">" + escaped(text) + "</p>";
    }

    /** Lays out charts or tables side by side. */
    public static String grid(List<String> elements) {
        return "<div class=\"charts\">" + String.join("\n", elements) + "</div>";
    }

    /** Lays out rows of {@linkplain Picture pictures}, keyed by caption, in the map's order. */
    public static String pictures(Map<String, List<String>> rows) {
        StringBuilder table = new StringBuilder("<div class=\"card\"><table class=\"pictures\">");
        rows.forEach((caption, row) -> table.append(
                "<tr><td>" + escaped(caption) + "</td><td>" + String.join("</td><td>", row) + "</td></tr>\n"));
        return table + "</table></div>";
    }

    /** Escapes text for use in an element or a quoted attribute. */
    public static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}

package org.asyndgan.runs.dataset;

import java.util.regex.Pattern;

/** Escapes text for CommonMark and GitHub's extensions. */
public final class Markdown {

    /** Inline markup, the cell separator, and what makes an address a link. An underscore within a word is plain. */
    private static final Pattern MARKUP = Pattern.compile(
            "[\\\\`*\\[\\]|~$]|(?<![\\p{L}\\p{N}])_|_(?![\\p{L}\\p{N}])|:(?=//)|(?<=www)\\.", Pattern.CASE_INSENSITIVE);

    private Markdown() {}

    /** Returns one line that is rendered as the given text, in a table's cell or after the start of a paragraph. */
    public static String text(String text) {
        String line = text.replaceAll("(\\R|\\p{Cc})+", " ")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
        return MARKUP.matcher(line).replaceAll("\\\\$0");
    }
}

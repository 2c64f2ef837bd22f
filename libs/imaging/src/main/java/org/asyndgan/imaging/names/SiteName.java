package org.asyndgan.imaging.names;

import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/** Derives and validates site names, which appear in topic names, record keys and paths. */
public final class SiteName {

    /** A reserved name that the centre's topics use in place of a site name. */
    public static final String CENTRE = "centre";

    private static final int MAX_LENGTH = 60;
    private static final Pattern SLUG = Pattern.compile("[a-z0-9][a-z0-9_-]{0," + (MAX_LENGTH - 1) + "}");

    private SiteName() {}

    /**
     * Derives a site name from the name of a folder or file: {@code Uniklinik Köln} becomes {@code uniklinik-koln}.
     *
     * @return the argument itself if it is a valid name, or has no Latin letter or digit
     */
    public static String of(String text) {
        String name = Normalizer.normalize(text, Normalizer.Form.NFKD)
                .toLowerCase(Locale.ROOT)
                .replace("ß", "ss")
                .replaceAll("\\p{M}", "")
                .replaceAll("[^a-z0-9_]+", "-")
                .replaceFirst("^[-_]+", "");
        name = name.substring(0, Math.min(name.length(), MAX_LENGTH)).replaceFirst("-$", "");
        return isAllowed(text) || name.isEmpty() ? text : name;
    }

    public static boolean isAllowed(String name) {
        return SLUG.matcher(name).matches() && !name.equals(CENTRE);
    }

    /** The error message for an invalid name, without a full stop. */
    public static String refusal(String name) {
        if (name.equals(CENTRE)) {
            return "\"centre\" is not a valid site name: it is reserved for the generator's topics";
        }
        return "\"" + name + "\" is not a valid site name: use up to 60 lower-case letters, digits, '-' and '_',"
                + " starting with a letter or digit";
    }
}

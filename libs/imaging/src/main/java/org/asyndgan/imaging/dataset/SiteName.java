package org.asyndgan.imaging.dataset;

import java.util.regex.Pattern;

/** Validates site names, which appear in topic names, record keys and paths. */
public final class SiteName {

    /** A reserved name that the centre's topics use in place of a site name. */
    public static final String CENTRE = "centre";

    private static final Pattern SLUG = Pattern.compile("[a-z0-9][a-z0-9_-]{0,59}");

    private SiteName() {}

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

package org.asyndgan.base;

import java.util.regex.Pattern;

/** Redacts credentials from URLs for logs and messages. */
public final class RedactedUrl {

    /**
     * Matches up to the first at sign if host and port follow, because a path may contain more of them. Otherwise
     * matches up to the last one, because an unencoded password may contain at signs and slashes.
     */
    private static final Pattern USER = Pattern.compile("//(?:[^/,@]*@(?=[^/,@:]*:\\d+(?:[/,]|$))|[^\\s,]*@)");

    private RedactedUrl() {}

    /**
     * Removes user names and passwords.
     *
     * @param urls comma-separated URLs, or any text that contains URLs
     * @param replacement the replacement, such as {@code ***@}
     */
    public static String withoutUser(String urls, String replacement) {
        return USER.matcher(urls).replaceAll("//" + replacement);
    }
}

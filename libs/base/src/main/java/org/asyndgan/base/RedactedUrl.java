package org.asyndgan.base;

import java.util.regex.Pattern;

/** Redacts credentials from URLs for logs and messages. */
public final class RedactedUrl {

    /**
     * Matches a URL's credentials. The match ends at the first '@' if a host and port follow, since the path may also
     * contain '@'. Otherwise it ends at the last '@', since an unencoded password may contain '@' and '/'.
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

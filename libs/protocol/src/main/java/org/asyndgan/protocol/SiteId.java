package org.asyndgan.protocol;

import org.asyndgan.imaging.names.SiteName;

/**
 * The name of a site, such as {@code st-mary}: part of topic names and record keys.
 *
 * @param slug lower-case letters, digits, '-' and '_', at most 60 characters, starting with a letter or digit
 */
public record SiteId(String slug) implements Comparable<SiteId> {

    public SiteId {
        if (!SiteName.isAllowed(slug)) {
            throw new IllegalArgumentException(SiteName.refusal(slug));
        }
    }

    @Override
    public int compareTo(SiteId other) {
        return slug.compareTo(other.slug);
    }

    @Override
    public String toString() {
        return slug;
    }
}

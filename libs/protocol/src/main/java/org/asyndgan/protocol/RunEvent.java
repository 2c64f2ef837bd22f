package org.asyndgan.protocol;

import java.time.Instant;
import java.util.Optional;
import org.asyndgan.imaging.dataset.SiteName;

/**
 * A monitoring event for dashboards. It does not affect training.
 *
 * @param source {@code generator}, {@code segmenter} or {@code site/NAME}
 * @param at wall-clock time at the source
 * @param step the generator step that the event belongs to
 * @param text a line for people, which no program parses; empty for frequent events
 * @param data what programs read
 */
public record RunEvent(String source, Instant at, long step, String text, EventData data) {

    private static final String SITE = "site/";

    public RunEvent {
        if (source.startsWith(SITE) != (data instanceof EventData.SiteStatus)) {
            throw new IllegalArgumentException(
                    source + " may not send " + data.getClass().getSimpleName());
        }
        if (source.startsWith(SITE) && !SiteName.isAllowed(source.substring(SITE.length()))) {
            throw new IllegalArgumentException(source + " is not a valid source");
        }
    }

    /** The {@code source} of a site's events. */
    public static String sourceOf(SiteId site) {
        return SITE + site;
    }

    /** The site that sent this event; present exactly if the data is a {@link EventData.SiteStatus}. */
    public Optional<SiteId> site() {
        return source.startsWith(SITE) ? Optional.of(new SiteId(source.substring(SITE.length()))) : Optional.empty();
    }
}

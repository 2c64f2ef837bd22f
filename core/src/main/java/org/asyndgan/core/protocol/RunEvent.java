package org.asyndgan.core.protocol;

import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A monitoring event for dashboards. It does not affect training.
 *
 * @param source {@code generator}, {@code segmenter} or {@code site/NAME}
 * @param at wall-clock time at the source
 * @param type the event type, such as {@code stepped}; the telemetry class of each worker lists its types
 * @param step the generator step that the event belongs to
 * @param values numbers by name, such as {@code adversarialLoss.mercy}
 */
public record RunEvent(
        String source, Instant at, String type, long step, Map<String, Double> values, Map<String, String> texts) {

    public RunEvent {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
        texts = Collections.unmodifiableMap(new TreeMap<>(texts));
    }

    /** The {@code source} of a site's events. */
    public static String sourceOf(SiteId site) {
        return "site/" + site;
    }
}

package org.asyndgan.protocol.port;

import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.asyndgan.protocol.SiteId;

/** The generator's input. Records are decoded and delivered one at a time, in order within each topic. */
public interface GeneratorInbox {

    /** Delivers all unread revocations, then manifests and masks. Call it before a replay, which needs the masks. */
    void gather(Consumer<Arrival> consumer);

    /**
     * Starts reading answers at these offsets, and at 0 for other sites. Whenever retention has deleted unread answers,
     * {@link #poll} delivers {@link Arrival.Deleted} before the next answer.
     */
    void startAt(Map<SiteId, Long> positions);

    /**
     * Delivers the available records, waiting a few milliseconds if there are none.
     *
     * @return number of arrivals
     */
    int poll(Consumer<Arrival> consumer);

    /** Stops delivery from one topic, including prefetched records. Safe to call at any time, even from a callback. */
    void mute(SiteId site, Arrival.Source source);

    /** The sites whose topics are gone, and from which nothing is delivered. They stay the same for this inbox. */
    Set<SiteId> erased();

    /** Returns read access to the records of the past, for recovery. */
    RunLog log();
}

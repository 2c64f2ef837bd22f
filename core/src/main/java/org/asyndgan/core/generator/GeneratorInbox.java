package org.asyndgan.core.generator;

import java.util.Map;
import java.util.function.Consumer;
import org.asyndgan.core.protocol.SiteId;

/** What the generator reads. Records are decoded and handed over one at a time, in order within each topic. */
public interface GeneratorInbox {

    /** Hands over all revocations, manifests and masks that exist now. Called once and first: a replay needs the masks. */
    void gather(Consumer<Arrival> consumer);

    /**
     * Begins to read answers at these offsets, those of other sites at 0. Where retention has deleted unread answers, now or
     * later, {@link #poll} hands over {@link Arrival.Deleted} before the next answer.
     */
    void startAt(Map<SiteId, Long> positions);

    /**
     * Hands over what has arrived. Waits some milliseconds if nothing has.
     *
     * @return number of arrivals
     */
    int poll(Consumer<Arrival> consumer);

    /** Hands over nothing more from one topic, not even what is fetched already. May be called at any time, also by a taker. */
    void mute(SiteId site, Arrival.Source source);
}

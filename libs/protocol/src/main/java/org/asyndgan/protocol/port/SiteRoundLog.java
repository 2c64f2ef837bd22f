package org.asyndgan.protocol.port;

import java.time.Duration;
import java.util.Optional;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RoundReply;

/** A site's topics for the rounds of the U-Net. The centre controls their content, so the site keeps its own records. */
public interface SiteRoundLog {

    /** Returns the next valid network, starting with the run's first, if one arrives within this time. */
    Optional<RoundNetwork> poll(Duration wait);

    /** The round of the last reply in the site's topic; -1 if there is none. */
    int lastReply();

    /** Throws if a reply could not leave now, so that the caller need not record one that stays. */
    default void requireOpen() {}

    /** Sends a reply. {@code check} runs before it leaves and while the broker is slow, and may throw to abort. */
    void send(RoundReply reply, Runnable check);
}

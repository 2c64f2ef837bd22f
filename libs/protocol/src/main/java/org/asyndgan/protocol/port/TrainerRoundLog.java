package org.asyndgan.protocol.port;

import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.asyndgan.imaging.intensity.SyntheticMedians;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.SiteId;

/** The trainer's topics for the rounds of the U-Net. They hold all of its state. */
public interface TrainerRoundLog {

    /** The number of training images of each site that has joined the run, and is not withdrawn, revoked or erased by now. */
    Map<SiteId, Integer> members();

    /** The network of the latest round that has been sent to any member. */
    Optional<RoundNetwork> latestNetwork();

    /** Sends a network to each member that has none of its round or a later one, with the medians for that member. */
    void publish(RoundNetwork network, Function<SiteId, SyntheticMedians> medians);

    /** Delivers all valid replies that this method has not delivered yet. */
    void readReplies(BiConsumer<SiteId, RoundReply> consumer);

    /** Waits briefly for further replies. */
    void awaitReplies();
}

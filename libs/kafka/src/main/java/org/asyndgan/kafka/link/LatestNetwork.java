package org.asyndgan.kafka.link;

import java.util.Optional;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.LogReader;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;

/** Reads the latest network that the trainer has sent to a site, with a connection for each call. Not thread-safe. */
public final class LatestNetwork {

    private final LinkSettings link;
    private final Topic<RoundNetwork> topic;
    private long readUpTo;

    public LatestNetwork(LinkSettings link, RunSettings run, SiteId site) {
        this.link = link;
        this.topic = link.topics(run).networks(site);
    }

    /** Returns the latest network if it is valid, and no earlier call has returned it. */
    public Optional<RoundNetwork> readIfNew() {
        try (var registry = new SchemaRegistry(link.registry());
                var reader = LogReader.scanning(link.broker().forRecordsOf(topic.maxBytes()), topic.name())) {
            long end = reader.end(topic);
            if (end == readUpTo) {
                return Optional.empty();
            }
            Optional<RoundNetwork> latest = reader.last(topic)
                    .flatMap(record -> registry.read(topic, record.value()).valid());
            readUpTo = end;
            return latest;
        }
    }
}

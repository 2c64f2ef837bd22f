package org.asyndgan.kafka.link;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.asyndgan.kafka.Resources;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.LogReader;
import org.asyndgan.kafka.log.LogWriter;
import org.asyndgan.protocol.RoundNetwork;
import org.asyndgan.protocol.RoundReply;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.port.SiteRoundLog;

/** A site's connection to its two topics for the rounds of the U-Net. Not thread-safe. */
public final class SiteRoundLink implements SiteRoundLog, AutoCloseable {

    private final Topic<RoundReply> replies;
    private final Resources resources = new Resources();
    private final RunTail<RoundNetwork> networks;
    private final SchemaRegistry registry;
    private final LogReader scanner;
    private final LogWriter writer;

    public SiteRoundLink(LinkSettings link, RunSettings run, SiteId site) {
        this.replies = link.topics(run).replies(site);
        try {
            networks = resources.add(new RunTail<>(link, link.topics(run).networks(site)));
            registry = resources.add(new SchemaRegistry(link.registry()));
            scanner = resources.add(
                    LogReader.scanning(link.broker().forRecordsOf(replies.maxBytes()), replies.name() + "-own"));
            writer = resources.add(new LogWriter(link.broker(), replies.name(), replies.maxBytes()));
        } catch (RuntimeException e) {
            resources.close();
            throw e;
        }
    }

    @Override
    public Optional<RoundNetwork> poll(Duration wait) {
        return networks.pollOne(wait);
    }

    @Override
    public int lastReply() {
        return scanner.last(replies)
                .flatMap(record -> registry.read(replies, record.value()).valid())
                .map(RoundReply::round)
                .orElse(-1);
    }

    /** Checks after encoding, which waits for the centre's registry. */
    @Override
    public void send(RoundReply reply, Runnable check) {
        var record = registry.record(replies, reply);
        check.run();
        writer.write(Stream.of(record), check);
    }

    @Override
    public void close() {
        resources.close();
    }
}

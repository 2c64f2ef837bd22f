package org.asyndgan.kafka.link;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.asyndgan.kafka.codec.DeadLetter;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.LogReader;

/**
 * The latest dead letters of a run, from the centre and all sites.
 *
 * @param run the name of the run
 * @param entries oldest first; a letter that was written again after a restart appears once
 * @param invalid number of records that are not valid dead letters or that impersonate another site
 */
public record DeadLetters(String run, List<Entry> entries, int invalid) {

    public DeadLetters {
        entries = List.copyOf(entries);
    }

    /** A letter with the time at which the broker stored it. */
    public record Entry(Instant at, DeadLetter value) {}

    /**
     * Reads the last {@code limit} records of each topic and keeps the latest {@code limit} overall.
     *
     * @param run name of the run; empty for the latest run
     * @throws org.asyndgan.kafka.TransportException ADG-130 if there is no such run
     */
    public static DeadLetters latest(LinkSettings link, Optional<String> run, int limit) {
        Map<DeadLetter, Entry> letters = new LinkedHashMap<>();
        AtomicInteger invalid = new AtomicInteger();
        String name;
        try (var catalog = new RunCatalog(link);
                var registry = new SchemaRegistry(link.registry());
                var reader = LogReader.scanning(link.broker(), "dead-letters")) {
            Topics topics = link.topics(catalog.require(run).settings());
            name = topics.run().name();
            List<Topic<DeadLetter>> all = new ArrayList<>(List.of(topics.dead()));
            catalog.sitesOf(topics.run()).forEach(site -> all.add(topics.dead(site)));
            for (Topic<DeadLetter> topic : all) {
                long end = reader.end(topic);
                reader.scan(topic, Math.max(0, end - limit), end, record -> {
                    Instant at = Instant.ofEpochMilli(record.timestamp());
                    registry.read(topic, record.value())
                            .valid()
                            .ifPresentOrElse(
                                    letter -> letters.putIfAbsent(letter, new Entry(at, letter)),
                                    invalid::incrementAndGet);
                });
            }
        }
        var oldestFirst = letters.values().stream().sorted(Comparator.comparing(Entry::at));
        return new DeadLetters(
                name, oldestFirst.skip(Math.max(0, letters.size() - limit)).toList(), invalid.get());
    }
}

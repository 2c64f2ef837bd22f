package org.asyndgan.discriminator.worker;

import java.util.ArrayList;
import java.util.List;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.LogReader;

/** Reads a whole topic, all of whose records must be valid. */
final class TopicValues {

    private TopicValues() {}

    static <T> List<T> read(LinkSettings link, Topic<T> topic) {
        List<T> all = new ArrayList<>();
        try (var registry = new SchemaRegistry(link.registry());
                var reader = LogReader.scanning(link.broker(), "test")) {
            reader.scan(
                    topic,
                    0,
                    reader.end(topic),
                    record ->
                            all.add(registry.read(topic, record.value()).valid().orElseThrow()));
        }
        return all;
    }
}

package org.asyndgan.transport.link;

import java.util.List;
import java.util.function.Consumer;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SyntheticSample;
import org.asyndgan.core.segmentation.SampleInbox;
import org.asyndgan.transport.codec.Topic;
import org.asyndgan.transport.log.LinkSettings;

/** Reads a run's samples from the beginning, independently of other readers. Logs and skips unreadable records. */
public final class SampleLink implements SampleInbox, AutoCloseable {

    private final Topic<SyntheticSample> topic;
    private final RunTail<SyntheticSample> tail;

    public SampleLink(LinkSettings link, RunSettings run) {
        this.topic = link.topics(run).samples();
        this.tail = new RunTail<>(link, List.of(topic));
    }

    @Override
    public List<SyntheticSample> poll() {
        return tail.poll();
    }

    /** Passes all existing samples that have not been delivered yet to the consumer, one at a time. */
    public void readToEnd(Consumer<SyntheticSample> consumer) {
        tail.readToEnd(topic, consumer);
    }

    @Override
    public void close() {
        tail.close();
    }
}

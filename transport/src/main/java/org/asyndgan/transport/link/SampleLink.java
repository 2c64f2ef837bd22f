package org.asyndgan.transport.link;

import java.util.List;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SyntheticSample;
import org.asyndgan.core.segmentation.SampleInbox;
import org.asyndgan.transport.codec.Topic;
import org.asyndgan.transport.log.LinkSettings;

/** Reads a run's samples from the first on. Any number of readers may. A record that cannot be read is logged and skipped. */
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

    /** All samples that exist now and were not handed over yet. */
    public List<SyntheticSample> readToEnd() {
        return tail.readToEnd(topic);
    }

    @Override
    public void close() {
        tail.close();
    }
}

package org.asyndgan.transport.codec;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.core.protocol.RunEvent;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.schemas.EventMessage;

/** Converts the events of a site, or the centre's larger events (with per-site entries) if {@code writer} is empty. */
record EventCodec(Optional<SiteId> writer) implements Codec<RunEvent, EventMessage> {

    private static final int MAX_SITE_ENTRIES = 200;
    private static final int MAX_TEXT = 4096;

    @Override
    public EventMessage encode(RunEvent event) {
        return new EventMessage(
                event.source(), event.at(), event.type(), event.step(), event.values(), cut(event.texts()));
    }

    @Override
    public RunEvent decode(EventMessage message) {
        String source = Fields.name("source", message.getSource());
        writer.ifPresent(site -> {
            int entries = message.getValues().size() + message.getTexts().size();
            Fields.require(source.equals(RunEvent.sourceOf(site)), "site %s writes as %s", site, source);
            Fields.require(
                    entries <= MAX_SITE_ENTRIES, "there are %d entries, more than %d", entries, MAX_SITE_ENTRIES);
        });
        message.getValues().keySet().forEach(name -> Fields.name("the name of a value", name));
        message.getTexts().keySet().forEach(name -> Fields.name("the name of a text", name));
        return new RunEvent(
                source,
                message.getAt(),
                Fields.name("type", message.getType()),
                Fields.atLeast(0, "step", message.getStep()),
                message.getValues(),
                cut(message.getTexts()));
    }

    @Override
    public long payloadBytes() {
        return writer.isPresent() ? 12 << 10 : 1 << 20;
    }

    private static Map<String, String> cut(Map<String, String> texts) {
        Map<String, String> cut = new TreeMap<>(texts);
        cut.replaceAll((name, text) -> Fields.cut(text, MAX_TEXT));
        return cut;
    }
}

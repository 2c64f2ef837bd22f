package org.asyndgan.kafka.codec;

import java.util.Optional;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.schemas.DeadLetterMessage;

/** Converts the dead letters of one writer: a site, or the centre if {@code writer} is empty. */
record DeadLetterCodec(Optional<SiteId> writer) implements Codec<DeadLetter, DeadLetterMessage> {

    @Override
    public DeadLetterMessage encode(DeadLetter letter) {
        return new DeadLetterMessage(
                letter.topic(),
                letter.offset(),
                letter.site().map(SiteId::slug).orElse(null),
                Fields.encode(letter.why()));
    }

    @Override
    public DeadLetter decode(DeadLetterMessage message) {
        Optional<SiteId> site = Optional.ofNullable(message.getSite()).map(SiteId::new);
        Fields.require(writer.isEmpty() || writer.equals(site), "a site's dead letter must concern that site");
        return new DeadLetter(
                Fields.line(message.getTopic()),
                Fields.atLeast(0, "offset", message.getOffset()),
                site,
                Fields.decode(message.getWhy()));
    }
}

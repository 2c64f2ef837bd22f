package org.asyndgan.transport.codec;

import java.util.Optional;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.common.TopicPartition;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.transport.Decoded;

/**
 * A Kafka topic with the codec of its values. Topics of one name are equal. Thread-safe.
 *
 * @param <T> the type of its values
 */
public final class Topic<T> {

    /** Room for the schema's id, and the numbers and short texts of any message. */
    private static final int FRAME_BYTES = 4096;

    private final String name;
    private final TopicKind kind;
    private final Optional<SiteId> site;
    private final Codec<T, SpecificRecord> codec;

    @SuppressWarnings("unchecked") // Topics pairs each channel with the codec of its message.
    Topic(String name, TopicKind kind, Optional<SiteId> site, Codec<T, ?> codec) {
        this.name = name;
        this.kind = kind;
        this.site = site;
        this.codec = (Codec<T, SpecificRecord>) codec;
    }

    public String name() {
        return name;
    }

    public TopicKind kind() {
        return kind;
    }

    /** Empty for the topics of the centre and of the federation. */
    public Optional<SiteId> site() {
        return site;
    }

    /** The only partition: the order of records is part of the training. */
    public TopicPartition partition() {
        return new TopicPartition(name, 0);
    }

    /** Size of the largest value, uncompressed, by the run file. Larger ones are neither written nor decoded. */
    public int maxBytes() {
        return Math.toIntExact(FRAME_BYTES + codec.payloadBytes());
    }

    /** Empty for events and dead letters. */
    public Optional<String> key(T value) {
        return Optional.ofNullable(codec.key(value));
    }

    public SpecificRecord encode(T value) {
        return codec.encode(value);
    }

    /** @param message of the channel's schema */
    public Decoded<T> decode(SpecificRecord message) {
        try {
            return new Decoded.Valid<>(codec.decode(message));
        } catch (IllegalArgumentException e) {
            return new Decoded.Refused<>("is invalid: " + e.getMessage());
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Topic<?> topic && name.equals(topic.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}

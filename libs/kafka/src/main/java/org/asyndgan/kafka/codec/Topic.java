package org.asyndgan.kafka.codec;

import java.util.Optional;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.common.TopicPartition;
import org.asyndgan.kafka.Decoded;

/** A Kafka topic with the codec of its values. Topics with the same name are equal. Thread-safe. */
public final class Topic<T> {

    /** Room for the schema's id, and the numbers and short texts of any message. */
    private static final int FRAME_BYTES = 4096;

    private final String name;
    private final TopicKind kind;
    private final Codec<T, SpecificRecord> codec;

    @SuppressWarnings("unchecked") // Topics pairs each kind with the matching codec, so the cast is safe.
    Topic(String name, TopicKind kind, Codec<T, ?> codec) {
        this.name = name;
        this.kind = kind;

        this.codec = (Codec<T, SpecificRecord>) codec;
    }

    public String name() {
        return name;
    }

    public TopicKind kind() {
        return kind;
    }

    /** The topic's only partition; training depends on the order of records. */
    public TopicPartition partition() {
        return new TopicPartition(name, 0);
    }

    /** Maximum uncompressed value size under the run's settings. Larger values are neither written nor decoded. */
    public int maxBytes() {
        return Math.toIntExact(FRAME_BYTES + codec.payloadBytes());
    }

    /** The record key; empty for dead letters. */
    public Optional<String> key(T value) {
        return Optional.ofNullable(codec.key(value));
    }

    public SpecificRecord encode(T value) {
        return codec.encode(value);
    }

    /** Validates and converts a message that has this topic's schema. */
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

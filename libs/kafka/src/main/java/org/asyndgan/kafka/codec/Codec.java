package org.asyndgan.kafka.codec;

import org.apache.avro.specific.SpecificRecord;

/**
 * Converts the values of one topic.
 *
 * @param <T> the value in {@code protocol}
 * @param <M> its Avro message
 */
interface Codec<T, M extends SpecificRecord> {

    M encode(T value);

    /** Converts a message; throws {@link IllegalArgumentException} if its content is invalid. */
    T decode(M message);

    /** The record's key; null if the topic has no keys. */
    default String key(T value) {
        return null;
    }

    /** Upper bound on a message's size in bytes, excluding its numbers and short strings. */
    default long payloadBytes() {
        return 0;
    }
}

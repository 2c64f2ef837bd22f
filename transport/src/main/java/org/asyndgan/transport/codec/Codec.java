package org.asyndgan.transport.codec;

import org.apache.avro.specific.SpecificRecord;

/**
 * Converts the values of one topic.
 *
 * @param <T> the value in {@code core}
 * @param <M> its Avro message
 */
interface Codec<T, M extends SpecificRecord> {

    M encode(T value);

    /** @throws IllegalArgumentException if the message says what it must not */
    T decode(M message);

    /** The record's key; null if the topic has no keys. */
    String key(T value);

    /** Upper bound of the bytes that a message has beside its numbers and short texts. */
    default long payloadBytes() {
        return 0;
    }
}

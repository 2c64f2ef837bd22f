/**
 * The topics of a federation, and how the values of {@code protocol} become the Avro messages of {@code schemas} and back.
 *
 * <p>{@link org.asyndgan.kafka.codec.Topics} is the entry point: each {@link org.asyndgan.kafka.codec.Topic}
 * carries its codec, and {@code SchemaRegistry} converts messages to bytes.
 *
 * <p>External input is not trusted. Shapes are checked against the run file before anything is allocated, and a
 * record's site is taken from its topic, which the brokers' ACLs protect.
 */
package org.asyndgan.kafka.codec;

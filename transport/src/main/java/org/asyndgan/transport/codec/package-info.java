/**
 * The topics of a federation, and how the values of {@code core} become the Avro messages of {@code schemas} and back.
 *
 * <p>{@link org.asyndgan.transport.codec.Topics} is the way in: each {@link org.asyndgan.transport.codec.Topic} carries its
 * codec, and {@code SchemaRegistry} converts messages to bytes.
 *
 * <p>Nothing from outside is trusted. Shapes are compared with the run file before anything is allocated, and the site of a
 * record is that of its topic, which the brokers' access rights protect.
 */
package org.asyndgan.transport.codec;

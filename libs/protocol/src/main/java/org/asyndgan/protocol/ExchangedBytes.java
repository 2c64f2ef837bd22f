package org.asyndgan.protocol;

/**
 * The tensor and mask data that one site has exchanged with the centre, without headers and before compression.
 *
 * @param updates the number of gradients or sets of weights that the site sent
 */
public record ExchangedBytes(long sent, long received, long updates) {

    public static final ExchangedBytes NONE = new ExchangedBytes(0, 0, 0);

    public ExchangedBytes plus(ExchangedBytes other) {
        return new ExchangedBytes(sent + other.sent, received + other.received, updates + other.updates);
    }
}

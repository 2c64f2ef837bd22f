package org.asyndgan.nn.backend;

/**
 * A parameter vector in backend memory: a saved version of the weights, or their moving average.
 *
 * <p>Its owner closes it; otherwise it is freed with its network. Use it only on that network's thread.
 */
public interface StoredVector extends AutoCloseable {

    /**
     * The values in declaration order, downloaded from the device if necessary.
     *
     * @return read-only; valid until the vector changes or is closed
     */
    float[] asArray();

    /** Updates an exponential moving average: this ← keep · this + (1 − keep) · latest. */
    void updateAverage(StoredVector latest, double keep);

    boolean isFinite();

    /** A backend-independent checksum of the values; see {@link PositionFactor}. */
    long checksum();

    @Override
    void close();
}

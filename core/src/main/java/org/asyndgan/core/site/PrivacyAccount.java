package org.asyndgan.core.site;

import org.asyndgan.core.privacy.KeyedRandom;

/**
 * Pays for the steps of D under differential privacy.
 *
 * <p>A step is known by its history. The same history has the same noise, so it is paid for once.
 */
public interface PrivacyAccount {

    DpSgdSettings training();

    /** The source of sampling and noise. Only the streams of a history that was paid for may be drawn. */
    KeyedRandom keyedRandom();

    /** Pays for a step, unless it was paid for before; false if the budget does not allow it. */
    boolean charge(InputHashChain history);

    /**
     * Checks that a step from before a restart was paid for.
     *
     * @param steps its number, from 1
     * @throws RuntimeException if it was not: the account is older than the site's state
     */
    void requirePaid(InputHashChain history, long steps);

    /** ε of all that was charged. */
    double spent();

    /** An account without a ledger, for experiments that take no more steps than the noise was planned for. */
    static PrivacyAccount planned(DpSgdSettings training, byte[] secret) {
        record Planned(DpSgdSettings training, KeyedRandom keyedRandom, double spent) implements PrivacyAccount {

            @Override
            public boolean charge(InputHashChain history) {
                return true;
            }

            @Override
            public void requirePaid(InputHashChain history, long steps) {}
        }
        return new Planned(training, new KeyedRandom(secret), training.epsilon());
    }
}

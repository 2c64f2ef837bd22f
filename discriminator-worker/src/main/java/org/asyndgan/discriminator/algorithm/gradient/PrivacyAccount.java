package org.asyndgan.discriminator.algorithm.gradient;

import org.asyndgan.discriminator.algorithm.privacy.KeyedRandom;

/**
 * Charges D's training steps to the differential privacy budget.
 *
 * <p>A step is identified by its history. The same history gives the same noise, so it is charged only once.
 */
public interface PrivacyAccount {

    DpSgdSettings training();

    /** The source of sampling and noise. Only streams of a history that has been charged may be used. */
    KeyedRandom keyedRandom();

    /** Charges a step unless it is already charged; returns false if the budget does not allow it. */
    boolean charge(InputHashChain history);

    /**
     * Checks that a step from before a restart was charged.
     *
     * @param steps the step's number, from 1
     * @throws RuntimeException if the step was not charged, which means that the account is older than the site's state
     */
    void requirePaid(InputHashChain history, long steps);

    /** The total ε charged. */
    double spent();
}

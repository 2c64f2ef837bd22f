package org.asyndgan.discriminator.worker;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.discriminator.algorithm.gradient.DpSgdSettings;
import org.asyndgan.discriminator.algorithm.gradient.InputHashChain;
import org.asyndgan.discriminator.algorithm.gradient.PrivacyAccount;
import org.asyndgan.discriminator.algorithm.privacy.KeyedRandom;
import org.asyndgan.discriminator.algorithm.privacy.LedgerState;
import org.asyndgan.discriminator.algorithm.privacy.PrivacyLedger;
import org.asyndgan.discriminator.algorithm.privacy.PrivacyPlan;
import org.asyndgan.discriminator.algorithm.privacy.SubsampledGaussian;
import org.asyndgan.protocol.PrivacyStatement;
import org.asyndgan.protocol.RunSettings;

/** Charges one run's steps to the site's privacy ledger, which spans all runs. */
final class LedgerAccount implements PrivacyAccount, AutoCloseable {

    /** Extra steps to plan for: answers that the generator drops, and prepaid blocks that are lost in crashes. */
    private static final long SPARE_STEPS = 64;

    private static final double SPARE_SHARE = 0.02;

    /** A run is declined if it needs more than this multiple of the noise that an unspent budget would need. */
    private static final double MAX_NOISE_FACTOR = 2;

    private final DpSgdSettings training;
    private final String run;
    private final KeyedRandom keyedRandom;
    private final PrivacyLedger ledger;

    /** Opens the ledger exclusively. The noise secret is stored next to it and is never derived from a seed. */
    LedgerAccount(Path folder, String run, DpSgdSettings training) {
        this.training = training;
        this.run = run;
        this.keyedRandom = new KeyedRandom(SiteSecret.keptIn(folder.resolve("noise-secret")));
        this.ledger = PrivacyLedger.open(folder, training.unit(), keyedRandom, InstantSource.system());
    }

    /**
     * Computes the minimum noise that keeps a run within the remaining budget. A resumed run keeps its noise level.
     *
     * <p>It plans for all steps even in async mode, because a site cannot know what share of them it will answer.
     *
     * @throws CodedException ADG-425 if too little budget remains
     */
    static DpSgdSettings plan(SiteProperties properties, SiteImages images, LedgerState book) {
        RunSettings run = images.run();
        long steps = run.steps() + (long) (run.steps() * SPARE_SHARE) + SPARE_STEPS;
        DpSgdSettings unspent = DpSgdSettings.plan(
                images.dataset().trainSize(),
                properties.privacyUnit() == PrivacyUnit.IMAGE ? List.of() : images.patients(),
                properties.privacyBatch(),
                properties.privacyEpsilon(),
                properties.privacyDelta(),
                steps);
        for (LedgerState.Charge charge : book.charges()) {
            if (charge.run().equals(run.name())) {
                return unspent.withNoise(charge.step().noise());
            }
        }
        double noise = new PrivacyPlan(unspent.rate(), unspent.epsilon(), unspent.delta(), book.budget())
                .noiseFor(steps)
                .orElse(Double.POSITIVE_INFINITY);
        if (noise > MAX_NOISE_FACTOR * unspent.noise()) {
            throw spent(unspent.statement(book.epsilon(unspent.delta())));
        }
        return unspent.withNoise(noise);
    }

    static CodedException spent(PrivacyStatement statement) {
        return new CodedException(
                ErrorCode.BUDGET_SPENT,
                "The site's remaining privacy budget is too small: " + statement.description()
                        + ". To take part again, restart the site with a larger --privacy-epsilon.");
    }

    LedgerState state() {
        return ledger.state();
    }

    @Override
    public DpSgdSettings training() {
        return training;
    }

    @Override
    public KeyedRandom keyedRandom() {
        return keyedRandom;
    }

    @Override
    public boolean charge(InputHashChain history) {
        var step = new SubsampledGaussian(training.rate(), training.noise());
        return ledger.charge(run, history.bytes(), step, training.epsilon(), training.delta());
    }

    @Override
    public void requirePaid(InputHashChain history, long steps) {
        ledger.requireCharged(run, history.bytes(), steps);
    }

    @Override
    public double spent() {
        return ledger.state().epsilon(training.delta());
    }

    @Override
    public void close() {
        ledger.close();
    }
}

package org.asyndgan.discriminator.algorithm.privacy;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/**
 * Records the privacy budget that a site has spent. Each discriminator step is charged before its noise is sampled.
 *
 * <p>A step is identified by its history, a hash of all its inputs. The same history gives the same noise, so repeating
 * a step reveals nothing and is free. A different history gets fresh noise and a new charge, even at the same step
 * number. Steps are reserved in blocks that are synced to disk before use; a block that is partly used at a crash stays
 * fully charged.
 *
 * <p>All runs on a data set share one ledger. It is stored outside their state folders, so that copying or restoring a
 * state cannot bring back an older ledger. Not thread-safe.
 */
public final class PrivacyLedger implements AutoCloseable {

    private static final long BLOCK = 16;
    private static final int MARK_BYTES = 16;

    private final LedgerFile file;
    private final LedgerState state;
    private final KeyedRandom secret;
    private final InstantSource clock;
    private long left;
    private SubsampledGaussian reservedFor;

    private PrivacyLedger(LedgerFile file, LedgerState state, KeyedRandom secret, InstantSource clock) {
        this.file = file;
        this.state = state;
        this.secret = secret;
        this.clock = clock;
    }

    /**
     * Opens or creates the ledger in a folder with an exclusive lock.
     *
     * @param unit the unit of privacy, {@code image} or {@code patient}
     * @param secret the source of the noise
     * @throws CodedException ADG-422 if the ledger is unusable, was modified, has another unit or is a copy
     */
    public static PrivacyLedger open(Path folder, String unit, KeyedRandom secret, InstantSource clock) {
        LedgerState state = new LedgerState();
        LedgerFile file = LedgerFile.open(folder, state::add);
        try {
            PrivacyLedger ledger = new PrivacyLedger(file, state, secret, clock);
            ledger.take(unit);
            return ledger;
        } catch (CodedException e) {
            file.close();
            throw e;
        }
    }

    /**
     * Accepts a copied or restored ledger as the original. Use it only if the original is lost.
     *
     * @throws CodedException ADG-422 if the ledger is unusable or was modified
     */
    public static void adopt(Path folder) {
        try (LedgerFile file = LedgerFile.open(folder, entry -> {})) {
            file.add(new LedgerEntry.Placed(file.place()));
            file.force();
        }
    }

    private void take(String unit) {
        if (state.unit().isEmpty()) {
            add(new LedgerEntry.Begun(unit));
        } else if (!state.unit().equals(unit)) {
            throw new CodedException(
                    ErrorCode.LEDGER_UNUSABLE,
                    "Ledger " + file.path() + " counts by " + state.unit() + " and cannot switch to " + unit
                            + ": budgets of different units cannot be added. Set"
                            + " asyndgan.site.privacy-unit=" + state.unit() + ".");
        }
        String place = file.place();
        if (state.place().filter(before -> !before.equals(place)).isPresent()) {
            throw new CodedException(
                    ErrorCode.LEDGER_UNUSABLE,
                    "Ledger " + file.path() + " is a copy, or was restored from a backup: it may lack later charges"
                            + " of the original. Use the original. If it is permanently lost and this copy is not"
                            + " older than the last run, run ./asyndgan privacy ledger --adopt.");
        }
        if (!place.isEmpty() && !state.place().equals(Optional.of(place))) {
            add(new LedgerEntry.Placed(place));
        }
        String id = mark("id", new byte[0]);
        if (!state.key().equals(id)) {
            add(new LedgerEntry.Keyed(id));
        }
        file.force();
    }

    /**
     * Charges a step unless it is already charged. On success the noise of this history may be sampled.
     *
     * @param run name of the run, for information only
     * @param history hash of all inputs of the step
     * @param budget maximum total ε over all runs
     * @param delta in (0, 1)
     * @return false if the budget does not allow the step
     */
    public boolean charge(String run, byte[] history, SubsampledGaussian step, double budget, double delta) {
        String mark = mark(history);
        if (state.names(mark)) {
            return true;
        }
        if (left == 0 || !step.equals(reservedFor)) {
            refund();
            long steps = affordable(step, budget, delta);
            if (steps == 0) {
                return false;
            }
            add(new LedgerEntry.Reserved(run, step, steps, clock.instant().toString()));
            file.force();
            left = steps;
            reservedFor = step;
        }
        left--;
        add(new LedgerEntry.Drew(mark));
        return true;
    }

    private long affordable(SubsampledGaussian step, double budget, double delta) {
        long steps = BLOCK;
        while (steps > 0 && state.epsilonAfter(step, steps, delta) > budget) {
            steps--;
        }
        return steps;
    }

    /**
     * Checks that all steps of a run up to a snapshot were charged.
     *
     * @param history history of the last of these steps
     * @param steps steps taken up to the snapshot; a power failure may lose a step's entry, but never its charge
     * @throws CodedException ADG-421 if a step was not charged, which means that the ledger is older than the snapshot
     */
    public void requireCharged(String run, byte[] history, long steps) {
        if (state.stepsOf(run) < steps) {
            throw behind();
        }
        requireCharged(history);
    }

    /**
     * Checks that an answered step was charged.
     *
     * @throws CodedException ADG-421 if it was not, because the ledger is outdated or the step has changed
     */
    public void requireCharged(byte[] history) {
        String mark = mark(history);
        if (state.names(mark)) {
            return;
        }
        if (state.unnamed() - left <= 0) {
            throw behind();
        }
        // The entry was lost in a power failure, but the step is covered by a charged reservation.
        add(new LedgerEntry.Drew(mark));
    }

    private CodedException behind() {
        return new CodedException(
                ErrorCode.LEDGER_OUTDATED,
                "Ledger " + file.path() + " is missing a step that this site has answered: it is older than the"
                        + " answers, or the images, settings or noise secret have changed. Restore the"
                        + " ledger and secret as they were at the last answer. If that is not possible, join a new"
                        + " run with an empty state folder, and treat this run's privacy loss as unknown.");
    }

    private String mark(byte[] history) {
        return mark("mark", history);
    }

    private String mark(String purpose, byte[] history) {
        return HexFormat.of().formatHex(secret.mark(purpose, history), 0, MARK_BYTES);
    }

    private void add(LedgerEntry entry) {
        file.add(entry);
        state.add(entry);
    }

    /** Returns the totals charged so far. */
    public LedgerState state() {
        return state;
    }

    private void refund() {
        if (left > 0) {
            add(new LedgerEntry.Settled(left));
            left = 0;
        }
    }

    /** Refunds unused reserved steps and closes the file. */
    @Override
    public void close() {
        try {
            refund();
            file.force();
        } finally {
            file.close();
        }
    }
}

package org.asyndgan.core.privacy;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.asyndgan.base.ErrorCode;

/**
 * Records the privacy budget that a site has spent: every step of a discriminator is charged before its noise is drawn.
 *
 * <p>A step is known by its history, a hash of all that it depends on. The same history has the same noise, so repeating
 * it tells nobody anything and is free; another history has fresh noise and a new charge, whatever its number. Steps are
 * reserved in blocks that are on the disk before the first of them is drawn; a block that a crash leaves half used stays
 * charged.
 *
 * <p>One for all runs on a data set, kept apart from the runs' states: a state that is copied or restored must not bring an
 * older ledger with it. Not thread-safe.
 */
public final class PrivacyLedger implements AutoCloseable {

    private static final long BLOCK = 16;
    private static final int MARK_BYTES = 16;

    private final LedgerFile file;
    private final LedgerState book;
    private final KeyedRandom secret;
    private final InstantSource clock;
    private long left;
    private SubsampledGaussian reservedFor;

    private PrivacyLedger(LedgerFile file, LedgerState book, KeyedRandom secret, InstantSource clock) {
        this.file = file;
        this.book = book;
        this.secret = secret;
        this.clock = clock;
    }

    /**
     * Opens the ledger in a folder for this process alone, or begins one.
     *
     * @param unit what is protected, {@code image} or {@code patient}
     * @param secret that noise follows from
     * @throws LedgerException ADG-422 if it cannot be used, was changed, is of another unit or is a copy
     */
    public static PrivacyLedger open(Path folder, String unit, KeyedRandom secret, InstantSource clock) {
        List<LedgerEntry> entries = new ArrayList<>();
        LedgerFile file = LedgerFile.open(folder, entries);
        try {
            LedgerState book = new LedgerState();
            entries.forEach(book::add);
            PrivacyLedger ledger = new PrivacyLedger(file, book, secret, clock);
            ledger.take(unit);
            return ledger;
        } catch (LedgerException e) {
            file.close();
            throw e;
        }
    }

    /**
     * Accepts a copied or restored ledger as the original. Use it only if the original is lost.
     *
     * @throws LedgerException ADG-422 if it cannot be used or was changed
     */
    public static void adopt(Path folder) {
        try (LedgerFile file = LedgerFile.open(folder, new ArrayList<>())) {
            file.add(new LedgerEntry.Placed(file.place()));
            file.force();
        }
    }

    private void take(String unit) {
        if (book.unit().isEmpty()) {
            add(new LedgerEntry.Begun(unit));
        } else if (!book.unit().equals(unit)) {
            throw new LedgerException(
                    ErrorCode.LEDGER_UNUSABLE,
                    "Ledger " + file.path() + " counts by " + book.unit() + " and cannot go on by " + unit
                            + ": budgets of different units cannot be added. Set"
                            + " asyndgan.site.privacy-unit=" + book.unit() + ".",
                    null);
        }
        String place = file.place();
        if (book.place().filter(before -> !before.equals(place)).isPresent()) {
            throw new LedgerException(
                    ErrorCode.LEDGER_UNUSABLE,
                    "Ledger " + file.path() + " is a copy, or was restored from a backup: what its original was charged"
                            + " since is not in it. Go on with the original. If that is gone for good, and this is not"
                            + " older than the last run, say so with ./asyndgan privacy ledger --adopt.",
                    null);
        }
        if (!place.isEmpty() && !book.place().equals(Optional.of(place))) {
            add(new LedgerEntry.Placed(place));
        }
        String id = mark("id", new byte[0]);
        if (!book.key().equals(id)) {
            add(new LedgerEntry.Keyed(id));
        }
        file.force();
    }

    /**
     * Charges a step, unless it was charged before; the noise of this history may be drawn once this returns.
     *
     * @param run its name, for people
     * @param history hash of all that the step depends on
     * @param budget ε that the charges of all runs together must not exceed
     * @param delta in (0, 1)
     * @return false if the budget does not allow the step
     */
    public boolean charge(String run, byte[] history, SubsampledGaussian step, double budget, double delta) {
        String mark = mark(history);
        if (book.names(mark)) {
            return true;
        }
        if (left == 0 || !step.equals(reservedFor)) {
            giveBack();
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
        while (steps > 0 && book.epsilonAfter(step, steps, delta) > budget) {
            steps--;
        }
        return steps;
    }

    /**
     * Checks that all steps of a run up to a snapshot were charged.
     *
     * @param history of the last of them
     * @param steps that the run has taken up to there; a line that a power cut took may be missing, but no charge
     * @throws LedgerException ADG-421 if one was not: the ledger is older than the snapshot
     */
    public void requireCharged(String run, byte[] history, long steps) {
        if (book.stepsOf(run) < steps) {
            throw behind();
        }
        requireCharged(history);
    }

    /**
     * Checks that an answered step was charged.
     *
     * @throws LedgerException ADG-421 if it was not: the ledger is older than the answers, or the step is not the one that
     *     was answered
     */
    public void requireCharged(byte[] history) {
        String mark = mark(history);
        if (book.names(mark)) {
            return;
        }
        if (book.unnamed() - left <= 0) {
            throw behind();
        }
        // A power cut took the line; the step is among those that stay charged.
        add(new LedgerEntry.Drew(mark));
    }

    private LedgerException behind() {
        return new LedgerException(
                ErrorCode.LEDGER_OUTDATED,
                "Ledger " + file.path() + " does not hold a step that this site has answered: it is older than the"
                        + " answers, or images, settings or the noise's secret are not what they were. Restore"
                        + " ledger and secret as they were at the last answer. If that cannot be, take part in a new"
                        + " run with an empty state folder, and count what this run has spent as unknown.",
                null);
    }

    private String mark(byte[] history) {
        return mark("mark", history);
    }

    private String mark(String purpose, byte[] history) {
        return HexFormat.of().formatHex(secret.mark(purpose, history), 0, MARK_BYTES);
    }

    private void add(LedgerEntry entry) {
        file.add(entry);
        book.add(entry);
    }

    /** What has been charged so far. */
    public LedgerState book() {
        return book;
    }

    private void giveBack() {
        if (left > 0) {
            add(new LedgerEntry.Settled(left));
            left = 0;
        }
    }

    /** Gives back what was reserved and not drawn. */
    @Override
    public void close() {
        try {
            giveBack();
            file.force();
        } finally {
            file.close();
        }
    }
}

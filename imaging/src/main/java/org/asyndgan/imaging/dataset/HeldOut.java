package org.asyndgan.imaging.dataset;

/** Selects the test pairs if no manifest defines the split. */
public enum HeldOut {
    /** Every fifth pair by name, or all pairs of every fifth patient. */
    FIFTH,
    /** All pairs: the folder is a test set. */
    ALL;

    static final int EVERY = 5;

    /** @param position of the pair, or of its patient, from 0 */
    Split of(int position) {
        return this == ALL || position % EVERY == EVERY - 1 ? Split.TEST : Split.TRAIN;
    }
}

package org.asyndgan.imaging.dataset;

/** Selects the test cases if no manifest defines the split. */
public enum HeldOut {
    /** Holds out every fifth case in name order, or all cases of every fifth patient. */
    FIFTH,
    /** Holds out all cases, so the whole folder is a test set. */
    ALL;

    static final int EVERY = 5;

    /** Returns the split of the case or patient at a zero-based position. */
    Split of(int position) {
        return this == ALL || position % EVERY == EVERY - 1 ? Split.TEST : Split.TRAIN;
    }
}

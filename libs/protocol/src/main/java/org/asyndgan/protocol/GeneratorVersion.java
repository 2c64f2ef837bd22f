package org.asyndgan.protocol;

/**
 * Identifies a version of the generator's weights by generator epoch and step.
 *
 * @param epoch starts at 1 and is incremented by each restart that cannot replay the log, so that a repeated step
 *     number is never confused with the lost one
 * @param step optimiser steps since the run started, including those that the draft has {@linkplain DraftLength skipped}; 0 is
 *     the initial weights
 */
public record GeneratorVersion(int epoch, long step) {

    /** The initial weights of a new run. */
    public static final GeneratorVersion INITIAL = new GeneratorVersion(1, 0);

    public GeneratorVersion {
        if (epoch < 1 || step < 0) {
            throw new IllegalArgumentException("Invalid generator version with epoch " + epoch + " and step " + step
                    + "; epochs start at 1 and steps at 0");
        }
    }

    /** Returns the steps from {@code earlier} (of the same epoch) to this version; negative if that one is later. */
    public long stepsSince(GeneratorVersion earlier) {
        return step - earlier.step;
    }

    public GeneratorVersion next() {
        return new GeneratorVersion(epoch, step + 1);
    }
}

package org.asyndgan.protocol;

import org.asyndgan.base.PatientMinimum;

/**
 * How many patients have a class in their masks. Every patient counts as having the background. Counts stop at
 * the {@link PatientMinimum}, because the centre needs to know no more.
 *
 * @param shown patients with any pixel of the class
 * @param annotated those with a case that has the class and annotates all of it
 * @param complete those with a case that has the class and annotates all classes
 */
public record PatientCount(int shown, int annotated, int complete) {

    private static final int ENOUGH = PatientMinimum.COUNT;

    public static final PatientCount NONE = new PatientCount(0, 0, 0);
    public static final PatientCount MANY = new PatientCount(ENOUGH, ENOUGH, ENOUGH);

    public PatientCount {
        if (complete < 0 || annotated < complete || shown < annotated || shown > ENOUGH) {
            throw new IllegalArgumentException("The patient counts " + shown + ", " + annotated + " and " + complete
                    + " must not increase, and must be from 0 to " + ENOUGH);
        }
    }

    /** Adds the counts of other patients. */
    public PatientCount plus(PatientCount other) {
        return new PatientCount(
                Math.min(ENOUGH, shown + other.shown),
                Math.min(ENOUGH, annotated + other.annotated),
                Math.min(ENOUGH, complete + other.complete));
    }
}

package org.asyndgan.core.protocol;

import java.util.Locale;

/**
 * Why a record was not used.
 *
 * @param kind for programs
 * @param reason for people: completes the sentence "the record …"
 */
public record Rejection(Kind kind, String reason) {

    /** Kinds of rejections: few enough to label a metric. */
    public enum Kind {
        /** A kind that only a later version knows. */
        UNKNOWN,
        /** The gradient is more than {@code max-staleness} steps late. */
        STALE,
        /** The answer is to a batch that is closed. */
        NOT_OPEN,
        /** The batch will get no answer: a later one was answered, or retention has deleted the answer. */
        GIVEN_UP,
        /** The site refused the batch. */
        REFUSED,
        /** The site has left or is suspended. */
        MEMBERSHIP,
        /** The content contradicts the run: shape, version, mask id, norm, a value that is not finite. */
        FAULTY,
        /** The record cannot be decoded, or is no message of this run. */
        INVALID,
        /** The site has written more to a topic than the generator reads. */
        OVER_BUDGET;

        /** As metrics, events and messages write it, such as {@code not_open}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}

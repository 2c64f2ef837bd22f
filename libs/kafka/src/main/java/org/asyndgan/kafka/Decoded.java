package org.asyndgan.kafka;

import java.util.Optional;
import java.util.function.Function;

/** The result of decoding an untrusted record. */
public sealed interface Decoded<T> {

    /** Applies the first function to a valid value, or the second to the reason for rejection. */
    default <R> R match(Function<T, R> ofValue, Function<String, R> ofReason) {
        return this instanceof Valid<T> valid
                ? ofValue.apply(valid.value())
                : ofReason.apply(((Refused<T>) this).reason());
    }

    default Optional<T> valid() {
        return match(Optional::of, reason -> Optional.empty());
    }

    /** A value that is consistent with the run file. Checks that need the run's state are left to the caller. */
    record Valid<T>(T value) implements Decoded<T> {}

    /**
     * A permanently invalid record.
     *
     * @param reason a phrase that is printed after "the record"; truncated to {@value #MAX_REASON} characters
     */
    record Refused<T>(String reason) implements Decoded<T> {

        public static final int MAX_REASON = 300;

        public Refused {
            reason = reason.substring(0, Math.min(reason.length(), MAX_REASON)).replaceAll("\\p{Cc}", "?");
        }
    }
}

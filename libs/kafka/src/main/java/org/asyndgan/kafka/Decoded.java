package org.asyndgan.kafka;

import java.util.Optional;

/** The result of decoding an untrusted record. */
public sealed interface Decoded<T> {

    default Optional<T> valid() {
        return switch (this) {
            case Valid(var value) -> Optional.of(value);
            case Refused<T> _ -> Optional.empty();
        };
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

package org.asyndgan.transport;

import java.util.Optional;
import java.util.function.Function;

/**
 * The content of a record from outside.
 *
 * @param <T> the type of its topic's values
 */
public sealed interface Decoded<T> {

    /** Maps the value, or else the reason why there is none. */
    default <R> R match(Function<T, R> ofValue, Function<String, R> ofReason) {
        return this instanceof Valid<T> valid
                ? ofValue.apply(valid.value())
                : ofReason.apply(((Refused<T>) this).reason());
    }

    default Optional<T> valid() {
        return match(Optional::of, reason -> Optional.empty());
    }

    /** A value that agrees with the run file. Checks that need the state of the run are still to be made. */
    record Valid<T>(T value) implements Decoded<T> {}

    /**
     * A record that holds no such value, and never will.
     *
     * @param reason completes the sentence "the record …"; cut to one line of {@value #MAX_REASON} characters
     */
    record Refused<T>(String reason) implements Decoded<T> {

        public static final int MAX_REASON = 300;

        public Refused {
            reason = reason.substring(0, Math.min(reason.length(), MAX_REASON)).replaceAll("\\p{Cc}", "?");
        }
    }
}

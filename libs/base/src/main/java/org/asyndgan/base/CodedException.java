package org.asyndgan.base;

import java.io.Serial;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;

/**
 * An expected failure. Its message says what happened, why and what to do, and ends in an error code.
 *
 * <p>Users see the message of the first coded exception in the cause chain, without a stack trace.
 */
public class CodedException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final ErrorCode code;

    /**
     * Creates an exception.
     *
     * @param message one or more sentences; the code is appended in parentheses
     * @param cause null if there is none
     */
    public CodedException(ErrorCode code, String message, Throwable cause) {
        super(code.appendTo(message), cause);
        this.code = code;
    }

    /** Creates an exception without a cause. */
    public CodedException(ErrorCode code, String message) {
        this(code, message, null);
    }

    public final ErrorCode code() {
        return code;
    }

    /** Returns the first coded exception in a cause chain, starting at {@code thrown} itself. */
    public static Optional<CodedException> in(Throwable thrown) {
        Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Throwable cause = thrown; cause != null && seen.add(cause); cause = cause.getCause()) {
            if (cause instanceof CodedException coded) {
                return Optional.of(coded);
            }
        }
        return Optional.empty();
    }
}

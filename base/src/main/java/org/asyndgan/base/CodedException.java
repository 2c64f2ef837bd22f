package org.asyndgan.base;

import java.io.Serial;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Optional;
import java.util.Set;

/**
 * An expected failure. Its message says what happened, why and what to do, and ends in an error code.
 *
 * <p>Every code {@code ADG-nnn} has a section in docs/troubles.md. Users see the message of the first coded exception
 * in the cause chain, without a stack trace.
 */
public abstract class CodedException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final String code;

    /**
     * @param code of the section in docs/troubles.md, such as {@code ADG-201}
     * @param message whole sentences; the code is added to them in brackets
     * @param cause null if there is none
     */
    protected CodedException(String code, String message, Throwable cause) {
        super(message + " (" + code + ")", cause);
        this.code = code;
    }

    /** The error code, such as {@code ADG-201}. */
    public final String code() {
        return code;
    }

    /** The first coded exception in a cause chain, starting at {@code thrown} itself. */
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

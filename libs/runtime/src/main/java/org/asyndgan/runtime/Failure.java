package org.asyndgan.runtime;

import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.JvmErrors;

/**
 * The error message for an exception that terminated a worker.
 *
 * @param message what happened, why and what to do, with an error code
 * @param isExplained false for an unexpected exception, whose stack trace must be logged
 */
record Failure(String message, boolean isExplained) {

    /** Searches the chain of causes for the first exception with a user-facing message. */
    static Failure of(String worker, Throwable thrown) {
        return JvmErrors.message(thrown)
                .or(() -> CodedException.in(thrown).map(Throwable::getMessage))
                .map(message -> new Failure(oneLine(message), true))
                .orElseGet(() -> unexpected(worker, thrown));
    }

    private static Failure unexpected(String worker, Throwable thrown) {
        return new Failure(
                "The " + worker + " failed with an unexpected error: " + oneLine(String.valueOf(thrown))
                        + ". Restart it to resume from the last snapshot. If the error recurs, report it with"
                        + " the log. (" + ErrorCode.UNEXPECTED + ")",
                false);
    }

    private static String oneLine(String message) {
        return message.replaceAll("\\s*\\R\\s*", " ");
    }
}

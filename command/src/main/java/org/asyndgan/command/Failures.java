package org.asyndgan.command;

import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.JvmErrors;

/** Converts an exception to a message for the terminal. */
final class Failures {

    private Failures() {}

    /**
     * Returns the message of the first cause that has an error code, or else of the outermost exception. The message
     * for an unexpected exception includes its class.
     */
    static String message(Throwable failure) {
        return JvmErrors.message(failure)
                .or(() -> CodedException.in(failure).map(Throwable::getMessage))
                .orElseGet(() -> uncoded(failure));
    }

    private static String uncoded(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        String message = Objects.requireNonNullElse(cause.getMessage(), "");
        boolean isExpected = cause instanceof IllegalArgumentException || cause instanceof IllegalStateException;
        if (isExpected && !message.isBlank()) {
            return message;
        }
        return "Unexpected error: " + cause.getClass().getSimpleName() + (message.isBlank() ? "" : ": " + message)
                + ". The log has the details.";
    }
}

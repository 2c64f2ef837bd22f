package org.asyndgan.command;

import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.JvmErrors;

/** Turns an exception into one sentence for the screen. */
final class Failures {

    private Failures() {}

    /**
     * The message of the first cause with a code, or else the outermost one. Unexpected exceptions also name their
     * class.
     */
    static String sentence(Throwable failure) {
        return JvmErrors.sentence(failure)
                .or(() -> CodedException.in(failure).map(Throwable::getMessage))
                .orElseGet(() -> uncoded(failure));
    }

    private static String uncoded(Throwable failure) {
        Throwable telling = failure;
        while ((telling instanceof CompletionException || telling instanceof ExecutionException)
                && telling.getCause() != null) {
            telling = telling.getCause();
        }
        String message = Objects.requireNonNullElse(telling.getMessage(), "");
        boolean foreseen = telling instanceof IllegalArgumentException || telling instanceof IllegalStateException;
        if (foreseen && !message.isBlank()) {
            return message;
        }
        return "Unexpected error: " + telling.getClass().getSimpleName() + (message.isBlank() ? "" : ": " + message)
                + ". The log has the details.";
    }
}

package org.asyndgan.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Serial;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class CodedExceptionTest {

    @Test
    void appendsItsCodeToTheMessage() {
        assertThat(new Storm("The harbour is closed. Wait.", null))
                .hasMessage("The harbour is closed. Wait. (ADG-500)")
                .extracting(CodedException::code)
                .isEqualTo(ErrorCode.UNEXPECTED);
    }

    @Test
    void isFoundThroughAnyWrapper() {
        Storm inner = new Storm("Waves.", null);
        Storm outer = new Storm("Wind.", new IOException(inner));

        assertThat(CodedException.in(new CompletionException(outer))).containsSame(outer);
    }

    @Test
    void isNotFoundInAMessageThatOnlyMentionsACode() {
        assertThat(CodedException.in(new IOException("Quoted: Waves. (ADG-500)")))
                .isEmpty();
    }

    @Test
    void searchTerminatesOnCyclicCauses() {
        IOException first = new IOException("first");
        IOException second = new IOException("second", first);
        first.initCause(second);

        assertThat(CodedException.in(first)).isEmpty();
    }

    private static final class Storm extends CodedException {

        @Serial
        private static final long serialVersionUID = 1L;

        Storm(String message, Throwable cause) {
            super(ErrorCode.UNEXPECTED, message, cause);
        }
    }
}

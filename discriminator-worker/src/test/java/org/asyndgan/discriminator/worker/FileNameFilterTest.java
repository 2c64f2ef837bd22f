package org.asyndgan.discriminator.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOError;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.JvmErrors;
import org.asyndgan.imaging.problem.DatasetException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FileNameFilterTest {

    private static final String NAME = "jane-doe.nii";

    private final FileNameFilter filter = new FileNameFilter(Path.of("."));

    static Stream<Throwable> errorsWithAName() {
        var suppressing = new CodedException(ErrorCode.BROKER_FAILED, "The broker failed.");
        suppressing.addSuppressed(new NoSuchFileException(NAME));
        return Stream.of(
                new CodedException(ErrorCode.IMAGE_UNREADABLE, NAME),
                new CodedException(ErrorCode.SIZE_MISMATCH, NAME),
                new CodedException(ErrorCode.VOLUME_TOO_LARGE, NAME),
                new DatasetException(ErrorCode.SETTING_INVALID, NAME),
                new CodedException(ErrorCode.CACHE_UNUSABLE, "The cache failed.", new NoSuchFileException(NAME)),
                new CompletionException(new DatasetException(ErrorCode.IMAGE_UNREADABLE, NAME)),
                new UncheckedIOException(new NoSuchFileException(NAME)),
                new InvalidPathException(NAME, "Malformed input"),
                new IOError(new NoSuchFileException(NAME)),
                suppressing);
    }

    @ParameterizedTest
    @MethodSource("errorsWithAName")
    void noStackTraceShowsTheNameEvenIfTheFolderIsMissing(Throwable error) {
        assertThat(printed(error)).contains(NAME);

        assertThat(printed(filter.redact(error))).doesNotContain(NAME);
        assertThat(printed(new FileNameFilter(Path.of("lost")).redact(error))).doesNotContain(NAME);
    }

    @Test
    void anErrorOfTheDataKeepsItsCodeAndSaysWhatToDo() {
        var error = new CodedException(ErrorCode.IMAGE_UNREADABLE, NAME);

        assertThat(filter.redact(error)).hasMessageContainingAll("asyndgan inspect", "ADG-206");
        assertThat(new FileNameFilter(Path.of("lost")).redact(error)).hasMessageContaining("no folder lost");
    }

    @Test
    void anErrorOfTheBrokersKeepsItsMessage() {
        var error = new CodedException(ErrorCode.WORKER_FENCED, "Another worker has taken over.");

        assertThat(filter.redact(error)).hasMessage(error.getMessage());
    }

    @Test
    void anUnexpectedErrorKeepsItsClassAndPlace() {
        var origin = new NoSuchFileException(NAME);

        RuntimeException redacted = filter.redact(new UncheckedIOException(origin));

        assertThat(redacted).hasMessageContaining("NoSuchFileException");
        assertThat(redacted.getStackTrace()).isEqualTo(origin.getStackTrace());
    }

    @Test
    void aLackOfMemoryKeepsItsRemedy() {
        assertThat(JvmErrors.message(filter.redact(new OutOfMemoryError("Java heap space"))))
                .get()
                .asString()
                .contains("-Xmx");
    }

    private static String printed(Throwable error) {
        var text = new StringWriter();
        error.printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}

package org.asyndgan.discriminator.worker;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.dataset.DatasetException;

/**
 * Keeps the names of patients and their files out of a site's console, logs and /health, which staff may pass on.
 *
 * <p>Every error that ends the worker or a review passes through it. A message is kept only if its code is known to be
 * about something other than the data, so an unknown error is safe by default. Causes lose their messages too.
 *
 * @param data the site's data folder
 */
record FileNameFilter(Path data) {

    private static final int MAX_CAUSES = 20;
    private static final Set<ErrorCode> CODES_WITHOUT_NAMES = codesWithoutNames();

    private static Set<ErrorCode> codesWithoutNames() {
        Set<ErrorCode> codes = EnumSet.of(ErrorCode.STYLE_WITHOUT_CHANNEL, ErrorCode.NATIVE_LIBRARY_NOT_LOADED);
        codes.addAll(EnumSet.range(ErrorCode.BROKER_UNREACHABLE, ErrorCode.NO_SUCH_RUN));
        codes.addAll(EnumSet.range(ErrorCode.SNAPSHOT_NOT_WRITTEN, ErrorCode.PURGE_INCOMPLETE));
        codes.addAll(EnumSet.range(ErrorCode.SETTING_MISSING, ErrorCode.STATE_FOLDER_UNUSABLE));
        codes.addAll(EnumSet.range(ErrorCode.UNET_DIVERGED, ErrorCode.GPU_OUT_OF_MEMORY));
        codes.addAll(EnumSet.range(ErrorCode.UNKNOWN_ENGINE, ErrorCode.KIT_INVALID));
        return codes;
    }

    /** Returns an error that is safe to print. Of an unexpected one, only the class and the stack trace are kept. */
    RuntimeException redact(Throwable error) {
        return CodedException.in(error)
                .<RuntimeException>map(this::redactCoded)
                .orElseGet(() -> redactUnexpected(error));
    }

    /** Returns an error with the same code that is safe to print. */
    CodedException redactCoded(CodedException error) {
        boolean isSafe = CODES_WITHOUT_NAMES.contains(error.code()) && !(error instanceof DatasetException);
        String message = isSafe ? error.getMessage().replace(error.code().appendTo(""), "") : adviceOnData();
        return new CodedException(error.code(), message, jvmErrorIn(error));
    }

    private String adviceOnData() {
        if (!Files.isDirectory(data)) {
            return "There is no folder " + data + ". Mount it, or correct --data.";
        }
        return "The files in " + data + " cannot be used, or do not fit the run. Logs omit patient file names."
                + " For details, run `asyndgan inspect`, or `asyndgan site --dry-run` with the run file.";
    }

    private static RuntimeException redactUnexpected(Throwable error) {
        List<Throwable> causes = causesOf(error);
        Throwable origin = causes.get(causes.size() - 1);
        var redacted = new RuntimeException(
                origin.getClass().getName() + ", whose message is omitted because it may name a patient's file",
                jvmErrorIn(error));
        redacted.setStackTrace(origin.getStackTrace());
        return redacted;
    }

    /** Returns the cause that says that memory or a library is missing, or null. */
    private static Throwable jvmErrorIn(Throwable error) {
        return causesOf(error).stream()
                .filter(cause -> cause instanceof OutOfMemoryError || cause instanceof UnsatisfiedLinkError)
                .findFirst()
                .orElse(null);
    }

    private static List<Throwable> causesOf(Throwable error) {
        return Stream.iterate(error, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
    }
}

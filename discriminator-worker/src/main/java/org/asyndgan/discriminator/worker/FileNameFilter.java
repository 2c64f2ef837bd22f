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

    /** Add a code only if none of its messages can hold the name of a patient or of a patient's file. */
    private static final Set<ErrorCode> CODES_WITHOUT_NAMES = EnumSet.of(
            ErrorCode.BROKER_UNREACHABLE,
            ErrorCode.REGISTRY_UNREACHABLE,
            ErrorCode.SCHEMA_INCOMPATIBLE,
            ErrorCode.TOPIC_MISSING,
            ErrorCode.TOPIC_UNSUITABLE,
            ErrorCode.BROKER_REFUSES,
            ErrorCode.REGISTRY_REFUSES,
            ErrorCode.CERTIFICATE_EXPIRED,
            ErrorCode.PORT_TAKEN,
            ErrorCode.FOLDER_NOT_WRITABLE,
            ErrorCode.FOLDER_IN_USE,
            ErrorCode.WORKER_FENCED,
            ErrorCode.RECORD_TOO_LARGE,
            ErrorCode.RECORD_UNREADABLE,
            ErrorCode.RECORDS_LOST,
            ErrorCode.BROKER_FAILED,
            ErrorCode.TRANSACTION_HANGS,
            ErrorCode.OTHER_MASKS_SHARED,
            ErrorCode.NO_SUCH_RUN,
            ErrorCode.STYLE_WITHOUT_CHANNEL,
            ErrorCode.SNAPSHOT_NOT_WRITTEN,
            ErrorCode.SNAPSHOT_UNREADABLE,
            ErrorCode.TRAINING_DIVERGED,
            ErrorCode.SNAPSHOT_VERSION,
            ErrorCode.OTHER_TRAINING,
            ErrorCode.ANSWER_LIMIT,
            ErrorCode.ANSWER_JOURNAL_UNUSABLE,
            ErrorCode.SECRET_UNUSABLE,
            ErrorCode.CACHE_UNUSABLE,
            ErrorCode.OUTSIDE_POLICY,
            ErrorCode.TOO_FEW_PATIENTS,
            ErrorCode.RUN_UNSUITABLE,
            ErrorCode.AUDIT_LOG_UNUSABLE,
            ErrorCode.AUDIT_LOG_NOT_FOUND,
            ErrorCode.RUN_NOT_APPROVABLE,
            ErrorCode.COPY_ALARM,
            ErrorCode.LOG_CONTRADICTED,
            ErrorCode.APPROVED_FILES_CHANGED,
            ErrorCode.PURGE_INCOMPLETE,
            ErrorCode.SETTING_INVALID,
            ErrorCode.SETTING_UNKNOWN,
            ErrorCode.RUN_MISMATCH,
            ErrorCode.RUN_NAME_REUSED,
            ErrorCode.STATE_FOLDER_UNUSABLE,
            ErrorCode.OUT_OF_MEMORY,
            ErrorCode.GPU_UNSUPPORTED,
            ErrorCode.NATIVE_LIBRARY_NOT_LOADED,
            ErrorCode.UNKNOWN_ENGINE,
            ErrorCode.PLAIN_TEXT_REFUSED,
            ErrorCode.KIT_INVALID);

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
        Throwable origin = causes.getLast();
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

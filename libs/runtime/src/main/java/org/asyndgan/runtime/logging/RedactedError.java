package org.asyndgan.runtime.logging;

import java.io.Serial;
import java.util.Collections;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.Set;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.PrivateNames;
import org.asyndgan.imaging.problem.DatasetException;

/**
 * Stands for an exception in a log, with its class, its stack trace and its causes. The message is kept only if it is
 * known to be about something other than the data, so a new error is safe by default.
 */
public final class RedactedError extends Exception {

    @Serial
    private static final long serialVersionUID = 1L;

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
            ErrorCode.SNAPSHOT_FIELDS,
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
            ErrorCode.FORMAT_UNKNOWN,
            ErrorCode.OUT_OF_MEMORY,
            ErrorCode.GPU_UNSUPPORTED,
            ErrorCode.NATIVE_LIBRARY_NOT_LOADED,
            ErrorCode.UNKNOWN_ENGINE,
            ErrorCode.PLAIN_TEXT_REFUSED,
            ErrorCode.KIT_INVALID);

    private RedactedError(Throwable error, Set<Throwable> seen) {
        super(error.getClass().getName() + ": " + message(error));
        setStackTrace(error.getStackTrace());
        seen.add(error);
        if (error.getCause() != null && !seen.contains(error.getCause())) {
            initCause(new RedactedError(error.getCause(), seen));
        }
        for (Throwable suppressed : error.getSuppressed()) {
            if (!seen.contains(suppressed)) {
                addSuppressed(new RedactedError(suppressed, seen));
            }
        }
    }

    static RedactedError of(Throwable error) {
        return new RedactedError(error, Collections.newSetFromMap(new IdentityHashMap<>()));
    }

    /** Whether the exception's own message may be logged. */
    public static boolean hasSafeMessage(Throwable error) {
        return switch (error) {
            case DatasetException _ -> false;
            case CodedException coded -> CODES_WITHOUT_NAMES.contains(coded.code());
            default -> error instanceof OutOfMemoryError || error instanceof LinkageError;
        };
    }

    private static String message(Throwable error) {
        if (hasSafeMessage(error)) {
            return PrivateNames.hiddenIn(String.valueOf(error.getMessage()));
        }
        String omitted = "the message is omitted, because it may name a patient's file";
        return error instanceof CodedException coded ? coded.code().appendTo(omitted) : omitted;
    }
}

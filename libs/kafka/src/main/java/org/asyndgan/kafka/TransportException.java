package org.asyndgan.kafka;

import java.io.Serial;
import java.util.EnumSet;
import java.util.Set;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/** Thrown when the broker, the registry or their configuration prevents progress. */
public final class TransportException extends CodedException {

    @Serial
    private static final long serialVersionUID = 1L;

    private static final Set<ErrorCode> RETRIABLE =
            EnumSet.of(ErrorCode.BROKER_UNREACHABLE, ErrorCode.REGISTRY_UNREACHABLE, ErrorCode.BROKER_FAILED);

    /** Creates an exception; the error code is appended to the message. */
    public TransportException(ErrorCode code, String message, Throwable cause) {
        super(code, message, cause);
    }

    /** Whether retrying the same operation may succeed without any local change. */
    public boolean isRetriable() {
        return RETRIABLE.contains(code());
    }
}

package org.asyndgan.transport;

import java.io.Serial;
import java.util.EnumSet;
import java.util.Set;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/** The broker, the registry or their set-up does not allow to go on; the message says why and what to do. */
public final class TransportException extends CodedException {

    @Serial
    private static final long serialVersionUID = 1L;

    private static final Set<ErrorCode> RETRIABLE =
            EnumSet.of(ErrorCode.BROKER_UNREACHABLE, ErrorCode.REGISTRY_UNREACHABLE, ErrorCode.BROKER_FAILED);

    /** @param message whole sentences; the code is added to them */
    public TransportException(ErrorCode code, String message, Throwable cause) {
        super(code, message, cause);
    }

    /** Whether the same may succeed later with nothing changed here. */
    public boolean isRetriable() {
        return RETRIABLE.contains(code());
    }
}

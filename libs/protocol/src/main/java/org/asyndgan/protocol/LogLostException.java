package org.asyndgan.protocol;

import java.io.Serial;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/** Thrown when the log no longer holds the records needed to continue from the latest snapshot. */
public final class LogLostException extends CodedException {

    @Serial
    private static final long serialVersionUID = 1L;

    public LogLostException(String message) {
        super(ErrorCode.RECORDS_LOST, message, null);
    }
}

package org.asyndgan.core.protocol;

import java.io.Serial;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/** The log no longer reaches back to what the latest snapshot needs. */
public final class LogLostException extends CodedException {

    @Serial
    private static final long serialVersionUID = 1L;

    public LogLostException(ErrorCode code, String message) {
        super(code, message, null);
    }
}

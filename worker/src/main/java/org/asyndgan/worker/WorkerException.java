package org.asyndgan.worker;

import java.io.Serial;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/** A fatal worker error. The message states what happened, why, and what to do. */
public final class WorkerException extends CodedException {

    @Serial
    private static final long serialVersionUID = 1L;

    public WorkerException(ErrorCode code, String message, Throwable cause) {
        super(code, message, cause);
    }
}

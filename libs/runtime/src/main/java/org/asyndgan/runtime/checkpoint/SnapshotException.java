package org.asyndgan.runtime.checkpoint;

import java.io.Serial;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/** Thrown when a snapshot cannot be written, read or resumed. */
public final class SnapshotException extends CodedException {

    @Serial
    private static final long serialVersionUID = 1L;

    public SnapshotException(ErrorCode code, String message, Throwable cause) {
        super(code, message, cause);
    }
}

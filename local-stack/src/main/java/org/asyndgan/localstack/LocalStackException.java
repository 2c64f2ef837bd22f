package org.asyndgan.localstack;

import java.io.Serial;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/** Thrown when the local broker or registry cannot run. The message gives the cause and a remedy. */
public final class LocalStackException extends CodedException {

    @Serial
    private static final long serialVersionUID = 1L;

    LocalStackException(ErrorCode code, String message, Throwable cause) {
        super(code, message, cause);
    }
}

package org.asyndgan.core.privacy;

import java.io.Serial;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/** Thrown when a privacy ledger cannot be trusted or used. */
public final class LedgerException extends CodedException {

    @Serial
    private static final long serialVersionUID = 1L;

    LedgerException(ErrorCode code, String message, Throwable cause) {
        super(code, message, cause);
    }
}

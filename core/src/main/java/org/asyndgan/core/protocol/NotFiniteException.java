package org.asyndgan.core.protocol;

import java.io.Serial;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/** Thrown when weights or losses become NaN or infinite. The affected values are neither saved nor sent. */
public final class NotFiniteException extends CodedException {

    @Serial
    private static final long serialVersionUID = 1L;

    public NotFiniteException(ErrorCode code, String message) {
        super(code, message, null);
    }
}

package org.asyndgan.core.protocol;

import java.io.Serial;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/** Weights or losses became NaN or infinite; nothing of it was written anywhere. */
public final class NotFiniteException extends CodedException {

    @Serial
    private static final long serialVersionUID = 1L;

    public NotFiniteException(ErrorCode code, String message) {
        super(code, message, null);
    }
}

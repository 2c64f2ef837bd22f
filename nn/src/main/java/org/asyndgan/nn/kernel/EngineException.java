package org.asyndgan.nn.kernel;

import java.io.Serial;
import org.asyndgan.base.CodedException;

/** A backend, a device or enough memory is not available. */
public final class EngineException extends CodedException {

    @Serial
    private static final long serialVersionUID = 1L;

    public EngineException(String code, String message, Throwable cause) {
        super(code, message, cause);
    }
}

package org.asyndgan.core.protocol;

import java.io.Serial;
import org.asyndgan.base.CodedException;

/** The log contradicts the state, the settings or the engine. Nothing was written. */
public final class ReplayException extends CodedException {

    @Serial
    private static final long serialVersionUID = 1L;

    public ReplayException(String code, String message) {
        super(code, message, null);
    }
}

package org.asyndgan.imaging.volume;

import java.io.Serial;
import org.asyndgan.base.CodedException;

/** Volumes cannot be imported. */
public final class ImportException extends CodedException {

    @Serial
    private static final long serialVersionUID = 1L;

    public ImportException(String code, String message) {
        this(code, message, null);
    }

    public ImportException(String code, String message, Throwable cause) {
        super(code, message, cause);
    }
}

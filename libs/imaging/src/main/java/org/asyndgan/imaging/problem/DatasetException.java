package org.asyndgan.imaging.problem;

import java.io.Serial;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/** Thrown if a data set's files are missing, unreadable or inconsistent. */
public final class DatasetException extends CodedException {

    @Serial
    private static final long serialVersionUID = 1L;

    public DatasetException(ErrorCode code, String message) {
        this(code, message, null);
    }

    public DatasetException(ErrorCode code, String message, Throwable cause) {
        super(code, message, cause);
    }
}

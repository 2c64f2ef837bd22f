package org.asyndgan.imaging.file;

import java.io.Serial;
import java.nio.file.Path;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;

/** Thrown if a file cannot be decoded. The message gives the reason as a clause, without the file name. */
final class UnreadableException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final String remedy;

    /** Creates an exception from a reason, such as "it is truncated", and a sentence that says what to do. */
    UnreadableException(String why, String remedy) {
        this(why, remedy, null);
    }

    UnreadableException(String why, String remedy, Throwable cause) {
        super(why, cause);
        this.remedy = remedy;
    }

    /** Returns the error for the user, with the file name and an error code. */
    CodedException in(Path file) {
        return new CodedException(
                ErrorCode.IMAGE_UNREADABLE, "File " + file + " cannot be read: " + getMessage() + ". " + remedy, this);
    }
}

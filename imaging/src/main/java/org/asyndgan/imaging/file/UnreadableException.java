package org.asyndgan.imaging.file;

import java.io.Serial;

/** Thrown if a file cannot be decoded. The message gives the reason as a clause, without the file name. */
public final class UnreadableException extends RuntimeException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final String remedy;

    /** Creates an exception from a reason, such as "it is truncated", and a sentence that says what to do. */
    public UnreadableException(String why, String remedy) {
        this(why, remedy, null);
    }

    public UnreadableException(String why, String remedy, Throwable cause) {
        super(why, cause);
        this.remedy = remedy;
    }

    public String remedy() {
        return remedy;
    }
}

package org.asyndgan.base.format;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import tools.jackson.databind.node.ObjectNode;

/**
 * The one format number of everything that is stored. Version 0.7.0 wrote format 1 and version 0.8.0 format 2, both without
 * stating it. Every check fails with ADG-512 if the number is newer than this build's, or is damaged.
 */
public final class StoredFormat {

    /** Raise it with the first change to stored data after a release, and extend {@link Migrations}. */
    public static final int CURRENT = 3;

    /** The name of the field that states the format. */
    public static final String FIELD = "format";

    private StoredFormat() {}

    /**
     * Parses and checks a stated format.
     *
     * @param source what states it, such as a path, for the message
     */
    public static int require(Object source, String stated) {
        if (!stated.matches("[1-9]\\d{0,5}")) {
            throw new CodedException(
                    ErrorCode.FORMAT_UNKNOWN,
                    source
                            + " is damaged, because its format is not a positive number. Restore it from a backup, or set the format to "
                            + CURRENT + " if this release has written it.");
        }
        int format = Integer.parseInt(stated);
        if (format > CURRENT) {
            throw new CodedException(
                    ErrorCode.FORMAT_UNKNOWN,
                    source + " has format " + format
                            + ", which a newer release of AsynDGAN wrote; this one reads formats 1 to " + CURRENT
                            + ". Upgrade AsynDGAN.");
        }
        return format;
    }

    /** Returns a JSON object with the current format as its first field. */
    public static ObjectNode stated(ObjectNode content) {
        return content.objectNode().put(FIELD, CURRENT).setAll(content);
    }

    /** Checks the file that states the format of the files beside it, if there is one. */
    public static void requireStamp(Path stamp) {
        try {
            if (Files.exists(stamp)) {
                require(stamp, Files.readString(stamp).strip());
            }
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.FORMAT_UNKNOWN,
                    stamp + " cannot be read: " + FileErrors.reason(e)
                            + ". Fix its permissions, or restore it from a backup.",
                    e);
        }
    }

    /** States that the files beside this one may have the current format, so that older releases refuse them. */
    public static void stamp(Path stamp) throws IOException {
        requireStamp(stamp);
        String text = CURRENT + "\n";
        if (!Files.exists(stamp) || !Files.readString(stamp).equals(text)) {
            AtomicFile.write(stamp, file -> Files.writeString(file, text));
        }
    }
}

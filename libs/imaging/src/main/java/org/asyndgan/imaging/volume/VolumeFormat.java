package org.asyndgan.imaging.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.volume.VolumeFiles.Segment;

/** A reader for one file format. {@link FileFormats} lists the formats. */
interface VolumeFormat {

    /** What messages call the format, in a list of alternatives. */
    String name();

    /** Returns the NFC name of a file or folder without its extension; empty if it has another format. */
    Optional<String> baseName(Path entry);

    /**
     * Reads one volume per channel, all on the same grid.
     *
     * @throws CodedException ADG-206 if the content is unsupported or damaged
     */
    List<Volume> read(Path entry, Use use) throws IOException;

    /** Returns the name of the file with the voxels, if the entry is a detached header. */
    default Optional<String> dataFile(Path entry) throws IOException {
        return Optional.empty();
    }

    /** Whether the entry holds the voxels of a header that finds them by its own name. */
    default boolean isDataFile(Path entry) {
        return false;
    }

    /** Returns the named structures of a label, and none if it has another format. Reads no voxels. */
    default List<Segment> segments(Path label) throws IOException {
        return List.of();
    }

    /** Returns the name of a file without an extension, which is a case-insensitive regular expression. */
    static Optional<String> without(String extension, Path file) {
        Matcher parts = Pattern.compile("(?i)(.+?)" + extension).matcher(Listing.name(file));
        return parts.matches() && !Files.isDirectory(file) ? Optional.of(parts.group(1)) : Optional.empty();
    }

    /** Creates an ADG-206 error; the reason is a clause without a full stop. */
    static CodedException invalid(Path file, String why) {
        return new CodedException(ErrorCode.IMAGE_UNREADABLE, "Volume " + file + " cannot be used: " + why + ".");
    }

    /** What the voxels mean. */
    enum Use {
        IMAGE,
        LABEL
    }
}

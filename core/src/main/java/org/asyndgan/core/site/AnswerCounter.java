package org.asyndgan.core.site;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.core.checkpoint.SnapshotException;
import org.asyndgan.core.protocol.SiteGradient;

/**
 * The site's own count of the gradients that it has sent in a run.
 *
 * <p>After a reconnection a site restores a snapshot and replays the log. The centre controls that log, so by
 * truncating it the centre could query the snapshot's weights without limit. This counter does not depend on the log.
 * Not thread-safe.
 */
public final class AnswerCounter {

    private static final int FILE_BYTES = Long.BYTES + Integer.BYTES;

    private final Optional<Path> file;
    private long count;
    private int lastHash;

    private AnswerCounter(Optional<Path> file) {
        this.file = file;
    }

    /** Returns a counter for a site that never restarts. */
    public static AnswerCounter inMemory() {
        return new AnswerCounter(Optional.empty());
    }

    /**
     * Opens a counter, which is 0 if the file is missing. The file is overwritten in place, which also works on a full
     * disk.
     *
     * @throws SnapshotException ADG-403 if the file cannot be read
     */
    public static AnswerCounter open(Path file) {
        AnswerCounter counter = new AnswerCounter(Optional.of(file));
        try {
            if (Files.exists(file) && Files.size(file) == FILE_BYTES) {
                ByteBuffer saved = ByteBuffer.wrap(Files.readAllBytes(file));
                counter.count = saved.getLong();
                counter.lastHash = saved.getInt();
            }
        } catch (IOException e) {
            throw unusable(file, e);
        }
        return counter;
    }

    /** Returns the number of gradients sent so far. */
    public long count() {
        return count;
    }

    /** Whether a different gradient was already sent under this number, which means that the log was modified. */
    boolean conflictsWith(SiteGradient answer) {
        long number = answer.report().discriminatorSteps();
        return number < count || (number == count && answer.gradient().hashCode() != lastHash);
    }

    /** Counts a gradient before it is sent. Resending the latest gradient, which may have been lost, is not counted. */
    void add(SiteGradient answer) {
        long number = answer.report().discriminatorSteps();
        int hash = answer.gradient().hashCode();
        if (number > count || hash != lastHash) {
            count = Math.max(count + 1, number);
            lastHash = hash;
            save();
        }
    }

    private void save() {
        ByteBuffer bytes = ByteBuffer.allocate(FILE_BYTES).putLong(count).putInt(lastHash);
        file.ifPresent(path -> {
            try {
                Files.write(path, bytes.array(), CREATE, WRITE);
            } catch (IOException e) {
                throw unusable(path, e);
            }
        });
    }

    private static SnapshotException unusable(Path file, IOException e) {
        return new SnapshotException(
                ErrorCode.ANSWER_COUNTER_UNUSABLE,
                "The answer counter " + file + " cannot be used (" + FileErrors.reason(e)
                        + "), so the site cannot send gradients. Make the state folder writable.",
                e);
    }
}

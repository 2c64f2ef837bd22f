package org.asyndgan.imaging.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Remembers a value computed from a file's content until the file changes, by the rules of Git's index. Thread-safe. */
public final class FileMemo<T> {

    /** A file that changed more recently could change again without getting a new timestamp. */
    private static final Duration TIMESTAMP_RESOLUTION = Duration.ofSeconds(3);

    private final Map<Path, Known<T>> known = new HashMap<>();
    private final InstantSource clock;
    private final Computation<T> computation;

    public FileMemo(InstantSource clock, Computation<T> computation) {
        this.clock = clock;
        this.computation = computation;
    }

    public synchronized T get(Path file) throws IOException {
        Optional<String> stamp = stamp(file, clock);
        Known<T> last = known.get(file);
        if (last != null && stamp.equals(Optional.of(last.stamp()))) {
            return last.value();
        }
        T value = computation.of(file);
        stamp.ifPresent(settled -> known.put(file, new Known<>(settled, value)));
        return value;
    }

    /** Returns a text that changes whenever the file does; empty if the file has only just changed. */
    public static Optional<String> stamp(Path file, InstantSource clock) throws IOException {
        // Unlike the modification time, ctime cannot be set back.
        Map<String, Object> attributes = Files.readAttributes(file, "unix:size,lastModifiedTime,ctime,ino");
        Instant changed = ((FileTime) attributes.get("ctime")).toInstant();
        return changed.plus(TIMESTAMP_RESOLUTION).isBefore(clock.instant())
                ? Optional.of(attributes.toString())
                : Optional.empty();
    }

    public synchronized void forgetDeleted() {
        known.keySet().removeIf(Files::notExists);
    }

    @FunctionalInterface
    public interface Computation<T> {
        T of(Path file) throws IOException;
    }

    private record Known<T>(String stamp, T value) {}
}

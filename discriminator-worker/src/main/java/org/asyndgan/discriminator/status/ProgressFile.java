package org.asyndgan.discriminator.status;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.base.TimeLeft;
import org.asyndgan.base.format.Json;
import org.asyndgan.discriminator.algorithm.round.Activity;
import org.asyndgan.discriminator.stage.SiteStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/** Keeps a worker's {@link RunProgress} where other processes can read it. It only informs, so errors are merely logged. Not thread-safe. */
public final class ProgressFile implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ProgressFile.class);
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(2);
    private static final Duration HEARTBEAT = Duration.ofSeconds(20);

    private final Path file;
    private final InstantSource clock;
    private Optional<RunProgress> latest = Optional.empty();
    private Optional<RunProgress> written = Optional.empty();
    private Instant writtenAt = Instant.EPOCH;
    private TimeLeft timeLeft = new TimeLeft(0);

    public ProgressFile(Path file, InstantSource clock) {
        this.file = file;
        this.clock = clock;
    }

    public void report(SiteStage stage, Activity activity) {
        boolean isNew = latest.filter(last -> last.activity().description().equals(activity.description()))
                .isEmpty();
        if (isNew) {
            timeLeft = new TimeLeft(activity.step());
        }
        if (isNew || !latest.get().activity().equals(activity)) {
            long seconds = timeLeft.seconds(activity.step(), activity.steps(), clock.instant())
                    .orElse(-1);
            latest = Optional.of(new RunProgress(stage.label(), activity, seconds, clock.millis()));
        }
        keepAlive();
    }

    /** Writes what has been reported, and repeats it while the worker waits. Cheap enough to call in every poll. */
    public void keepAlive() {
        Instant now = clock.instant();
        if (latest.isEmpty() || now.isBefore(writtenAt.plus(latest.equals(written) ? HEARTBEAT : MIN_INTERVAL))) {
            return;
        }
        RunProgress last = latest.get();
        boolean isAdvancing = now.isBefore(Instant.ofEpochMilli(last.atMillis()).plus(RunProgress.MAX_AGE));
        var current = new RunProgress(
                last.stage(), last.activity(), isAdvancing ? last.secondsLeft() : -1, now.toEpochMilli());
        written = latest;
        writtenAt = now;
        try {
            PrivateFiles.write(file, Json.MAPPER.writeValueAsBytes(current));
        } catch (IOException e) {
            LOG.debug("Cannot write file={} because={}", file, FileErrors.reason(e));
        }
    }

    /** Deletes the report, which no longer holds once the work has ended. */
    @Override
    public void close() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.debug("Cannot delete file={} because={}", file, FileErrors.reason(e));
        }
    }

    static Optional<RunProgress> read(Path file) {
        try {
            return Optional.ofNullable(Json.MAPPER.readValue(file, RunProgress.class));
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }
}

package org.asyndgan.generator.algorithm;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.LogLostException;
import org.asyndgan.protocol.port.RunLog;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;

/**
 * Recomputes a run from its log and compares the weights of each step with the journal's checksum.
 *
 * <p>The replay starts at step 0. If the log no longer contains the first steps, or the generator epoch changed, it
 * starts at the oldest snapshot from which the log is complete. It ends early at a step of another engine.
 */
public final class RunReplay {

    private final CentralGenerator generator;
    private final RunLog log;
    private Result result;

    /** Replays with a generator that has the run's initial weights. */
    public RunReplay(CentralGenerator generator, RunLog log) {
        this.generator = generator;
        this.log = log;
    }

    /**
     * Replays the run to the end of its journal.
     *
     * @param fromSnapshot whether to start at the oldest snapshot from which this engine can verify the rest, even if
     *     the log contains earlier steps
     * @throws LogLostException if the log is incomplete both from step 0 and from every snapshot
     */
    public Result replay(SnapshotFolder snapshots, boolean fromSnapshot) {
        LogLostException lost = new LogLostException("There is no snapshot to start the replay from.");
        List<LongSupplier> starts = new ArrayList<>(fromSnapshot ? List.of() : List.of(() -> 0));
        snapshots.oldestFirst(CentralGenerator.Saved.class).forEach(snapshot -> starts.add(() -> restore(snapshot)));
        Result incomplete = null;
        for (LongSupplier start : starts) {
            try {
                replayFrom(start.getAsLong());
                if (fromSnapshot && result.isEqual() && result.otherEngine().isPresent()) {
                    incomplete = result;
                } else if (incomplete == null || result.to() > result.from()) {
                    return result;
                }
            } catch (LogLostException e) {
                lost = e;
            }
        }
        if (incomplete == null) {
            throw lost;
        }
        return incomplete;
    }

    private long restore(Snapshot<CentralGenerator.Saved> snapshot) {
        snapshot.state()
                .run()
                .members()
                .forEach((site, member) -> generator.masks().readUpTo(site, member.masksEnd(), log));
        return generator.restore(snapshot);
    }

    private void replayFrom(long position) {
        long from = generator.version().step();
        result = new Result(
                from, from, 0, generator.checksum(), generator.checksum(), Optional.empty(), Optional.empty());
        log.replay(position, record -> {
            if (result.otherEngine().isPresent()) {
                return;
            }
            if (!generator.canReproduce(record)) {
                result = result.endedBy(
                        record.isHandover()
                                ? record.engine()
                                : generator.state().engine());
                return;
            }
            record.members().forEach(change -> generator.masks().readUpTo(change.site(), change.masksEnd(), log));
            FoldRecord repeated = generator.apply(generator.read(record, log));
            result = result.after(record, repeated.checksum());
        });
    }

    /**
     * The outcome of a replay.
     *
     * @param from step at which the replay started
     * @param to step of the last record
     * @param records number of journal records replayed
     * @param recorded checksum of the last weights in the journal
     * @param replayed checksum of the last weights in the replay
     * @param parted the first step at which the replayed weights differ from the journal
     * @param otherEngine the engine that continued after step {@code to}, if the replay had to end there
     */
    public record Result(
            long from,
            long to,
            long records,
            long recorded,
            long replayed,
            Optional<Long> parted,
            Optional<String> otherEngine) {

        public boolean isEqual() {
            return parted.isEmpty();
        }

        private Result after(FoldRecord record, long checksum) {
            long step = record.made().step();
            Optional<Long> first = isEqual() && checksum != record.checksum() ? Optional.of(step) : parted;
            return new Result(from, step, records + 1, record.checksum(), checksum, first, otherEngine);
        }

        private Result endedBy(String engine) {
            return new Result(from, to, records, recorded, replayed, parted, Optional.of(engine));
        }
    }
}

package org.asyndgan.protocol.port;

import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.asyndgan.base.CodedException;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;

/** Read access to a run's log, for recovery, replays and audits. */
public interface RunLog {

    /** Delivers the masks that a site has shared before offset {@code end}, in order, with their offsets. */
    void masks(SiteId site, long end, ObjLongConsumer<SharedMask> consumer);

    /**
     * Delivers every committed journal record from a position on, in order. An unreadable record causes ADG-123.
     *
     * @return position after the last record
     * @throws org.asyndgan.protocol.LogLostException if retention has deleted a record at or after the position
     * @throws CodedException if the journal ends before the position
     */
    long replay(long position, Consumer<FoldRecord> records);

    /** Delivers every committed record that the journal still holds, in order. */
    void remaining(Consumer<FoldRecord> records);

    /**
     * Reads one gradient that the journal references.
     *
     * @throws org.asyndgan.protocol.LogLostException if retention has deleted it
     */
    SiteCorrection read(SiteId site, long offset);

    /** Delivers a site's retained, readable answers before offset {@code end}, with their offsets. */
    void answers(SiteId site, long end, ObjLongConsumer<SiteAnswer> consumer);
}

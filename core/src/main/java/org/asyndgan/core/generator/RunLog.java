package org.asyndgan.core.generator;

import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import org.asyndgan.base.CodedException;
import org.asyndgan.core.protocol.FoldRecord;
import org.asyndgan.core.protocol.SharedMask;
import org.asyndgan.core.protocol.SiteAnswer;
import org.asyndgan.core.protocol.SiteGradient;
import org.asyndgan.core.protocol.SiteId;

/** What a run has written. The generator reads it to recover; a replay and an audit read it too. */
public interface RunLog {

    /** Hands over the masks that a site has shared before offset {@code end}, in order, with their offsets. */
    void masks(SiteId site, long end, ObjLongConsumer<SharedMask> consumer);

    /**
     * Hands over every committed journal record from a position on, in order. A record that cannot be read ends it with ADG-123.
     *
     * @return position after the last record
     * @throws LogLostException if retention has deleted a record at or after the position
     * @throws CodedException if the journal ends before the position
     */
    long replay(long position, Consumer<FoldRecord> records);

    /** Hands over every committed record that the journal still holds, in order. */
    void remaining(Consumer<FoldRecord> records);

    /**
     * Reads one gradient that the journal names.
     *
     * @throws LogLostException if retention has deleted it
     */
    SiteGradient read(SiteId site, long offset);

    /** Hands over a site's readable answers before offset {@code end}, as far as they are kept, with their offsets. */
    void answers(SiteId site, long end, ObjLongConsumer<SiteAnswer> consumer);
}

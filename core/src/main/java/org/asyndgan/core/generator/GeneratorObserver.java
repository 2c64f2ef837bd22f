package org.asyndgan.core.generator;

import java.util.List;
import java.util.Map;
import org.asyndgan.core.checkpoint.SnapshotSchedule;
import org.asyndgan.core.protocol.FoldRecord;
import org.asyndgan.core.protocol.GeneratorVersion;
import org.asyndgan.core.protocol.Preview;
import org.asyndgan.core.protocol.Rejection;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.core.protocol.SiteReport;
import org.asyndgan.core.protocol.SyntheticSample;

/** Receives the generator's progress, for logs, metrics and events. */
public interface GeneratorObserver extends SnapshotSchedule.Observer {

    GeneratorObserver NONE = new GeneratorObserver() {};

    /** Recovery has replayed a journal record. Throwing here aborts the recovery before anything is written. */
    default void replayed(FoldRecord record) {}

    /** Recovery is complete, after {@code replayed} journal records. */
    default void started(CentralGenerator generator, long replayed) {}

    /** A record was committed. The reports are those of the gradients that it folds. */
    default void recorded(FoldRecord record, Map<SiteId, SiteReport> reports, CentralGenerator generator) {}

    default void previewed(List<Preview> previews) {}

    /** A site's record became a dead letter. */
    default void rejected(SiteId site, Rejection why) {}

    /** A new generator epoch started because the log could not be replayed. Steps after {@code version} are lost. */
    default void newEpoch(GeneratorVersion version, String why) {}

    /** All samples up to this one are published. Throwing here aborts publishing, which can be repeated. */
    default void samplesPublished(SyntheticSample latest) {}
}

package org.asyndgan.core.site;

import org.asyndgan.core.checkpoint.SnapshotSchedule;
import org.asyndgan.core.protocol.Participation;
import org.asyndgan.core.protocol.SiteGradient;
import org.asyndgan.core.protocol.SyntheticBatch;

/** Receives a site's progress, for logs, metrics and events. */
public interface SiteObserver extends SnapshotSchedule.Observer {

    SiteObserver NONE = new SiteObserver() {};

    /** The site's state is changing. Called before masks or manifest are sent, so it can be logged first. */
    default void changing(Participation next) {}

    /** The site is ready for new batches after replaying {@code replayed} old ones. */
    default void started(long position, long replayed) {}

    /** A batch was answered. The gradient carries the full report, including values that were not sent. */
    default void answered(SyntheticBatch batch, SiteGradient gradient) {}

    /** A batch was refused. {@code reason} is a phrase that is printed after "the batch". */
    default void refused(long offset, String reason) {}

    /** The copy check raised an alarm. If the site continues, only the first alarm since joining is reported. */
    default void copyAlarm(CopyCheck.Alarm alarm) {}

    /** Retention has deleted answered batches between these offsets, so D's training on them is lost. */
    default void lost(long from, long to) {}

    /** Called when the log does not reproduce the answers that the site has sent. D then warms up again. */
    default void rewound(long sentAnswers) {}
}

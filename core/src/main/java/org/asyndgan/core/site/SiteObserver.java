package org.asyndgan.core.site;

import org.asyndgan.core.checkpoint.SnapshotSchedule;
import org.asyndgan.core.protocol.Participation;
import org.asyndgan.core.protocol.SiteGradient;
import org.asyndgan.core.protocol.SyntheticBatch;

/** Watches a site from outside: log lines, metrics, events. */
public interface SiteObserver extends SnapshotSchedule.Observer {

    /** Watches nothing. */
    SiteObserver NONE = new SiteObserver() {};

    /** The site's state changes. Called before masks or manifest are sent, so that a record of it can precede them. */
    default void changing(Participation next) {}

    /** The site is ready for new batches, after it has replayed so many. */
    default void started(long position, long replayed) {}

    /** @param gradient with its whole report, also the part that was not sent */
    default void answered(SyntheticBatch batch, SiteGradient gradient) {}

    /** @param reason completes the sentence "the batch …" */
    default void refused(long offset, String reason) {}

    /** The copy check has raised an alarm. If the site goes on, only the first alarm since it joined is reported. */
    default void copyAlarm(CopyCheck.Alarm alarm) {}

    /** Retention has deleted answered batches between these offsets, so what D had learnt from them is lost. */
    default void lost(long from, long to) {}
}

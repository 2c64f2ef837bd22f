package org.asyndgan.discriminator.algorithm;

import java.time.Duration;
import org.asyndgan.discriminator.algorithm.copycheck.CopyAlarm;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;

/** Receives a site's progress, for logs and metrics. */
public interface SiteObserver extends SnapshotSchedule.Observer {

    SiteObserver NONE = new SiteObserver() {};

    /** Called when the site is ready for new batches, after replaying {@code replayed} old ones. */
    default void started(long position, long replayed) {}

    /** Called when the denoiser has answered a draft batch. */
    default void denoised(SyntheticBatch batch) {}

    /** Called when the discriminator has answered a batch. The gradient carries the full report, even if that was not sent. */
    default void answered(
            SyntheticBatch batch, SiteCorrection correction, SiteDiscriminator.Scores scores, Duration computeTime) {}

    /** Called when a batch is refused. {@code reason} is a phrase that is printed after "the batch". */
    default void refused(long offset, String reason) {}

    /** Called on a copy check alarm. The site has then paused. */
    default void copyAlarm(CopyAlarm alarm) {}

    /** Called when the answered batches in this offset range cannot be replayed, so D's training on them is lost. */
    default void lost(long from, long to, String reason) {}

    /** Called when the log contradicts the site's own records, before the site pauses. */
    default void contradicted(String reason) {}
}

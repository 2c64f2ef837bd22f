package org.asyndgan.discriminator.worker;

import java.nio.file.Path;
import java.time.Duration;
import org.asyndgan.discriminator.algorithm.round.Activity;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.page.SiteView;
import org.asyndgan.discriminator.status.ProgressFile;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.RunContext;
import org.asyndgan.runtime.TrainingSlots;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the work of every stage needs in the active run.
 *
 * @param session a random id of this worker's process
 * @param folder holds the site's networks in training
 * @param slot is held while the site trains its denoiser or its own U-Net
 */
record SiteContext(
        RunContext worker,
        SiteProperties properties,
        String session,
        @SuppressWarnings("ArrayRecordComponent") byte[] secret,
        PreparedRun prepared,
        Path folder,
        SiteDriver driver,
        AuditLog log,
        SiteView view,
        ProgressFile progress,
        TrainingSlots.Claim slot) {

    private static final Logger LOG = LoggerFactory.getLogger(SiteContext.class);

    /** A site that waits for a slot notices a decision or a stop this soon. */
    static final Duration SLOT_WAIT = Duration.ofMillis(200);

    RunSettings run() {
        return worker.run();
    }

    TrainingIdentity identity() {
        return TrainingIdentity.of(run(), "site " + properties.name())
                .with("hash of images and secret", prepared.masks().fingerprint());
    }

    SnapshotFolder store(Path path) {
        return new SnapshotFolder(path, identity(), warning -> LOG.warn("{}", warning));
    }

    SnapshotSchedule snapshots(Path path, SnapshotSchedule.Observer observer) {
        return new SnapshotSchedule(store(path), System::nanoTime, observer);
    }

    /** Keeps the record of the active run's progress up to date. */
    void report(Activity activity) {
        progress.report(driver.stage(), activity);
    }
}

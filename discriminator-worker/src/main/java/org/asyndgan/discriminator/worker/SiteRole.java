package org.asyndgan.discriminator.worker;

import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.asyndgan.base.CodedException;
import org.asyndgan.core.checkpoint.SnapshotCadence;
import org.asyndgan.core.checkpoint.SnapshotFolder;
import org.asyndgan.core.checkpoint.TrainingIdentity;
import org.asyndgan.core.privacy.LedgerBook;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.core.site.LocalSite;
import org.asyndgan.core.site.PrivacyAccount;
import org.asyndgan.core.site.PrivateTraining;
import org.asyndgan.core.site.SiteLoop;
import org.asyndgan.discriminator.page.Participation;
import org.asyndgan.discriminator.page.SitePageProperties;
import org.asyndgan.discriminator.page.SiteView;
import org.asyndgan.transport.link.SiteLink;
import org.asyndgan.worker.RunContext;
import org.asyndgan.worker.RunTask;
import org.asyndgan.worker.WorkerRole;
import org.asyndgan.worker.setting.Settings;
import org.asyndgan.worker.setting.WorkerProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which runs a site can serve, and puts its parts together for each. */
final class SiteRole implements WorkerRole {

    private static final Logger LOG = LoggerFactory.getLogger(SiteRole.class);

    private final String session = UUID.randomUUID().toString();
    private final Settings settings;
    private final SiteProperties properties;
    private final WorkerProperties worker;
    private final Path state;
    private final SiteView view;
    private final byte[] secret;
    private Optional<SiteImages> lastRead = Optional.empty();

    /** Of the images of the open run; 0 between runs. */
    private long heldBytes;

    private Optional<LedgerAccount> account = Optional.empty();

    /** Fails at once for settings or folders that no run could work with. */
    SiteRole(Settings settings) {
        this.settings = settings;
        this.properties = settings.bind(SiteProperties.class);
        this.worker = settings.bind(WorkerProperties.class);
        this.state = Path.of(worker.state());
        this.view = settings.bean(SiteView.class);
        settings.bind(SitePageProperties.class);
        settings.bean(Participation.class).restore(state.resolve("site-" + properties.site() + ".paused"));
        SiteImages.list(properties, state);
        this.secret = SiteSecret.keptIn(SiteSecret.file(state, properties.site()));
    }

    @Override
    public Optional<SiteId> site() {
        return Optional.of(properties.site());
    }

    @Override
    public Optional<String> objection(RunSettings run) {
        try {
            SiteImages images = imagesFor(run);
            properties.ledger().ifPresent(folder -> plan(images, folder));
            return Optional.empty();
        } catch (CodedException | IllegalArgumentException misfit) {
            return Optional.of(misfit.getMessage());
        }
    }

    @Override
    public RunTask open(RunContext context) {
        RunSettings run = context.run();
        // Files or budget may have changed while the site was in another run.
        Optional<String> objection = worker.run() == null ? objection(run) : Optional.empty();
        if (objection.isPresent()) {
            LOG.warn("Skips run={} because={}", run.name(), objection.get());
            return new Skipped();
        }
        SiteImages images = imagesFor(run);
        heldBytes = images.heapBytes();
        context.own((AutoCloseable) () -> {
            heldBytes = 0;
            account = Optional.empty();
        });
        account = properties
                .ledger()
                .map(folder -> context.own(new LedgerAccount(folder, run.name(), plan(images, folder))));
        LocalSite site = context.own(LocalSite.of(
                run, images.dataset(), properties.maskSource(), secret, account.map(PrivacyAccount.class::cast)));
        view.opened(
                run, site.masks(), site.network().parameters().count(), properties.sendRealScores(), settings.line());

        var telemetry = new SiteTelemetry(properties, context.telemetry(), view, site.discriminator()::privacy);
        TrainingIdentity identity = TrainingIdentity.of(run, "site " + properties.name())
                .with("hash of images, mask-source and secret", site.masks().fingerprint())
                .with(
                        "differential privacy",
                        account.map(own -> own.training().identity()).orElse("off"));
        var snapshots = new SnapshotFolder(context.state(), identity, warning -> LOG.warn("{}", warning));
        SiteLoop loop = new SiteLoop(
                site.discriminator(),
                session,
                properties.sendRealScores(),
                context.own(new SiteLink(context.link(), run, properties.site())),
                new SnapshotCadence(snapshots, System::nanoTime, telemetry),
                System::nanoTime,
                telemetry);
        return new SiteTask(loop, telemetry, settings.bean(Participation.class), context, worker.run() != null);
    }

    /** An open ledger is not read again: closing a second channel to its file would release the lock. */
    private PrivateTraining plan(SiteImages images, Path ledger) {
        LedgerBook book = account.map(LedgerAccount::book).orElseGet(() -> LedgerBook.readOrEmpty(ledger));
        return LedgerAccount.plan(properties, images, book);
    }

    private SiteImages imagesFor(RunSettings run) {
        if (lastRead.filter(images -> images.run().equals(run)).isEmpty()) {
            // Frees the memory of earlier runs first.
            lastRead = Optional.empty();
            if (heldBytes == 0) {
                view.clear();
            }
            lastRead = Optional.of(SiteImages.read(properties, state, run, heldBytes));
        }
        return lastRead.orElseThrow();
    }

    private static final class Skipped implements RunTask {

        @Override
        public int turn() {
            return 0;
        }

        @Override
        public boolean isDone() {
            return true;
        }
    }
}

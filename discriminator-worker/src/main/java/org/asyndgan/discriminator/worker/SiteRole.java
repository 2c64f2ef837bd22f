package org.asyndgan.discriminator.worker;

import io.micronaut.context.annotation.Requires;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.LockFile;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.discriminator.approval.SiteLayout;
import org.asyndgan.discriminator.page.SiteView;
import org.asyndgan.discriminator.status.ProgressFile;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.RunContext;
import org.asyndgan.runtime.RunSelection;
import org.asyndgan.runtime.RunTask;
import org.asyndgan.runtime.StateFolder;
import org.asyndgan.runtime.TrainingSlots;
import org.asyndgan.runtime.WorkerRole;
import org.asyndgan.runtime.setting.EffectiveSettings;
import org.asyndgan.runtime.setting.SettingsLine;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.runtime.setting.WorkerProperties;
import org.asyndgan.runtime.telemetry.WorkerHealth;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Assembles a site: its components for all runs at startup, and a task for each run that it works on. */
@Singleton
@Requires(env = DiscriminatorWorker.KIND)
final class SiteRole implements WorkerRole {

    private static final Logger LOG = LoggerFactory.getLogger(SiteRole.class);

    private final String session = UUID.randomUUID().toString();
    private final EffectiveSettings settings;
    private final SiteProperties properties;
    private final Path state;
    private final SiteView view;
    private final byte[] secret;
    private final SiteDecisions decisions;
    private final RunReviewer reviewer;
    private final SiteDriver driver;
    private final SiteSelection selection;
    private final FileNameFilter filter;
    private final Optional<LockFile> lock;
    private final TrainingSlots slots;

    /** Fails fast if the settings or folders are unusable for any run. */
    SiteRole(
            SiteProperties properties,
            PolicyProperties policyProperties,
            WorkerProperties worker,
            WorkerArguments arguments,
            EffectiveSettings settings,
            LinkSettings link,
            SiteDecisions decisions,
            SiteView view,
            WorkerHealth health,
            Optional<TrainingSlots> sharedSlots) {
        this.slots = sharedSlots.orElseGet(() -> new TrainingSlots(1));
        this.settings = settings;
        this.properties = properties;
        this.state = Path.of(worker.state());
        Optional<String> onlyRun = Optional.ofNullable(worker.run());
        var caches = new ImageCaches(decisions.log());
        caches.discardUnused(onlyRun);
        this.view = view;
        this.filter = new FileNameFilter(Path.of(properties.data()));
        var policy = new SitePolicy(policyProperties, arguments.runFlags());
        // With an open run the worker must start in any case, to serve it or to tell the centre why it cannot.
        if (decisions.log().history().openRuns().isEmpty()) {
            try {
                SiteImages.list(properties);
            } catch (RuntimeException e) {
                throw filter.redact(e);
            }
        }
        this.secret = SiteSecret.keptIn(SiteSecret.file(state, properties.site()));
        StateFolder.stamp(decisions.log().layout().of(SiteLayout.Part.FORMAT));
        this.decisions = decisions;
        this.reviewer = new RunReviewer(properties, policy, decisions, view, caches.ofWorker(onlyRun), secret);
        var manifests = new KafkaManifests(link, properties.site(), session, decisions);
        this.driver = new SiteDriver(
                reviewer,
                manifests,
                new FinalModelFetcher(link, properties.site(), decisions.log().layout(), InstantSource.system())::fetch,
                decisions,
                policy.approval(),
                onlyRun,
                health,
                InstantSource.system());
        this.selection = new SiteSelection(driver, properties.site(), onlyRun);
        Map<String, String> effective = new TreeMap<>(SettingsLine.entries(properties, policyProperties));
        policy.rules().forEach((path, allowed) -> effective.put("policy." + path, allowed));
        recordStart(effective);
        this.lock = lockState();
    }

    /** The worker also runs on a file system without locks, where a purge refuses to. */
    private Optional<LockFile> lockState() {
        try {
            return Optional.of(LockFile.shared(decisions.log().layout().of(SiteLayout.Part.LOCK)));
        } catch (IOException e) {
            LOG.warn("Cannot lock folder={} because={}", state, FileErrors.reason(e));
            return Optional.empty();
        }
    }

    @PreDestroy
    void unlockState() {
        lock.ifPresent(LockFile::close);
    }

    /** Skips a start that repeats the latest entry, because the centre can force any number of restarts. */
    private void recordStart(Map<String, String> effective) {
        List<AuditEntry> entries = decisions.log().entries();
        if (entries.isEmpty() || !entries.getLast().details().equals(effective)) {
            decisions
                    .log()
                    .tryAppend(AuditEntry.of(AuditEvent.STARTED, AuditEntry.WORKER, "")
                            .withDetails(effective));
        }
    }

    @Override
    public Map<String, String> logFields() {
        return Map.of("site", properties.site().slug());
    }

    @Override
    public Optional<RunSelection> selection() {
        return Optional.of(selection);
    }

    @Override
    public Optional<RuntimeException> redact(Throwable error) {
        return Optional.of(filter.redact(error));
    }

    @Override
    public void announce() {
        driver.reconnected();
    }

    @Override
    public RunTask open(RunContext context) {
        context.own((AutoCloseable) driver::deactivate);
        driver.activate(context.run());
        TrainingSlots.Claim slot = context.own(slots.claim());
        return new SiteTask(context.run(), driver, () -> contextOf(context, slot), view, filter);
    }

    private SiteContext contextOf(RunContext context, TrainingSlots.Claim slot) {
        RunSettings run = context.run();
        SiteLayout layout = decisions.log().layout();
        PreparedRun prepared = reviewer.hold(context);
        StoredSplit.in(state, properties.name()).add(prepared.images().cases());
        view.opened(
                run,
                prepared.masks(),
                new RunNetworks(run).discriminator().parameterCount(),
                properties.sendRealScores(),
                settings.line());
        Path folder = StateFolder.open(layout.of(run.name(), SiteLayout.RunPart.WORK), run);
        var progress = context.own(new ProgressFile(layout.progress(run.name()), InstantSource.system()));
        return new SiteContext(
                context, properties, session, secret, prepared, folder, driver, decisions.log(), view, progress, slot);
    }
}

package org.asyndgan.command.run;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.asyndgan.base.CodedException;
import org.asyndgan.command.plan.LocalData;
import org.asyndgan.command.plan.LocalSettings;
import org.asyndgan.command.plan.RunFolder;
import org.asyndgan.core.protocol.RunEvent;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.site.LocalSite;
import org.asyndgan.discriminator.worker.SiteSecret;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.transport.link.RunAdmin;
import org.asyndgan.transport.link.RunTail;
import org.asyndgan.transport.log.LinkSettings;

/**
 * The workers of one run as child processes, which the caller starts and ends by role. The generator gets the run file;
 * every other worker gets only its own settings. Not thread-safe.
 */
public final class ManagedWorkers implements AutoCloseable {

    public static final String GENERATOR = "generator";
    public static final String SEGMENTER = "segmenter";

    private static final Duration TIME_TO_STOP = Duration.ofSeconds(60);

    private final RunSettings run;
    private final LocalData data;
    private final LinkSettings link;
    private final Launcher launcher;
    private final Map<String, List<String>> commands;
    private final Map<String, WorkerProcess> started = new LinkedHashMap<>();

    /**
     * Writes the run's settings and makes its topics; starts no worker yet.
     *
     * @param stack running; stays open when this is closed
     * @param run with the labels and channels of the data
     * @param properties the workers' own settings by full name
     */
    public ManagedWorkers(
            LocalStack stack,
            RunSettings run,
            Path data,
            RunFolder folder,
            Map<String, String> properties,
            List<String> javaOptions) {
        this(stack, folder, keep(folder, run, data, properties), new Launcher(folder, javaOptions));
        RunAdmin.open(link, run, this.data.siteIds());
    }

    /** For a folder that has its settings; the stack may be started later. */
    ManagedWorkers(LocalStack stack, RunFolder folder, LocalData data, Launcher launcher) {
        this.run = folder.run();
        this.data = data;
        this.link = RunFolder.link(stack);
        this.launcher = launcher;
        this.commands = new WorkerCommands(stack, folder).byRole(data);
        // Secrets that follow from the seed make a run repeatable. Differential privacy needs real ones.
        if (!folder.local().hasDifferentialPrivacy()) {
            data.siteIds()
                    .forEach(site -> SiteSecret.write(folder.state(), site, LocalSite.secretOf(run.seed(), site)));
        }
    }

    private static LocalData keep(RunFolder folder, RunSettings run, Path data, Map<String, String> properties) {
        folder.keep(run, new LocalSettings(data.toString(), List.of(), false, properties));
        return LocalData.of(folder.local(), folder);
    }

    /** {@code generator}, {@code site-NAME} for every site, {@code segmenter}. */
    public Set<String> roles() {
        return commands.keySet();
    }

    public LinkSettings link() {
        return link;
    }

    /** The workers' events from the run's start on; the caller closes it. */
    public RunTail<RunEvent> events() {
        return RunTail.events(link, run, data.siteIds());
    }

    public void startAll() {
        roles().forEach(this::start);
    }

    /** @throws IllegalStateException if the worker is still running */
    public void start(String role) {
        if (isAlive(role)) {
            throw new IllegalStateException("The " + role + " is running; end it before it is started again");
        }
        started.put(role, launcher.start(role, commands.get(role)));
    }

    /** Sends SIGKILL and waits for the end. */
    public void kill(String role) {
        started.get(role).kill();
    }

    /** Sends SIGTERM, waits for the end and returns the exit code. */
    public int stop(String role) {
        started.get(role).askToEnd();
        started.get(role).awaitEnd(TIME_TO_STOP);
        return started.get(role).exitCode();
    }

    /** Where a worker serves {@code /health} and {@code /prometheus}; empty before it does. */
    public Optional<URI> endpoint(String role) {
        return started.get(role).endpoint();
    }

    public long pid(String role) {
        return started.get(role).pid();
    }

    public boolean isAlive(String role) {
        return started.containsKey(role) && started.get(role).isAlive();
    }

    /** Whether all workers have ended with exit code 0. */
    public boolean isDone() {
        return roles().stream().allMatch(this::isDone);
    }

    boolean isDone(String role) {
        return started.containsKey(role) && started.get(role).isDone();
    }

    /** @throws CodedException ADG-704 for the first worker that has failed */
    public void requireHealthy() {
        started.values().forEach(WorkerProcess::requireHealthy);
    }

    @Override
    public void close() {
        started.values().forEach(WorkerProcess::askToEnd);
        started.values().forEach(worker -> worker.awaitEnd(TIME_TO_STOP));
    }
}

package org.asyndgan.lab.bench;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.asyndgan.cli.run.WorkerCommands;
import org.asyndgan.kafka.link.RunAdmin;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runs.plan.LocalSettings;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runs.plan.Scoring;
import org.asyndgan.runtime.StopSignal;

/**
 * Manages the workers of one run as child processes, which the caller starts and stops by role. The generator gets the
 * run file; every other worker gets only its own settings. Not thread-safe.
 */
final class ManagedWorkers implements AutoCloseable {

    private static final Duration TIME_TO_STOP = Duration.ofSeconds(60);

    private final LinkSettings link;
    private final Launcher launcher;
    private final WorkerCommands ofRun;
    private final Map<String, List<String>> commands;
    private final Map<String, WorkerProcess> started = new LinkedHashMap<>();

    /**
     * Saves the run's settings and creates its topics, without starting any worker.
     *
     * @param stack a running stack, which is not closed with this object
     * @param run settings that include the labels and channels of the data
     * @param properties worker properties by full name
     */
    ManagedWorkers(
            LocalStack stack,
            RunSettings run,
            Path data,
            RunFolder folder,
            Map<String, String> properties,
            List<String> javaOptions) {
        folder.keep(run, new LocalSettings(data.toString(), List.of(), Scoring.SYNTHETIC_ONLY, properties));
        LocalData sites = LocalData.of(folder);
        this.link = RunFolder.link(stack);
        this.launcher = new Launcher(folder, javaOptions);
        this.ofRun = new WorkerCommands(stack, folder);
        this.commands = ofRun.byRole(sites);
        ofRun.writeSecrets(sites);
        RunAdmin.open(link, run, sites.siteIds());
    }

    /** The roles: {@code generator}, {@code site-NAME} for each site, and {@code segmenter}. */
    Set<String> roles() {
        return commands.keySet();
    }

    LinkSettings link() {
        return link;
    }

    void startAll() {
        roles().forEach(this::start);
    }

    /** Starts a worker. Throws {@link IllegalStateException} if it is already running. */
    void start(String role) {
        if (isAlive(role)) {
            throw new IllegalStateException("The " + role + " is already running; stop it before starting it again");
        }
        started.put(role, launcher.start(role, commands.get(role)));
    }

    /** Sends SIGKILL and waits for the process to exit. */
    void kill(String role) {
        started.get(role).kill();
    }

    /** Sends SIGTERM, waits for the process to exit and returns the exit code. */
    int stop(String role) {
        started.get(role).requestStop();
        started.get(role).awaitExit(TIME_TO_STOP);
        return started.get(role).exitCode();
    }

    /** Returns the address of a worker's {@code /health} and {@code /prometheus}; empty until it is serving. */
    Optional<URI> endpoint(String role) {
        return started.get(role).endpoint();
    }

    /** The lines that a worker has logged since its latest start. */
    List<String> lines(String role) {
        return started.get(role).lines();
    }

    /** Replays the run in a process like the generator's, and returns whether every step gave the recorded weights. */
    boolean isReplayEqual(StopSignal stop) {
        return launcher.start("replay", ofRun.of("replay", List.of())).awaitExit(stop) == 0;
    }

    long pid(String role) {
        return started.get(role).pid();
    }

    boolean isAlive(String role) {
        return started.containsKey(role) && started.get(role).isAlive();
    }

    /** Whether all workers have exited with code 0. */
    boolean isDone() {
        return roles().stream().allMatch(this::isDone);
    }

    boolean isDone(String role) {
        return started.containsKey(role) && started.get(role).isDone();
    }

    /** Fails with ADG-704 if any worker has failed. */
    void requireHealthy() {
        started.values().forEach(WorkerProcess::requireHealthy);
    }

    @Override
    public void close() {
        started.values().forEach(WorkerProcess::requestStop);
        started.values().forEach(worker -> worker.awaitExit(TIME_TO_STOP));
    }
}

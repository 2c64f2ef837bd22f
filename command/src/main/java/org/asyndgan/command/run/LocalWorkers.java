package org.asyndgan.command.run;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.asyndgan.command.plan.LocalData;
import org.asyndgan.worker.setting.WorkerArguments;

/** The workers of a local run, each on a {@link WorkerThread}. Not thread-safe. */
final class LocalWorkers implements AutoCloseable {

    private final WorkerCommands commands;
    private final Map<String, List<String>> byRole;
    private final Function<List<String>, WorkerArguments> parser;
    private final Map<String, WorkerThread> started = new LinkedHashMap<>();

    LocalWorkers(WorkerCommands commands, LocalData data, Function<List<String>, WorkerArguments> parser) {
        this.commands = commands;
        this.byRole = commands.byRole(data);
        this.parser = parser;
        commands.writeSecrets(data);
    }

    Set<String> roles() {
        return byRole.keySet();
    }

    void start(String role) {
        started.put(role, thread(role, byRole.get(role)));
    }

    /** Starts the live page, which the caller stops. The run does not depend on it. */
    WorkerThread startLivePage(int port) {
        return thread("live", commands.of("live", List.of("--http-port=" + port)));
    }

    private WorkerThread thread(String role, List<String> command) {
        return new WorkerThread(role, parser.apply(command), commands.folder().log(role));
    }

    boolean isDone() {
        return roles().stream().allMatch(this::isDone);
    }

    boolean isDone(String role) {
        return started.containsKey(role) && started.get(role).isDone();
    }

    /** Fails with ADG-704 if any worker has failed. */
    void requireHealthy() {
        started.values().forEach(WorkerThread::requireHealthy);
    }

    @Override
    public void close() {
        started.values().forEach(WorkerThread::requestStop);
        started.values().forEach(WorkerThread::awaitExit);
    }
}

package org.asyndgan.cli.run;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.asyndgan.base.Progress;
import org.asyndgan.cli.progress.Screen;
import org.asyndgan.nn.kernel.Threads;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.runs.plan.LocalData;
import org.asyndgan.runtime.TrainingSlots;
import org.asyndgan.runtime.Worker;
import org.asyndgan.runtime.setting.WorkerArguments;

/** The workers of a local run, each on a {@link WorkerThread}. Not thread-safe. */
final class LocalWorkers implements AutoCloseable {

    /** Less than the minute for which a termination signal waits. */
    private static final Duration TIME_TO_STOP = Duration.ofSeconds(50);

    private final WorkerCommands commands;
    private final Map<String, List<String>> byRole;
    private final Function<List<String>, WorkerArguments> parser;
    private final Map<String, WorkerThread> started = new LinkedHashMap<>();
    private final Screen screen;
    private final RunEvent.Listener listener;
    private final TrainingSlots slots = new TrainingSlots(Threads.networksAtOnce());

    LocalWorkers(
            WorkerCommands commands,
            LocalData data,
            Function<List<String>, WorkerArguments> parser,
            Screen screen,
            RunEvent.Listener listener) {
        this.listener = listener;
        this.screen = screen;
        this.commands = commands;
        this.byRole = commands.byRole(data);
        this.parser = parser;
        commands.writeSecrets(data);
    }

    Set<String> roles() {
        return byRole.keySet();
    }

    void start(String role) {
        WorkerArguments arguments = parser.apply(byRole.get(role));
        String kind = role.replaceFirst("-.*", "");
        var thread = new WorkerThread(
                role,
                stop -> {
                    Progress.showOn((unit, done, total) -> screen.background(unit + " (" + role + ")", done, total));
                    return Worker.runEmbedded(stop, kind, arguments, listener, slots);
                },
                commands.folder().log(role));
        started.put(role, thread);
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
        WorkerThread.stopAll(started.values(), TIME_TO_STOP, screen::note);
    }
}

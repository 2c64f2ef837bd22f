package org.asyndgan.runtime;

import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.kafka.link.RunCatalog;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStatus;
import org.asyndgan.runtime.setting.Settings;
import org.asyndgan.runtime.setting.WorkerArguments;
import org.asyndgan.runtime.setting.WorkerProperties;
import org.asyndgan.runtime.telemetry.EventType;
import org.asyndgan.runtime.telemetry.Telemetry;

/**
 * Selects a single run: the named one, or else the latest that meets the worker's conditions.
 *
 * <p>Without a name, it follows the latest run until the generator has finished one. If the worker's role has already completed
 * that run, it waits for the next.
 */
@Singleton
final class LatestRun implements RunSelection {

    private static final EventType DECLINED =
            EventType.warn("declined").problem("declined", "declined run {run}: {because}");

    private final WorkerRole role;
    private final WorkerArguments arguments;
    private final Telemetry telemetry;
    private final Map<String, Boolean> accepted = new HashMap<>();
    private Optional<String> only;
    private boolean isOver;

    /** The latest run that was passed over, because the role has completed it. */
    private Optional<String> completed = Optional.empty();

    LatestRun(WorkerRole role, WorkerProperties properties, WorkerArguments arguments, Telemetry telemetry) {
        this.only = Optional.ofNullable(properties.run());
        only.ifPresent(name -> Settings.mapped("asyndgan.run", () -> RunSettings.DEFAULT.with("name", name)));
        this.role = role;
        this.arguments = arguments;
        this.telemetry = telemetry;
    }

    /** Throws a {@link CodedException} ADG-505 if the named run does not meet the conditions. */
    @Override
    public Optional<RunSettings> select(RunCatalog catalog) {
        List<RunStatus> latestFirst = catalog.runs();
        Optional<RunSettings> chosen = latestFirst.stream()
                .map(RunStatus::settings)
                .filter(run -> only.map(run.name()::equals).orElse(true))
                .filter(run -> accepted.computeIfAbsent(run.name(), _ -> accepts(run)))
                .findFirst();
        if (chosen.isEmpty() || only.isPresent()) {
            return chosen;
        }
        return latestFirst.contains(new RunStatus(chosen.get(), true)) ? commitTo(chosen.get()) : chosen;
    }

    private Optional<RunSettings> commitTo(RunSettings finished) {
        Optional<String> name = Optional.of(finished.name());
        if (completed.equals(name) || role.hasCompleted(finished)) {
            completed = name;
            return Optional.empty();
        }
        only = name;
        return Optional.of(finished);
    }

    @Override
    public boolean staysWith(RunSettings run, RunCatalog catalog) {
        return only.isPresent() || select(catalog).equals(Optional.of(run));
    }

    @Override
    public void done(RunSettings run) {
        isOver = true;
    }

    @Override
    public boolean isOver() {
        return isOver;
    }

    @Override
    public String waitingFor() {
        if (completed.isPresent()) {
            return "the generator to open a new run, because run " + completed.get() + " is over; --run "
                    + completed.get() + " repeats its results";
        }
        return "the generator to open " + only.map(name -> "run " + name).orElse("a run");
    }

    private boolean accepts(RunSettings run) {
        Optional<String> mismatch = arguments.unmetCondition(run);
        if (mismatch.isPresent() && only.isPresent()) {
            throw new CodedException(
                    ErrorCode.RUN_MISMATCH, "Run " + run.name() + " does not match. " + mismatch.get());
        }
        mismatch.ifPresent(why -> telemetry
                .event(DECLINED)
                .with("run", run.name())
                .with("because", why)
                .emit());
        return mismatch.isEmpty();
    }
}

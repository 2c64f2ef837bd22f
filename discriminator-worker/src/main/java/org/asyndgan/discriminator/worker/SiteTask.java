package org.asyndgan.discriminator.worker;

import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.discriminator.algorithm.SiteLoop;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.RunTask;

/** Runs a site's loop while the site is joined. Any other state ends the task; rejoining opens a new one. */
final class SiteTask implements RunTask {

    private final RunSettings run;
    private final SiteTelemetry telemetry;
    private final SiteRuns runs;
    private final Runnable onFinish;

    /** Empty once a decision has interrupted a step. {@link SiteRuns} then publishes the site's state. */
    private Optional<SiteLoop> loop;

    SiteTask(RunSettings run, SiteLoop loop, SiteTelemetry telemetry, SiteRuns runs, Runnable onFinish) {
        this.run = run;
        this.loop = Optional.of(loop);
        this.telemetry = telemetry;
        this.runs = runs;
        this.onFinish = onFinish;
    }

    @Override
    public int pollOnce() {
        try {
            return loop.orElseThrow().pollOnce();
        } catch (ConsentEndedException e) {
            loop = Optional.empty();
            return 0;
        } catch (CodedException e) {
            runs.giveUp(run, e);
            telemetry.retired(e);
            return 0;
        }
    }

    @Override
    public boolean isDone() {
        return runs.target().state().isTerminal();
    }

    @Override
    public void finish() {
        if (!isDone()) {
            loop.ifPresent(SiteLoop::snapshot);
            telemetry.finished();
        }
        onFinish.run();
    }

    @Override
    public void stop() {
        loop.ifPresent(SiteLoop::snapshot);
        telemetry.stopped();
    }

    @Override
    public void leave() {
        loop.ifPresent(open -> open.leave(runs.target()));
        telemetry.stopped();
    }
}

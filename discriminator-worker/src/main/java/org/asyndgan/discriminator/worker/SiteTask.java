package org.asyndgan.discriminator.worker;

import org.asyndgan.base.CodedException;
import org.asyndgan.core.protocol.ParticipationState;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.core.site.SiteLoop;
import org.asyndgan.worker.RunTask;

/** Runs a site's loop while the site is joined. Any other state ends the task; rejoining opens a new one. */
record SiteTask(RunSettings run, SiteLoop loop, SiteTelemetry telemetry, SiteRuns runs) implements RunTask {

    @Override
    public int pollOnce() {
        try {
            return loop.pollOnce();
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
        if (runs.target().is(ParticipationState.BUDGET_SPENT)) {
            telemetry.budgetSpent();
        } else if (!isDone()) {
            loop.snapshot();
            telemetry.finished();
        }
    }

    @Override
    public void stop() {
        loop.snapshot();
        telemetry.stopped();
    }

    @Override
    public void leave() {
        loop.leave(runs.target());
        telemetry.stopped();
    }
}

package org.asyndgan.discriminator.worker;

import java.util.Set;
import org.asyndgan.base.CodedException;
import org.asyndgan.core.checkpoint.SnapshotFolder;
import org.asyndgan.core.protocol.ParticipationState;
import org.asyndgan.core.site.SiteLoop;
import org.asyndgan.discriminator.page.Participation;
import org.asyndgan.discriminator.page.Participation.Choice;
import org.asyndgan.worker.RunContext;
import org.asyndgan.worker.RunTask;

/** A site's loop in one run, which the people at the site can pause or end from its page. */
final class SiteTask implements RunTask {

    /** Failures that concern one run and come again at each start: other masks, other images, divergence. */
    private static final Set<String> OF_ONE_RUN = Set.of("ADG-128", "ADG-306", "ADG-401");

    private final SiteLoop loop;
    private final SiteTelemetry telemetry;
    private final Participation participation;
    private final RunContext context;
    private final boolean isOnlyRun;
    private boolean hasJoined;
    private boolean isPaused;
    private boolean hasFailed;

    /** @param isOnlyRun true if the worker serves no other run, so that every failure ends it */
    SiteTask(
            SiteLoop loop,
            SiteTelemetry telemetry,
            Participation participation,
            RunContext context,
            boolean isOnlyRun) {
        this.loop = loop;
        this.telemetry = telemetry;
        this.participation = participation;
        this.context = context;
        this.isOnlyRun = isOnlyRun;
    }

    @Override
    public int turn() {
        try {
            follow(participation.choice());
            return loop.turn();
        } catch (CodedException failure) {
            if (isOnlyRun || !OF_ONE_RUN.contains(failure.code())) {
                throw failure;
            }
            hasFailed = true;
            telemetry.retired(failure);
            return 0;
        }
    }

    private void follow(Choice choice) {
        boolean takesPart = choice == Choice.TAKE_PART;
        // A paused site shares nothing with a new run. One that it has worked in must be told of the pause.
        if (!hasJoined && (takesPart || SnapshotFolder.isUsed(context.state()))) {
            loop.recover();
            hasJoined = true;
        }
        if (takesPart == isPaused) {
            isPaused = !takesPart;
            if (takesPart) {
                loop.rejoin();
            } else {
                loop.leave(new org.asyndgan.core.protocol.Participation(ParticipationState.PAUSED, ""));
            }
            telemetry.paused(isPaused);
        }
        if (choice == Choice.LEAVE) {
            context.requestStop("the site has left, as chosen on its page");
        } else if (isPaused) {
            participation.awaitChange();
        }
    }

    @Override
    public boolean isDone() {
        return hasFailed || loop.participation().is(ParticipationState.BUDGET_SPENT);
    }

    @Override
    public void finish() {
        if (loop.participation().is(ParticipationState.BUDGET_SPENT)) {
            telemetry.budgetSpent();
        } else if (!hasFailed) {
            loop.snapshot();
            telemetry.finished();
        }
    }

    @Override
    public void stop() {
        if (!hasFailed) {
            loop.snapshot();
            telemetry.stopped();
        }
    }

    @Override
    public void leave() {
        if (!hasFailed) {
            loop.leave(new org.asyndgan.core.protocol.Participation(ParticipationState.LEFT, ""));
            telemetry.stopped();
        }
    }
}

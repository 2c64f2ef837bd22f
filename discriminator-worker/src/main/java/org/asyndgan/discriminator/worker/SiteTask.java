package org.asyndgan.discriminator.worker;

import java.util.Optional;
import java.util.function.Supplier;
import org.asyndgan.base.CodedException;
import org.asyndgan.discriminator.page.SiteView;
import org.asyndgan.discriminator.stage.SiteStage;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.RunTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Does the work of the active run's stage. The work never changes the stage: it tells the driver what it has observed. */
final class SiteTask implements RunTask {

    private static final Logger LOG = LoggerFactory.getLogger(SiteTask.class);
    private static final RunTask NO_WORK = () -> 0;

    private final RunSettings run;
    private final SiteDriver driver;
    private final Supplier<SiteContext> opening;
    private final SiteView view;
    private final FileNameFilter filter;
    private Optional<DenoiserWork> denoiser = Optional.empty();
    private Optional<SiteStage> begun = Optional.empty();
    private RunTask work = NO_WORK;
    private boolean isInterrupted;

    SiteTask(RunSettings run, SiteDriver driver, Supplier<SiteContext> opening, SiteView view, FileNameFilter filter) {
        this.run = run;
        this.driver = driver;
        this.opening = opening;
        this.view = view;
        this.filter = filter;
    }

    @Override
    public int pollOnce() {
        try {
            SiteStage stage = driver.stage();
            if (isInterrupted) {
                return 0;
            }
            if (begun.equals(Optional.of(stage))) {
                return work.pollOnce();
            }
            begun = Optional.of(stage);
            work = begin(stage);
            return 1;
        } catch (ConsentGate.Shut _) {
            discardWork();
        } catch (RuntimeException e) {
            fail(e);
        }
        return 0;
    }

    private RunTask begin(SiteStage stage) {
        return switch (stage) {
            case SiteStage.Starting _ -> {
                denoiser = Optional.of(DenoiserWork.open(opening.get()));
                yield NO_WORK;
            }
            case SiteStage.Denoising _ -> denoiser.orElseThrow();
            case SiteStage.Answering _ -> denoiser.orElseThrow().join();
            case SiteStage.Rounds _ -> RoundWork.open(opening.get());
            case SiteStage.Awaiting _,
                    SiteStage.Blocked _,
                    SiteStage.Paused _,
                    SiteStage.Queued _,
                    SiteStage.Declined _,
                    SiteStage.Failed _,
                    SiteStage.Closed _ -> work;
        };
    }

    /** An interrupted loop may be ahead of its log, so it must save nothing. The rounds may still have to take their leave. */
    private void discardWork() {
        isInterrupted = true;
        work = begun.equals(Optional.of(new SiteStage.Rounds())) ? work : NO_WORK;
    }

    private void fail(RuntimeException error) {
        discardWork();
        // The scores of the rounds read the test cases' files, and can meet a change before the periodic check does.
        if (driver.stage().equals(new SiteStage.Rounds())
                && !(error instanceof TransportException)
                && driver.checkFiles()) {
            return;
        }
        if (!(error instanceof CodedException coded)) {
            throw error;
        }
        driver.fail(coded);
        LOG.warn(
                "Abandoned run={} because={}",
                run.name(),
                filter.redactCoded(coded).getMessage());
        view.refusedRun(run.name(), coded.getMessage());
    }

    @Override
    public boolean isDone() {
        return !isInterrupted && work.isDone();
    }

    @Override
    public void finish() {
        work.finish();
    }

    @Override
    public void stop() {
        work.stop();
    }

    @Override
    public void leave() {
        work.leave();
    }
}

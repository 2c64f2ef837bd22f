package org.asyndgan.discriminator.worker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.discriminator.algorithm.AnswerJournal;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.SiteLoop;
import org.asyndgan.discriminator.algorithm.copycheck.CopyAlarm;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.stage.SiteStage;
import org.asyndgan.kafka.link.SiteLink;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.RunContext;
import org.asyndgan.runtime.RunTask;
import org.asyndgan.runtime.page.Drawing;

/** The work of {@link SiteStage.Answering}: the site's loop, behind the gate. */
final class AnswerWork implements RunTask {

    private final SiteContext context;
    private final SiteTelemetry telemetry;
    private final SiteLoop loop;

    /** Shares the masks, and recovers the loop. */
    AnswerWork(
            SiteContext context,
            LocalSite site,
            Optional<CopyCheck> copyCheck,
            AnswerJournal journal,
            SiteTelemetry telemetry) {
        RunContext worker = context.worker();
        var sent = new SentCounts(context.log(), context.run(), site.masks().count(), journal::count, journal::drafts);
        var link = worker.own(
                new SiteLink(worker.link(), context.run(), context.properties().site()));
        worker.own((AutoCloseable) sent::update);
        this.context = context;
        this.telemetry = telemetry;
        this.loop = new SiteLoop(
                site.discriminator(),
                site.denoiser(),
                copyCheck,
                context.session(),
                context.properties().sendRealScores(),
                new ConsentGate(context.driver()).around(link, sent::record),
                context.snapshots(context.folder(), telemetry),
                journal,
                System::nanoTime,
                telemetry);
        loop.recover();
    }

    @Override
    public int pollOnce() {
        context.progress().keepAlive();
        return loop.pollOnce();
    }

    @Override
    public void finish() {
        loop.snapshot();
        telemetry.finished();
    }

    @Override
    public void stop() {
        loop.snapshot();
        telemetry.stopped();
    }

    /** If the site still works on the run, the generator has finished it, and needs no notice. */
    @Override
    public void leave() {
        SiteStage stage = context.driver().stage();
        if (stage.isWorking()) {
            finish();
        } else {
            loop.leave(stage.participation());
            telemetry.stopped();
        }
    }

    /** Saves the two images of an alarm, and puts it on the page. Returns a sentence that leads to them. */
    static String show(CopyAlarm alarm, SiteContext context) {
        SiteImages images = context.prepared().images();
        RunSettings run = images.run();
        context.view()
                .refusedRun(
                        run.name(),
                        SiteTelemetry.explain(
                                alarm, "image " + images.dataset().names().get(alarm.image())));
        Path file = context.log().layout().copyAlarmPicture(run.name());
        try {
            // An earlier alarm's images must not be taken for these.
            Files.deleteIfExists(file);
            PrivateFiles.write(file, Drawing.image(alarm.sideBySide(), run.isRgb()));
            return "Both images are in " + file + ".";
        } catch (IOException e) {
            return "The images cannot be saved in " + file + ": " + FileErrors.reason(e) + ".";
        }
    }
}

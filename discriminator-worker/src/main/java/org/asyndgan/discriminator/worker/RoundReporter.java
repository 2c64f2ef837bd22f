package org.asyndgan.discriminator.worker;

import java.util.List;
import java.util.function.Consumer;
import org.asyndgan.base.LazyList;
import org.asyndgan.discriminator.algorithm.round.SiteModels;
import org.asyndgan.discriminator.page.SiteView;
import org.asyndgan.runtime.telemetry.EventType;
import org.asyndgan.runtime.telemetry.Telemetry;

/** Reports a site's rounds in its log, its health and its page, and ends its part in the run. */
final class RoundReporter implements RoundTask.Observer {

    private static final EventType ROUNDS = EventType.info("rounds").health("{activity}", "the final model");
    private static final EventType MODEL = EventType.info("model").health("has the final model", "another run");
    private static final EventType WORSE_MODEL = EventType.warn("worseModel");
    private static final EventType MISMATCH = EventType.warn("intensityMismatch");
    private static final EventType NO_MODEL =
            EventType.warn("noModel").health("ended the run without a model", "another run");

    private static final String WITHOUT_MODEL =
            "The run has ended here without a final model, because it was declined or has failed, or the trainer sent nothing for "
                    + RoundTask.MAX_SILENCE.toDays()
                    + " days. It sends nothing to a site that was excluded when the data set was published. Ask the centre for the model and the data set, and use `asyndgan evaluate`.";

    private final Telemetry telemetry;
    private final SiteView view;
    private final ReplyLedger ledger;
    private final SiteModels models;
    private final Consumer<RuntimeException> onFailure;
    private final Runnable onFinish;
    private String lastActivity = "";

    RoundReporter(
            Telemetry telemetry,
            SiteView view,
            ReplyLedger ledger,
            SiteModels models,
            Consumer<RuntimeException> onFailure,
            Runnable onFinish) {
        this.telemetry = telemetry;
        this.view = view;
        this.ledger = ledger;
        this.models = models;
        this.onFailure = onFailure;
        this.onFinish = onFinish;
    }

    @Override
    public void working(String activity) {
        if (!activity.equals(lastActivity)) {
            lastActivity = activity;
            telemetry.event(ROUNDS).local("activity", activity).emit();
            show(
                    "taking part",
                    LazyList.concat(List.of(List.of("The site is " + activity + "."), models.intensities())));
        }
    }

    @Override
    public void failed(RuntimeException error) {
        onFailure.accept(error);
    }

    @Override
    public void finished() {
        List<String> summary = models.summary();
        List<String> lines =
                summary.isEmpty() ? LazyList.concat(List.of(List.of(WITHOUT_MODEL), models.intensities())) : summary;
        EventType usual = summary.isEmpty() ? NO_MODEL : MODEL;
        lines.forEach(line -> telemetry
                .event(
                        line.startsWith(SiteModels.WORSE)
                                ? WORSE_MODEL
                                : line.startsWith(SiteModels.MISMATCH) ? MISMATCH : usual)
                .local("text", line)
                .emit());
        show("finished", lines);
        onFinish.run();
    }

    @Override
    public void left() {
        show("waiting for a run", List.of());
    }

    private void show(String state, List<String> lines) {
        view.state(state);
        view.rounds(new SiteView.Rounds(lines, ledger.scores(), ledger.updates()));
    }
}

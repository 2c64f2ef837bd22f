package org.asyndgan.discriminator.status;

import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.LazyList;
import org.asyndgan.discriminator.algorithm.round.ModelTexts;
import org.asyndgan.discriminator.stage.Obstacle;
import org.asyndgan.discriminator.stage.SiteStage;

/**
 * What a site's records say about one run.
 *
 * @param isDeclined whether a person has declined the run, which may have closed since
 * @param isUndecided whether the run could be approved, and no approval or decline holds
 * @param undeliveredDecline what to do if the centre does not know of a decline
 * @param progress empty unless the site works on the run
 * @param denoiser the verdict on the site's denoiser, once it has one
 * @param denoiserWarning why the site uses no denoiser, or one whose training was cut short
 */
public record RunOverview(
        String run,
        SiteStage stage,
        boolean hasJoined,
        boolean isDeclined,
        boolean isUndecided,
        Optional<String> undeliveredDecline,
        DeclineEffect declineEffect,
        Optional<RunProgress> progress,
        SentTotals sent,
        Optional<String> denoiser,
        Optional<String> denoiserWarning,
        ModelTexts model) {

    public static final String WITHOUT_MODEL =
            "The run has ended here without a final model, because it was declined or has failed, or the trainer sent nothing for four days."
                    + " It sends nothing to a site that was excluded when the data set was published. Ask the centre for the model and the data set, and use `asyndgan evaluate`.";

    public boolean isClosed() {
        return stage.equals(new SiteStage.Closed());
    }

    /** The stage in a word or two, which for a closed run says how it has ended. */
    public String label() {
        if (isClosed() && isDeclined) {
            return "declined";
        }
        return isClosed() && hasJoined ? "finished" : stage.label();
    }

    /** The label with its reason. */
    public String state() {
        String reason = switch (stage) {
            case SiteStage.Paused(var pause)
            when pause.isByPerson() -> isUndecided ? "the run also awaits approval" : "";
            case SiteStage.Blocked(var obstacle, var _)
            when obstacle.equals(Obstacle.CONVENTIONS) -> "the site's conventions differ from the run's";
            case SiteStage.Blocked _, SiteStage.Paused _, SiteStage.Queued _, SiteStage.Failed _ ->
                stage.participation().reason();
            case SiteStage.Closed _ -> hasJoined || isDeclined ? "" : "the site did not take part";
            case SiteStage.Awaiting _, SiteStage.Declined _, SiteStage.Working _ -> "";
        };
        return label()
                + (reason.isEmpty() ? "" : ": " + reason)
                + undeliveredDecline.map(advice -> ". " + advice).orElse("");
    }

    /** A closed run needs nobody, because nothing at the site can change it. */
    public boolean needsPerson() {
        return !isClosed() && (stage.needsPerson() || isUndecided || undeliveredDecline.isPresent());
    }

    /** The scores of the final model and how to use it, or what is known before it has arrived. An unreadable file must not hide the rest of the state. */
    public List<String> result() {
        try {
            return readResult();
        } catch (CodedException e) {
            return List.of(e.getMessage());
        }
    }

    private List<String> readResult() {
        List<String> summary = model.summary();
        boolean isLost = isClosed() && Files.exists(model.folder());
        return !summary.isEmpty()
                ? summary
                : LazyList.concat(List.of(isLost ? List.of(WITHOUT_MODEL) : List.of(), model.intensities()));
    }
}

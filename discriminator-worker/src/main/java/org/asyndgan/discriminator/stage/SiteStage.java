package org.asyndgan.discriminator.stage;

import static org.asyndgan.protocol.ParticipationState.AWAITING_APPROVAL;
import static org.asyndgan.protocol.ParticipationState.DECLINED;
import static org.asyndgan.protocol.ParticipationState.LEFT;
import static org.asyndgan.protocol.ParticipationState.PAUSED;
import static org.asyndgan.protocol.ParticipationState.TRAINING;

import java.util.Optional;
import java.util.function.Function;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.protocol.Participation;

/**
 * Where a site stands in one run. Only {@link #next} changes it, by the first of these rules that applies:
 *
 * <pre>
 * from       if                                                      to
 * any        the run is not open                                     Closed
 * any        a person has declined it                                Declined
 * Failed     always                                                  Failed
 * any        the work has met an error that would recur              Failed
 * any        the review has found an obstacle, except conventions    Blocked
 * any        the site is paused, or has an alarm                     Paused
 * Working    it was paused since it read its files                   Paused
 * any        the site's conventions differ from the run's            Blocked
 * any        the run has no valid approval                           Awaiting
 * any        the site works on another run                           Queued
 * any        the site has joined, and the data set is published      Rounds
 * any        the denoiser is in training                             Denoising
 * any        the denoiser is ready, or the site uses none            Answering
 * Working    otherwise                                               unchanged
 * any        otherwise                                               Starting
 * </pre>
 *
 * <p>A decline comes before every rule of an open run, so that nothing hides it from the centre. Data leaves the site only in
 * {@link Answering} and {@link Rounds}.
 */
public sealed interface SiteStage {

    /** A person must approve or decline the run. */
    record Awaiting() implements SiteStage {}

    /** The site cannot take part with its policy, files or machine. */
    record Blocked(Obstacle obstacle, Commitment commitment) implements SiteStage {}

    record Paused(Pause pause) implements SiteStage {}

    /** The run is approved, but another comes first. */
    record Queued(OtherWork work, Commitment commitment) implements SiteStage {}

    record Declined() implements SiteStage {}

    /** The site has abandoned the run, until its worker restarts. */
    record Failed(ErrorCode code) implements SiteStage {}

    /** The run is finished, replaced, or no longer listed. */
    record Closed() implements SiteStage {}

    /** The stages of the one run that the site works on. */
    sealed interface Working extends SiteStage {}

    /** The site reads its files, and looks for its denoiser. Every run is first evaluated from here. */
    record Starting() implements Working {}

    record Denoising() implements Working {}

    /** The site shares its masks, and answers the generator's batches. */
    record Answering() implements Working {}

    /** The site scores and fine-tunes the trainer's U-Nets. */
    record Rounds() implements Working {}

    default SiteStage next(Facts facts) {
        Facts.Recorded recorded = facts.recorded();
        Facts.Observed observed = facts.observed();
        if (!recorded.isOpen()) {
            return new Closed();
        }
        if (recorded.isDeclined()) {
            return new Declined();
        }
        return switch (this) {
            case Failed failed -> failed;
            case Working working -> hindrance(facts, observed.wasPaused()).orElseGet(() -> work(facts, working));
            case Awaiting _, Blocked _, Paused _, Queued _, Declined _, Closed _ ->
                hindrance(facts, /* isInterrupted= */ false).orElseGet(() -> work(facts, new Starting()));
        };
    }

    private static Optional<SiteStage> hindrance(Facts facts, boolean isInterrupted) {
        Facts.Recorded recorded = facts.recorded();
        Facts.Observed observed = facts.observed();
        Function<Obstacle, SiteStage> blocked = obstacle -> new Blocked(obstacle, recorded.commitment());
        return observed.failure()
                .<SiteStage>map(Failed::new)
                .or(() -> observed.obstacle()
                        .filter(found -> !found.equals(Obstacle.CONVENTIONS))
                        .map(blocked))
                .or(() -> recorded.pause().map(Paused::new))
                .or(() -> isInterrupted ? Optional.of(new Paused(Pause.BY_PERSON)) : Optional.empty())
                .or(() -> observed.obstacle().map(blocked))
                .or(() -> recorded.isApproved() ? Optional.empty() : Optional.of(new Awaiting()))
                .or(() -> observed.otherWork().map(work -> new Queued(work, recorded.commitment())));
    }

    private static Working work(Facts facts, Working current) {
        if (facts.recorded().isInRounds()) {
            return new Rounds();
        }
        return switch (facts.observed().denoiser()) {
            case UNKNOWN -> current;
            case IN_TRAINING -> new Denoising();
            case READY -> new Answering();
        };
    }

    default boolean isWorking() {
        return switch (this) {
            case Working _ -> true;
            case Awaiting _, Blocked _, Paused _, Queued _, Declined _, Failed _, Closed _ -> false;
        };
    }

    /** What the centre may learn of this stage. */
    default Participation participation() {
        return switch (this) {
            case Awaiting _ -> new Participation(AWAITING_APPROVAL, "");
            case Blocked(var obstacle, var commitment) ->
                new Participation(obstacle.stateOf(commitment), obstacle.reason());
            case Paused(var pause) -> pause.participation();
            // The centre's first step waits for a site that is in training.
            case Queued(var work, var commitment) ->
                new Participation(
                        work == OtherWork.ROUNDS && commitment != Commitment.JOINED ? TRAINING : LEFT, work.reason());
            case Declined _ -> new Participation(DECLINED, "declined by someone at the site");
            case Failed(var code) ->
                code == ErrorCode.OTHER_MASKS_SHARED
                        ? new Participation(PAUSED, code.appendTo("its masks differ from those that it has shared"))
                        : Participation.failed(code);
            case Closed _ -> new Participation(LEFT, "the run is no longer open");
            case Starting _, Denoising _ -> new Participation(TRAINING, "");
            case Answering _, Rounds _ -> Participation.JOINED;
        };
    }

    /** What the site's staff call this stage. */
    default String label() {
        return switch (this) {
            case Awaiting _ -> "awaiting approval";
            case Blocked _ -> "blocked";
            case Paused _ -> "paused";
            case Queued _ -> "queued";
            case Declined _ -> "declined";
            case Failed _ -> "failed";
            case Closed _ -> "closed";
            case Starting _ -> "starting";
            case Denoising _ -> "training its denoiser";
            case Answering _ -> "taking part";
            case Rounds _ -> "in the rounds";
        };
    }

    /** Whether the run cannot go on until a person does something that no person has decided against. */
    default boolean needsPerson() {
        return switch (this) {
            case Awaiting _, Failed _ -> true;
            case Blocked _ -> participation().state().mayTakePart();
            case Paused(var pause) -> !pause.isByPerson();
            case Queued _, Declined _, Closed _, Working _ -> false;
        };
    }
}

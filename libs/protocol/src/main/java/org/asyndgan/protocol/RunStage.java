package org.asyndgan.protocol;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.asyndgan.nn.architecture.GeneratorKind;
import org.asyndgan.protocol.FoldRecord.MemberChange;

/**
 * What the generator's next step trains. The stage follows from the journal, and only these transitions exist:
 *
 * <pre>
 * from      to        when
 * JOINING   DRAFTING  the first sites join, the run has draft steps, and one of the sites has a denoiser
 * JOINING   PAPER     the first sites join, in any other case
 * DRAFTING  REFINING  the last draft step is taken
 * </pre>
 *
 * The networks are thus chosen before the first step. A run that later loses all denoisers waits in its stage.
 */
public enum RunStage {
    /** No site has joined, and nothing has been trained. */
    JOINING,
    /** The draft network learns from the sites' denoisers. */
    DRAFTING,
    /** The refiner learns from the sites' discriminators. The draft network no longer changes. */
    REFINING,
    /** A generator that gets no draft, as in the paper, learns from the sites' discriminators. */
    PAPER;

    /** Returns the stage after these changes of members, in a run that plans this many draft steps. */
    public RunStage afterChanges(List<MemberChange> changes, long draftSteps) {
        if (this != JOINING || changes.isEmpty()) {
            return this;
        }
        boolean canDraft = draftSteps > 0 && changes.stream().anyMatch(MemberChange::hasDenoiser);
        return canDraft ? DRAFTING : PAPER;
    }

    /** Returns the stage after a step. */
    public RunStage afterStep(long step, long draftSteps) {
        return this == DRAFTING && step >= draftSteps ? REFINING : this;
    }

    /** Throws {@link IllegalStateException} unless the transition is listed. */
    public void requireTransitionTo(RunStage next) {
        Set<RunStage> allowed =
                switch (this) {
                    case JOINING -> Set.of(DRAFTING, PAPER);
                    case DRAFTING -> Set.of(REFINING);
                    case REFINING, PAPER -> Set.of();
                };
        if (!allowed.contains(next)) {
            throw new IllegalStateException("A run cannot go from stage " + this + " to " + next);
        }
    }

    /** Whether a site with or without a denoiser gets batches in this stage. */
    public boolean needsSite(boolean hasDenoiser) {
        return this != DRAFTING || hasDenoiser;
    }

    /**
     * Returns the settings from which the centre builds its networks in this stage. They are the run's, except that
     * {@link #PAPER} replaces a refiner by the paper's generator, with its nine blocks and dropout.
     */
    public RunSettings networkSettings(RunSettings run) {
        if (this != PAPER || run.generator().kind() != GeneratorKind.REFINER) {
            return run;
        }
        return run.with(
                Map.of("generator.kind", GeneratorKind.TRANSPOSED, "generator.blocks", 9, "generator.dropout", 0.5));
    }
}

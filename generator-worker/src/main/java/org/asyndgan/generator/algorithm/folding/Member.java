package org.asyndgan.generator.algorithm.folding;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.FoldRecord.Status;
import org.asyndgan.protocol.RunStage;

/**
 * A site that has joined a run.
 *
 * @param images n_j, real images at the site
 * @param copyCheck the combination of all copy check statuses that the site has reported in this run
 * @param masksEnd offset after the site's last mask that is used for training
 * @param hasDenoiser whether it answers draft batches
 * @param keptSteps the most that it has reported for its denoiser, so that it cannot take a report back
 * @param since step at which it first joined
 * @param until if its status does not allow the use of its masks, the last step at which it did
 * @param nextSequence number of its next batch
 * @param open the site's unanswered batches, as a map from sequence number to the step that generated the batch
 * @param draft its denoiser's answers that have been folded, except those that were all NaN
 * @param contribution its discriminator's gradients that have been folded
 */
public record Member(
        Status status,
        int images,
        CopyCheckStatus copyCheck,
        long masksEnd,
        boolean hasDenoiser,
        int keptSteps,
        long since,
        long until,
        long nextSequence,
        SortedMap<Long, Long> open,
        Contribution draft,
        Contribution contribution) {

    public Member {
        open = Collections.unmodifiableSortedMap(new TreeMap<>(open));
    }

    /** Applies a change to the site's previous state, which is empty if the site is new. */
    static Member after(FoldRecord.MemberChange change, Optional<Member> before, long step) {
        boolean wasOutOfUse = before.isPresent() && !before.get().status().allowsUse();
        return new Member(
                change.status(),
                change.images(),
                change.copyCheck(),
                change.masksEnd(),
                change.hasDenoiser(),
                Math.max(change.keptSteps(), before.map(Member::keptSteps).orElse(0)),
                before.map(Member::since).orElse(step),
                wasOutOfUse ? before.get().until() : step,
                before.map(Member::nextSequence).orElse(0L),
                before.map(Member::open).orElseGet(TreeMap::new),
                before.map(Member::draft).orElse(Contribution.NONE),
                before.map(Member::contribution).orElse(Contribution.NONE));
    }

    /** Whether the site is neither suspended nor revoked. */
    public boolean isTrusted() {
        return status != Status.SUSPENDED && status != Status.REVOKED;
    }

    /** Whether a change of this member alters the data set or its card. */
    public boolean altersDataset(FoldRecord.MemberChange change) {
        boolean staysInUse = status.allowsUse() && change.status().allowsUse();
        return !staysInUse || change.copyCheck() != copyCheck;
    }

    /** Whether a change ends the use of this member or worsens its copy check status. A site cannot repeat either at will. */
    public boolean restartsPublishing(FoldRecord.MemberChange change) {
        return status.allowsUse() && (!change.status().allowsUse() || change.copyCheck() != copyCheck);
    }

    Member opening(BatchId batch, long step) {
        SortedMap<Long, Long> more = new TreeMap<>(open);
        more.put(batch.sequence(), step);
        return with(batch.sequence() + 1, more, draft, contribution);
    }

    Member closing(BatchId batch) {
        SortedMap<Long, Long> fewer = new TreeMap<>(open);
        fewer.remove(batch.sequence());
        return with(nextSequence, fewer, draft, contribution);
    }

    Member folding(FoldRecord.Fold fold, RunStage stage) {
        Member counted = stage == RunStage.DRAFTING
                ? with(nextSequence, open, fold.weight() == 0 ? draft : draft.plus(fold), contribution)
                : with(nextSequence, open, draft, contribution.plus(fold));
        return counted.closing(fold.batch());
    }

    private Member with(long next, SortedMap<Long, Long> batches, Contribution ofDraft, Contribution folded) {
        return new Member(
                status,
                images,
                copyCheck,
                masksEnd,
                hasDenoiser,
                keptSteps,
                since,
                until,
                next,
                batches,
                ofDraft,
                folded);
    }
}

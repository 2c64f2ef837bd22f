package org.asyndgan.live.view;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunStage;

/** Status and counts of one site, from the journal and the generator's events. Not thread-safe. */
final class SiteStatistics {

    private static final int MAX_TRIPS = 256;
    private static final String NO_STYLE =
            "It has no usable denoiser, so the data set gets no case in its style. Its own page says why.";

    private final Deque<Long> tripMillis = new ArrayDeque<>();
    private final TreeMap<BatchId, Instant> open = new TreeMap<>();
    private final Map<String, Long> drops = new TreeMap<>();
    private FoldRecord.Status status = FoldRecord.Status.JOINED;
    private Optional<Integer> images = Optional.empty();
    private Optional<Instant> lastSeen = Optional.empty();
    private Optional<FoldRecord.Fold> latest = Optional.empty();
    private Optional<String> absence = Optional.empty();
    private String reason = "";
    private long folded;
    private boolean lacksStyle;

    /** A site without a denoiser gets no batch until the draft is finished. */
    private boolean waitsForRefiner;

    void changed(FoldRecord.MemberChange change, RunStage stage, boolean hasDraft, Instant at) {
        waitsForRefiner = !stage.needsSite(change.hasDenoiser());
        lacksStyle = hasDraft && !change.hasDenoiser();
        status = change.status();
        images = Optional.of(change.images());
        if (status == FoldRecord.Status.JOINED) {
            lastSeen = Optional.of(at);
        }
    }

    /** Records the state that the site reported to the generator. The journal only records whether it has joined. */
    void participates(Participation now) {
        absence = now.is(ParticipationState.JOINED)
                ? Optional.empty()
                : Optional.of(now.state().label());
        reason = now.reason();
    }

    boolean isTraining() {
        return absence.equals(Optional.of(ParticipationState.TRAINING.label()));
    }

    void generated(BatchId batch, Instant at) {
        open.put(batch, at);
        if (waitsForRefiner) {
            waitsForRefiner = false;
            lastSeen = Optional.of(at);
        }
    }

    void folded(FoldRecord.Fold fold, Instant at) {
        folded++;
        latest = Optional.of(fold);
        lastSeen = Optional.of(at);
        if (open.containsKey(fold.batch())) {
            tripMillis.addLast(Duration.between(open.get(fold.batch()), at).toMillis());
        }
        if (tripMillis.size() > MAX_TRIPS) {
            tripMillis.removeFirst();
        }
        open.headMap(fold.batch(), true).clear();
    }

    void dropped(FoldRecord.Drop drop, Instant at) {
        open.remove(drop.batch());
        drops.merge(drop.why().kind().label(), 1L, Long::sum);
        if (drop.offset() >= 0) {
            lastSeen = Optional.of(at);
        }
    }

    /** Builds the site's table row. {@code end} is the time of the run's last step, or empty during training. */
    RunSummary.SiteRow row(String name, Instant now, Optional<Instant> end) {
        return new RunSummary.SiteRow(
                name,
                state(now, end),
                reason.isEmpty() && lacksStyle ? NO_STYLE : reason,
                images.orElse(null),
                lastSeen.map(at -> Math.max(0, Duration.between(at, now).toMillis()))
                        .orElse(null),
                latest.map(FoldRecord.Fold::staleness).orElse(null),
                tripQuantile(0.5).orElse(null),
                tripQuantile(0.95).orElse(null),
                folded,
                Map.copyOf(drops),
                latest.map(FoldRecord.Fold::weight).orElse(null));
    }

    private String state(Instant now, Optional<Instant> end) {
        if (status == FoldRecord.Status.LEFT) {
            return absence.orElse("left");
        }
        if (status != FoldRecord.Status.JOINED) {
            return status.name().toLowerCase(Locale.ROOT);
        }
        if (lastSeen.isEmpty()) {
            return absence.orElse("not joined");
        }
        if (waitsForRefiner && end.isEmpty()) {
            return "waiting for the refiner";
        }
        if (lastSeen.get().plus(RunView.OVERDUE).isBefore(end.orElse(now))) {
            return "no answer";
        }
        return end.isPresent() ? "finished" : "active";
    }

    private Optional<Long> tripQuantile(double quantile) {
        long rank = (long) Math.ceil(quantile * tripMillis.size());
        return tripMillis.stream().sorted().skip(Math.max(0, rank - 1)).findFirst();
    }
}

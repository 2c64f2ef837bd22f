package org.asyndgan.cli.progress;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.protocol.EventData;
import org.asyndgan.protocol.EventData.Alerts;
import org.asyndgan.protocol.EventData.Drafted;
import org.asyndgan.protocol.EventData.Published;
import org.asyndgan.protocol.EventData.SiteChanged;
import org.asyndgan.protocol.EventData.SiteStatus;
import org.asyndgan.protocol.EventData.SiteStep;
import org.asyndgan.protocol.EventData.Started;
import org.asyndgan.protocol.EventData.Stepped;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.SiteId;

/** Collects a run's events for display. Events may be lost, so no result depends on them. Not thread-safe. */
public final class TrainingWatch {

    private final Map<SiteId, NavigableMap<Long, SiteStep>> steps = new HashMap<>();
    private final Map<SiteId, SiteStatus> statuses = new HashMap<>();
    private final Map<Class<?>, EventData> latest = new HashMap<>();
    private final Set<String> datasetWarnings = new LinkedHashSet<>();
    private final NavigableMap<Long, Drafted> drafts = new TreeMap<>();
    private final Map<SiteId, Integer> denoiserPercents = new TreeMap<>();
    private long step;

    public void see(RunEvent event) {
        EventData data = event.data();
        if (data instanceof SiteStatus status) {
            statuses.put(event.site().orElseThrow(), status);
            return;
        }
        latest.put(data.getClass(), data);
        if (data instanceof Started
                || data instanceof Drafted
                || data instanceof Stepped
                || data instanceof Published) {
            step = Math.max(step, event.step());
        }
        if (data instanceof Alerts alerts && alerts.kind() == Alerts.Kind.DATASET_WARNING) {
            datasetWarnings.addAll(alerts.messages());
        } else if (data instanceof SiteChanged change) {
            Participation now = change.participation();
            if (now.is(ParticipationState.TRAINING)) {
                denoiserPercents.put(change.site(), now.trainingPercent());
            } else {
                denoiserPercents.replace(change.site(), 100);
            }
        } else if (data instanceof Drafted drafted) {
            steps.clear();
            drafts.tailMap(event.step()).clear();
            drafts.put(event.step(), drafted);
        } else if (data instanceof Stepped stepped) {
            // A restarted generator repeats the steps since its checkpoint, so discard their old values.
            steps.values().forEach(ofSite -> ofSite.tailMap(event.step()).clear());
            stepped.sites().forEach((site, part) -> steps.computeIfAbsent(site, first -> new TreeMap<>())
                    .put(event.step(), part));
        }
    }

    /** Returns a message for events that need attention: a copy alarm, an absent site, or a stalled run. */
    public static Optional<String> noteOf(RunEvent event) {
        if (event.data() instanceof SiteStatus status && status.isCopyAlarm()) {
            return Optional.of(
                    "The copy check of " + event.source() + " has raised an alarm: a synthetic image is very close to"
                            + " a real one. The site has paused (" + ErrorCode.COPY_ALARM + ").");
        }
        if (event.data() instanceof SiteChanged change
                && !change.participation().is(ParticipationState.JOINED)
                && !change.participation().is(ParticipationState.TRAINING)) {
            return Optional.of("Site " + change.site() + ", " + change.participation());
        }
        if (event.data() instanceof Alerts alerts && alerts.kind() == Alerts.Kind.STALL) {
            return alerts.messages().stream().findFirst();
        }
        return Optional.empty();
    }

    /** The generator's warnings that new masks differ from the real ones. */
    public List<String> datasetWarnings() {
        return List.copyOf(datasetWarnings);
    }

    /** The mean progress of the sites that have begun to train a denoiser. One that has ended, even early, has 100. */
    public OptionalDouble denoiserPercent() {
        return denoiserPercents.values().stream().mapToInt(Integer::intValue).average();
    }

    /** The draft network's loss by step. */
    public Map<Long, Double> draftLosses() {
        Map<Long, Double> losses = new TreeMap<>();
        drafts.forEach((at, drafted) -> drafted.loss().ifPresent(loss -> losses.put(at, loss)));
        return losses;
    }

    /** The generator's highest step so far. */
    public long step() {
        return step;
    }

    /** The latest data of this type from the generator or the trainer. */
    public <T extends EventData> Optional<T> latest(Class<T> type) {
        return Optional.ofNullable(type.cast(latest.get(type)));
    }

    public Optional<SiteStatus> status(SiteId site) {
        return Optional.ofNullable(statuses.get(site));
    }

    /** A site's part in each step that it contributed to. */
    public NavigableMap<Long, SiteStep> steps(SiteId site) {
        return Collections.unmodifiableNavigableMap(steps.getOrDefault(site, new TreeMap<>()));
    }

    /** The number of a site's answers that were folded, in both stages. */
    public long folds(SiteId site) {
        return steps(site).values().stream().mapToLong(SiteStep::folds).sum()
                + drafts.values().stream()
                        .mapToLong(drafted -> drafted.folds().getOrDefault(site, 0))
                        .sum();
    }
}

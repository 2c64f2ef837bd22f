package org.asyndgan.cli.progress;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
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
import org.asyndgan.protocol.EventData.Started;
import org.asyndgan.protocol.EventData.Stepped;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.SiteId;

/** Collects a run's events for display. Events may be lost, so no result depends on them. Not thread-safe. */
public final class TrainingWatch {

    private final Map<Class<?>, EventData> latest = new HashMap<>();
    private final Set<String> datasetWarnings = new LinkedHashSet<>();
    private final Map<SiteId, Integer> denoiserPercents = new TreeMap<>();
    private long step;

    public void see(RunEvent event) {
        EventData data = event.data();
        if (data instanceof SiteStatus) {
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

    /** The generator's highest step so far. */
    public long step() {
        return step;
    }

    /** The latest data of this type from the generator or the trainer. */
    public <T extends EventData> Optional<T> latest(Class<T> type) {
        return Optional.ofNullable(type.cast(latest.get(type)));
    }
}

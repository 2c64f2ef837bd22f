package org.asyndgan.cli.progress;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.RunEvent.DatasetWarning;
import org.asyndgan.protocol.RunEvent.MasksMade;
import org.asyndgan.protocol.RunEvent.Published;
import org.asyndgan.protocol.RunEvent.Round;
import org.asyndgan.protocol.RunEvent.SiteChanged;
import org.asyndgan.protocol.RunEvent.Stalled;
import org.asyndgan.protocol.RunEvent.Stepped;
import org.asyndgan.protocol.RunEvent.Trained;
import org.asyndgan.protocol.SiteId;

/** Collects a run's events for display. Not thread-safe. */
public final class TrainingWatch {

    private final Map<Class<?>, RunEvent> latest = new HashMap<>();
    private final Set<String> datasetWarnings = new LinkedHashSet<>();
    private final Map<SiteId, Integer> denoiserPercents = new TreeMap<>();
    private long step;

    public void see(RunEvent event) {
        latest.put(event.getClass(), event);
        switch (event) {
            case Stepped stepped -> step = Math.max(step, stepped.step());
            case DatasetWarning warning -> datasetWarnings.add(warning.text());
            case SiteChanged change -> {
                Participation now = change.participation();
                if (now.is(ParticipationState.TRAINING)) {
                    denoiserPercents.put(change.site(), now.trainingPercent());
                } else {
                    denoiserPercents.replace(change.site(), 100);
                }
            }
            case Stalled _, MasksMade _, Published _, Trained _, Round _ -> {}
        }
    }

    /** Returns a message for events that need attention: an absent site or a stalled run. */
    public static Optional<String> noteOf(RunEvent event) {
        return switch (event) {
            case SiteChanged(var site, var now) ->
                now.is(ParticipationState.JOINED) || now.is(ParticipationState.TRAINING)
                        ? Optional.empty()
                        : Optional.of("Site " + site + ", " + now);
            case Stalled(var reason) -> Optional.of(reason);
            case Stepped _, DatasetWarning _, MasksMade _, Published _, Trained _, Round _ -> Optional.empty();
        };
    }

    /** The generator's warnings that new masks differ from the real ones. */
    public List<String> datasetWarnings() {
        return List.copyOf(datasetWarnings);
    }

    /** The mean progress of the sites that have a denoiser to train, which take turns. One that has ended, even early, has 100. */
    public OptionalInt denoiserPercent() {
        return denoiserPercents.isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of(denoiserPercents.values().stream()
                                .mapToInt(Integer::intValue)
                                .sum()
                        / denoiserPercents.size());
    }

    /** The generator's highest step so far. */
    public long step() {
        return step;
    }

    /** The latest event of this type from the generator or the trainer. */
    public <T extends RunEvent> Optional<T> latest(Class<T> type) {
        return Optional.ofNullable(type.cast(latest.get(type)));
    }
}

package org.asyndgan.command.progress;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.core.protocol.ParticipationState;
import org.asyndgan.core.protocol.RunEvent;

/** Collects a run's events for display. Events may be lost, so no result depends on them. Not thread-safe. */
public final class TrainingWatch {

    private static final Pattern CURVE = Pattern.compile("(folds|adversarialLoss|discriminatorLoss)\\..+");

    private final Map<String, NavigableMap<Long, Double>> curves = new HashMap<>();
    private final Map<String, Double> values = new HashMap<>();
    private final Map<String, String> texts = new HashMap<>();
    private final Set<String> maskWarnings = new LinkedHashSet<>();
    private long step;

    public void see(RunEvent event) {
        event.values().forEach((name, value) -> values.put(event.source() + " " + name, value));
        event.texts().forEach((name, text) -> texts.put(event.source() + " " + name, text));
        if (!event.source().equals("generator")) {
            return;
        }
        step = Math.max(step, event.step());
        if (event.type().equals("masksDiffer")) {
            maskWarnings.add(event.texts().getOrDefault("reason", ""));
        }
        if (event.type().equals("stepped")) {
            // A restarted generator repeats the steps since its checkpoint, so discard their old values.
            curves.values().forEach(curve -> curve.tailMap(event.step()).clear());
            event.values().forEach((name, value) -> {
                if (CURVE.matcher(name).matches()) {
                    curves.computeIfAbsent(name, first -> new TreeMap<>()).put(event.step(), value);
                }
            });
        }
    }

    /** Returns a message for events that need attention: a copy alarm, an absent or slow site, or a stalled run. */
    public static Optional<String> noteOf(RunEvent event) {
        if (event.type().equals("copied")) {
            return Optional.of(
                    "The copy check of " + event.source() + " has raised an alarm: a synthetic image is very close to"
                            + " a real one. The data card will report it (" + ErrorCode.COPY_ALARM + ").");
        }
        if (!event.source().equals("generator")) {
            return Optional.empty();
        }
        String state = event.texts().getOrDefault("state", "");
        String reason = event.texts().getOrDefault("reason", "");
        if (event.type().equals("participation") && !state.equals(ParticipationState.JOINED.label())) {
            return Optional.of(
                    "Site " + event.texts().get("site") + ", " + state + (reason.isEmpty() ? "" : ": " + reason));
        }
        return Set.of("stalled", "bottleneck").contains(event.type()) ? Optional.of(reason) : Optional.empty();
    }

    /** The generator's warnings that new masks differ from the real ones. */
    public List<String> maskWarnings() {
        return List.copyOf(maskWarnings);
    }

    /** The generator's highest step so far. */
    public long step() {
        return step;
    }

    /** The latest numeric value that a source reported under this name. */
    public Optional<Double> value(String source, String name) {
        return Optional.ofNullable(values.get(source + " " + name));
    }

    /** The latest text value that a source reported under this name. */
    public Optional<String> text(String source, String name) {
        return Optional.ofNullable(texts.get(source + " " + name));
    }

    /** A site's {@code adversarialLoss}, {@code discriminatorLoss} or {@code folds} by step; may be empty. */
    public NavigableMap<Long, Double> curve(String name, String site) {
        return Collections.unmodifiableNavigableMap(curves.getOrDefault(name + "." + site, new TreeMap<>()));
    }

    /** The number of a site's gradients that were folded. */
    public long folds(String site) {
        return curve("folds", site).values().stream().mapToLong(Math::round).sum();
    }
}

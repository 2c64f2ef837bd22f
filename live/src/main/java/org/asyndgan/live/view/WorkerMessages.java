package org.asyndgan.live.view;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.asyndgan.core.protocol.RunEvent;

/**
 * The activity feed and the workers' provenance. Each worker has limits of its own, so a hostile site can neither fill the
 * memory nor displace the entries of others. Not thread-safe.
 */
final class WorkerMessages {

    static final int MAX_OF_CENTRE = 200;
    static final int MAX_OF_SITE = 20;
    static final int MAX_CHARACTERS = 300;

    /** Too frequent for the feed. */
    private static final Set<String> HIDDEN =
            Set.of("stepped", "answered", "trained", "publishing", "snapshotted", "validated");

    private final Map<String, Deque<RunSummary.Activity>> activities = new TreeMap<>();
    private final Map<String, Map<String, String>> provenance = new TreeMap<>();

    void add(RunEvent event, boolean isOfSite) {
        if (HIDDEN.contains(event.type())) {
            return;
        }
        int limit = isOfSite ? MAX_OF_SITE : MAX_OF_CENTRE;
        Map<String, String> fields = new LinkedHashMap<>();
        event.texts().entrySet().stream()
                .limit(limit)
                .forEach(text -> fields.put(cut(text.getKey()), cut(text.getValue())));
        event.values().entrySet().stream()
                .limit(limit)
                .forEach(value -> fields.put(cut(value.getKey()), plain(value.getValue())));
        if (event.type().equals("started")) {
            provenance.put(event.source(), fields);
        }
        StringJoiner line =
                new StringJoiner(", ").add(event.type() + (event.step() > 0 ? " at step " + event.step() : ""));
        fields.forEach((name, value) -> line.add(name + " " + value));
        Deque<RunSummary.Activity> own = activities.computeIfAbsent(event.source(), source -> new ArrayDeque<>());
        own.addFirst(new RunSummary.Activity(event.at().toEpochMilli(), event.source(), cut(line.toString())));
        if (own.size() > limit) {
            own.removeLast();
        }
    }

    List<RunSummary.Activity> latest() {
        return activities.values().stream()
                .flatMap(Deque::stream)
                .sorted(Comparator.comparingLong(RunSummary.Activity::at).reversed())
                .limit(2 * MAX_OF_CENTRE)
                .toList();
    }

    /** What each worker reported at its last start, by "source name". */
    Map<String, String> provenance() {
        Map<String, String> all = new TreeMap<>();
        provenance.forEach((source, fields) -> fields.forEach((name, value) -> all.put(source + " " + name, value)));
        return all;
    }

    static String cut(String text) {
        return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS - 1) + "…";
    }

    private static String plain(double value) {
        return value == (double) (long) value ? Long.toString((long) value) : String.format(Locale.ROOT, "%.4g", value);
    }
}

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
 * The activity feed and the workers' provenance. Limits apply per worker, so a malicious site can neither exhaust
 * memory nor evict other workers' entries. Not thread-safe.
 */
final class WorkerMessages {

    static final int MAX_PER_CENTRAL_WORKER = 200;
    static final int MAX_PER_SITE = 20;
    static final int MAX_CHARACTERS = 300;

    /** Event types that are too frequent for the feed. */
    private static final Set<String> HIDDEN =
            Set.of("stepped", "paced", "answered", "trained", "publishing", "snapshotted", "validated");

    private final Map<String, Deque<RunSummary.Activity>> activities = new TreeMap<>();
    private final Map<String, Map<String, String>> provenance = new TreeMap<>();

    void add(RunEvent event, boolean isFromSite) {
        if (HIDDEN.contains(event.type())) {
            return;
        }
        int limit = isFromSite ? MAX_PER_SITE : MAX_PER_CENTRAL_WORKER;
        Map<String, String> fields = new LinkedHashMap<>();
        event.texts().entrySet().stream()
                .limit(limit)
                .forEach(text -> fields.put(truncate(text.getKey()), truncate(text.getValue())));
        event.values().entrySet().stream()
                .limit(limit)
                .forEach(value -> fields.put(truncate(value.getKey()), plain(value.getValue())));
        if (event.type().equals("started")) {
            provenance.put(event.source(), fields);
        }
        StringJoiner line =
                new StringJoiner(", ").add(event.type() + (event.step() > 0 ? " at step " + event.step() : ""));
        fields.forEach((name, value) -> line.add(name + " " + value));
        Deque<RunSummary.Activity> feed = activities.computeIfAbsent(event.source(), source -> new ArrayDeque<>());
        feed.addFirst(new RunSummary.Activity(event.at().toEpochMilli(), event.source(), truncate(line.toString())));
        if (feed.size() > limit) {
            feed.removeLast();
        }
    }

    List<RunSummary.Activity> latest() {
        return activities.values().stream()
                .flatMap(Deque::stream)
                .sorted(Comparator.comparingLong(RunSummary.Activity::at).reversed())
                .limit(2 * MAX_PER_CENTRAL_WORKER)
                .toList();
    }

    /** Returns the fields of each worker's latest start event, keyed by "source field". */
    Map<String, String> provenance() {
        Map<String, String> all = new TreeMap<>();
        provenance.forEach((source, fields) -> fields.forEach((name, value) -> all.put(source + " " + name, value)));
        return all;
    }

    static String truncate(String text) {
        return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS - 1) + "…";
    }

    private static String plain(double value) {
        return value == (double) (long) value ? Long.toString((long) value) : String.format(Locale.ROOT, "%.4g", value);
    }
}

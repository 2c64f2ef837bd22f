package org.asyndgan.live.view;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.protocol.RunEvent;

/**
 * The activity feed. Limits apply per worker, so a malicious site can neither exhaust
 * memory nor evict other workers' entries. Not thread-safe.
 */
final class WorkerMessages {

    static final int MAX_PER_CENTRAL_WORKER = 200;
    static final int MAX_PER_SITE = 20;
    static final int MAX_CHARACTERS = 300;

    private final Map<String, Deque<RunSummary.Activity>> activities = new TreeMap<>();

    void add(RunEvent event) {
        if (event.text().isEmpty()) {
            return;
        }
        int limit = event.site().isPresent() ? MAX_PER_SITE : MAX_PER_CENTRAL_WORKER;
        Deque<RunSummary.Activity> feed = activities.computeIfAbsent(event.source(), source -> new ArrayDeque<>());
        feed.addFirst(new RunSummary.Activity(event.at().toEpochMilli(), event.source(), truncate(event.text())));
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

    static String truncate(String text) {
        return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS - 1) + "…";
    }
}

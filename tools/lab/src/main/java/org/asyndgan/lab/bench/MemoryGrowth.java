package org.asyndgan.lab.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.runtime.telemetry.ResidentMemory;

/**
 * Finds leaks by comparing a process's resident memory at exit with that halfway through its lifetime, when its heap
 * has stopped growing. Works on Linux only. Processes that run for less than two minutes are ignored.
 */
final class MemoryGrowth {

    private static final int MIN_SECONDS = 120;
    private static final double MAX_GROWTH = 1.15;
    private static final long SLACK_KIB = 32 << 10;

    private final Map<String, TreeMap<Long, Long>> kibBySecond = new TreeMap<>();

    void sample(String role, long pid) {
        kibBySecond
                .computeIfAbsent(role + " (pid " + pid + ")", process -> new TreeMap<>())
                .computeIfAbsent(
                        Duration.ofNanos(System.nanoTime()).toSeconds(),
                        second -> ResidentMemory.kib(pid).orElse(0L));
    }

    /** Returns one description per process whose memory grew. */
    List<String> leaks() {
        List<String> leaks = new ArrayList<>();
        kibBySecond.forEach((process, samples) -> {
            List<Long> kib = samples.values().stream().filter(size -> size > 0).toList();
            if (kib.size() >= MIN_SECONDS) {
                long halfWay = kib.get(kib.size() / 2);
                long last = kib.getLast();
                if (last > halfWay * MAX_GROWTH + SLACK_KIB) {
                    leaks.add(process + " grew from " + (halfWay >> 10) + " to " + (last >> 10) + " MiB");
                }
            }
        });
        return leaks;
    }
}

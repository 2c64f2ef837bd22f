package org.asyndgan.runtime.telemetry;

import io.micronaut.health.HealthStatus;
import io.micronaut.management.health.indicator.HealthIndicator;
import io.micronaut.management.health.indicator.HealthResult;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;

/** Reports the last action and what the worker is waiting for, as {@code progress} in {@code /health}. Thread-safe. */
@Singleton
public final class WorkerHealth implements HealthIndicator {

    private final Map<String, String> problems = new TreeMap<>();
    private String last = "starting";
    private Instant at = Instant.now();
    private String waitingFor = "its connections";

    /**
     * Records progress. A waiting worker counts as healthy.
     *
     * @param what the completed action, such as {@code step 120 of 2000}
     * @param next what the worker is waiting for, such as {@code gradients of mercy}
     */
    public synchronized void did(String what, String next) {
        last = what;
        at = Instant.now();
        waitingFor = next;
    }

    /** Changes what the worker waits for, without recording progress. */
    public synchronized void waitFor(String next) {
        waitingFor = next;
    }

    /** Records a non-fatal problem, replacing any earlier one with the same subject. An empty text clears it. */
    public synchronized void problem(String about, String what) {
        problems.put(about, what);
        problems.remove(about, "");
    }

    public synchronized String waitingFor() {
        return waitingFor;
    }

    @Override
    public synchronized Publisher<HealthResult> getResult() {
        Map<String, String> details =
                new TreeMap<>(Map.of("last", last, "at", at.toString(), "waitingFor", waitingFor));
        if (!problems.isEmpty()) {
            details.put("problem", String.join("; ", problems.values()));
        }
        return Mono.just(HealthResult.builder("progress", HealthStatus.UP)
                .details(details)
                .build());
    }
}

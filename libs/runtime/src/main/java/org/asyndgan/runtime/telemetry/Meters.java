package org.asyndgan.runtime.telemetry;

import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.DoubleSupplier;

/** The meters updated by events. Each is registered once per process, across runs and reconnections. */
@Singleton
public final class Meters {

    private static final double[] STEP_BUCKETS = {0.5, 1, 2, 4, 8, 16, 32, 64};

    private final MeterRegistry registry;
    private final Map<GaugeId, DoubleSupplier> gauges = new ConcurrentHashMap<>();

    public Meters(MeterRegistry registry) {
        this.registry = registry;
    }

    void count(String name, Tags tags) {
        registry.counter(name, tags).increment();
    }

    void summarize(String name, Tags tags, double value) {
        registry.summary(name, tags).record(value);
    }

    void summarizeSteps(String name, Tags tags, double steps) {
        DistributionSummary.builder(name)
                .tags(tags)
                .baseUnit("steps")
                .serviceLevelObjectives(STEP_BUCKETS)
                .register(registry)
                .record(steps);
    }

    void time(String name, Tags tags, double millis) {
        registry.timer(name, tags).record(Duration.ofNanos(Math.round(millis * 1e6)));
    }

    void set(String name, Tags tags, double value) {
        gauge(name, tags, null, () -> value);
    }

    void resetAge(String name, Tags tags) {
        long since = System.nanoTime();
        gauge(name, tags, "seconds", () -> (System.nanoTime() - since) / 1e9);
    }

    private void gauge(String name, Tags tags, String unit, DoubleSupplier value) {
        GaugeId id = new GaugeId(name, tags);
        if (gauges.put(id, value) == null) {
            Gauge.builder(name, () -> gauges.get(id).getAsDouble())
                    .tags(tags)
                    .baseUnit(unit)
                    .register(registry);
        }
    }

    private record GaugeId(String name, Tags tags) {}
}

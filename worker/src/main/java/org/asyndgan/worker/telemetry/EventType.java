package org.asyndgan.worker.telemetry;

import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.event.Level;

/**
 * One row of a worker's table of events: what an event of this type does to log, meters, health and Kafka.
 *
 * <p>A row is built once, as a constant. A meter takes its value from a field of the event, and is left alone if the event
 * lacks it. A label is the name of a field, or a constant such as {@code of=real}. In texts, <code>{field}</code> stands for
 * that field's value.
 */
public final class EventType {

    final String name;
    final Level level;
    final List<Effect> effects = new ArrayList<>();
    boolean isPublished;
    int logEvery = 1;
    int publishEvery = 1;

    private EventType(String name, Level level) {
        this.name = name;
        this.level = level;
    }

    public static EventType debug(String name) {
        return new EventType(name, Level.DEBUG);
    }

    public static EventType info(String name) {
        return new EventType(name, Level.INFO);
    }

    public static EventType warn(String name) {
        return new EventType(name, Level.WARN);
    }

    /** Writes the events to Kafka, where other parties read them. */
    public EventType published() {
        isPublished = true;
        return this;
    }

    /** Logs only the first event and every n-th. */
    public EventType logEvery(int n) {
        logEvery = n;
        return this;
    }

    /** Logs and publishes only the first event and every n-th. Meters and health see all. */
    public EventType every(int n) {
        publishEvery = n;
        return logEvery(n);
    }

    /** Counts the events. */
    public EventType counter(String meter, String... labels) {
        return with((event, meters, health) -> meters.count(meter, event.tags(labels)));
    }

    /** Shows the seconds since the latest event. */
    public EventType age(String meter, String... labels) {
        return with((event, meters, health) -> meters.resetAge(meter, event.tags(labels)));
    }

    /** Shows the latest value. */
    public EventType gauge(String meter, String field, String... labels) {
        return measuring(Meters::set, meter, field, labels);
    }

    /** Shows count, sum and maximum. */
    public EventType summary(String meter, String field, String... labels) {
        return measuring(Meters::summarize, meter, field, labels);
    }

    /** A summary of a number of steps, with buckets from 0 to 64. */
    public EventType stepHistogram(String meter, String field, String... labels) {
        return measuring(Meters::summarizeSteps, meter, field, labels);
    }

    /** A summary in seconds of a field in milliseconds. */
    public EventType timer(String meter, String field, String... labels) {
        return measuring(Meters::time, meter, field, labels);
    }

    /** See {@link WorkerHealth#did}. */
    public EventType health(String did, String waitingFor) {
        return with((event, meters, health) -> health.did(event.fill(did), event.fill(waitingFor)));
    }

    /** See {@link WorkerHealth#problem}. */
    public EventType problem(String about, String what) {
        return with((event, meters, health) -> health.problem(event.fill(about), event.fill(what)));
    }

    private EventType measuring(Measurement measurement, String meter, String field, String... labels) {
        return with((event, meters, health) ->
                event.number(field).ifPresent(value -> measurement.take(meters, meter, event.tags(labels), value)));
    }

    private EventType with(Effect effect) {
        effects.add(effect);
        return this;
    }

    interface Effect {
        void apply(Telemetry.Event event, Meters meters, WorkerHealth health);
    }

    private interface Measurement {
        void take(Meters meters, String meter, Tags tags, double value);
    }
}

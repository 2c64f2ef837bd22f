package org.asyndgan.runtime.telemetry;

import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.event.Level;

/**
 * Defines how one type of event affects the log, the meters and health.
 *
 * <p>Each type is built once, as a constant. A meter takes its value from an event field and is not updated if the
 * field is absent. A label is a field name or a constant such as {@code of=real}. In text templates,
 * <code>{field}</code> is replaced by the field's value.
 */
public final class EventType {

    final String name;
    final Level level;
    final List<Effect> effects = new ArrayList<>();
    int logEvery = 1;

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

    /** Logs only the first event and every n-th. */
    public EventType logEvery(int n) {
        logEvery = n;
        return this;
    }

    /** Counts the events. */
    public EventType counter(String meter, String... labels) {
        return with((event, meters, health) -> meters.count(meter, event.tags(labels)));
    }

    /** Reports the seconds since the latest event. */
    public EventType age(String meter, String... labels) {
        return with((event, meters, health) -> meters.resetAge(meter, event.tags(labels)));
    }

    /** Reports the latest value. */
    public EventType gauge(String meter, String field, String... labels) {
        return measuring(Meters::set, meter, field, labels);
    }

    /** Reports count, sum and maximum. */
    public EventType summary(String meter, String field, String... labels) {
        return measuring(Meters::summarize, meter, field, labels);
    }

    /** Records a step count in a histogram with buckets from 0 to 64. */
    public EventType stepHistogram(String meter, String field, String... labels) {
        return measuring(Meters::summarizeSteps, meter, field, labels);
    }

    /** Records a field given in milliseconds with a timer, which reports seconds. */
    public EventType timer(String meter, String field, String... labels) {
        return measuring(Meters::time, meter, field, labels);
    }

    /** Reports progress to the health endpoint; see {@link WorkerHealth#did}. */
    public EventType health(String did, String waitingFor) {
        return with((event, meters, health) -> health.did(event.fill(did), event.fill(waitingFor)));
    }

    /** Reports a problem to the health endpoint; see {@link WorkerHealth#problem}. */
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

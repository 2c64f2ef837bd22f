package org.asyndgan.runtime.telemetry;

import io.micrometer.core.instrument.Tags;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.asyndgan.protocol.RunEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/** Routes events to the log, meters, health and a listener, as defined by their {@link EventType}. Not thread-safe. */
@Singleton
public final class Telemetry {

    private static final Logger LOG = LoggerFactory.getLogger(Telemetry.class);
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
    private static final String STEP = "step";

    private final RunEvent.Listener listener;
    private final Meters meters;
    private final WorkerHealth health;
    private final Map<EventType, Long> counts = new HashMap<>();
    private long step;
    private boolean hasStep;

    /** Creates a worker's instance. Only the workers of a local run have a listener. */
    @Inject
    Telemetry(Optional<RunEvent.Listener> listener, Meters meters, WorkerHealth health) {
        this(listener.orElse(_ -> {}), meters, health);
    }

    public Telemetry(RunEvent.Listener listener, Meters meters, WorkerHealth health) {
        this.listener = listener;
        this.meters = meters;
        this.health = health;
    }

    /** Returns an instance for one run, with its own step and counts. */
    public Telemetry forRun() {
        return new Telemetry(listener, meters, health);
    }

    public WorkerHealth health() {
        return health;
    }

    /** Creates an event, which takes effect with {@link Event#emit}. */
    public Event event(EventType type) {
        return hasStep ? new Event(type).step(step) : new Event(type);
    }

    /** One event with its fields. */
    public final class Event {

        private final EventType type;
        private final Map<String, Object> fields = new LinkedHashMap<>();
        private final Map<String, Double> numbers = new HashMap<>();
        private Optional<RunEvent> published = Optional.empty();

        private Event(EventType type) {
            this.type = type;
        }

        /** Sets the field {@code step} of this event and of later ones. */
        public Event step(long now) {
            step = now;
            hasStep = true;
            return local(STEP, now);
        }

        /** Sets what the listener receives for this event. */
        public Event publishing(RunEvent event) {
            published = Optional.of(event);
            return this;
        }

        /** Adds a field for the log, health texts and meters. */
        public Event with(String field, Object value) {
            if (value instanceof Number number) {
                numbers.put(field, number.doubleValue());
            }
            return local(field, value);
        }

        /** Adds a value for meters only. */
        public Event metered(String field, double value) {
            numbers.put(field, value);
            return this;
        }

        /** Adds the number if there is one. */
        public Event with(String field, OptionalDouble value) {
            return value.isPresent() ? with(field, value.getAsDouble()) : this;
        }

        /** Adds a field for the log, health texts and labels only. It is never used as a meter value. */
        public Event local(String field, Object value) {
            fields.put(field, value);
            return this;
        }

        public void emit() {
            long count = counts.merge(type, 1L, Long::sum);
            type.effects.forEach(effect -> effect.apply(this, meters, health));
            if (LOG.isEnabledForLevel(type.level) && (count == 1 || count % type.logEvery == 0)) {
                LoggingEventBuilder line = LOG.atLevel(type.level);
                for (String field : fields.keySet()) {
                    line = line.addKeyValue(field, text(field));
                }
                line.log(Character.toUpperCase(type.name.charAt(0)) + type.name.substring(1));
            }
            published.ifPresent(listener::accept);
        }

        Optional<Double> number(String field) {
            return field.equals(STEP)
                    ? Optional.of(numbers.getOrDefault(STEP, (double) step))
                    : Optional.ofNullable(numbers.get(field));
        }

        Tags tags(String... labels) {
            Tags tags = Tags.empty();
            for (String label : labels) {
                String[] parts = label.split("=", 2);
                tags = tags.and(parts[0], parts.length == 2 ? parts[1] : text(label));
            }
            return tags;
        }

        String fill(String template) {
            return PLACEHOLDER.matcher(template).replaceAll(field -> Matcher.quoteReplacement(text(field.group(1))));
        }

        /** Removes control characters, so that text from another party cannot forge a log line. */
        private String text(String field) {
            Object value = fields.getOrDefault(field, field.equals(STEP) ? "0" : "");
            return value instanceof Double number
                    ? String.format(Locale.ROOT, "%.4g", number)
                    : value.toString().replaceAll("\\p{Cc}", " ");
        }
    }
}

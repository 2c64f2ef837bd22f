package org.asyndgan.kafka;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.MetricsReporter;

/** Counts the bytes of all Kafka clients of this process, including closed ones. Kafka creates one instance per client. Thread-safe. */
public final class ClientTraffic implements MetricsReporter {

    private static final String SENT = "outgoing-byte-total";
    private static final String RECEIVED = "incoming-byte-total";

    /** The other groups repeat these counts per broker. */
    private static final Set<String> GROUPS = Set.of("producer-metrics", "consumer-metrics", "admin-client-metrics");

    private static final Set<KafkaMetric> OPEN = new HashSet<>();
    private static final Map<String, Double> CLOSED = new HashMap<>();

    private final List<KafkaMetric> own = new ArrayList<>();

    /** The bytes sent so far, without the overhead of TCP and TLS. */
    public static double sent() {
        return total(SENT);
    }

    /** The bytes received so far, without the overhead of TCP and TLS. */
    public static double received() {
        return total(RECEIVED);
    }

    private static double total(String name) {
        synchronized (OPEN) {
            return CLOSED.getOrDefault(name, 0.0)
                    + OPEN.stream()
                            .filter(metric -> metric.metricName().name().equals(name))
                            .mapToDouble(metric -> (Double) metric.metricValue())
                            .sum();
        }
    }

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void init(List<KafkaMetric> metrics) {
        metrics.forEach(this::metricChange);
    }

    @Override
    public void metricChange(KafkaMetric metric) {
        if (GROUPS.contains(metric.metricName().group())
                && Set.of(SENT, RECEIVED).contains(metric.metricName().name())) {
            synchronized (OPEN) {
                OPEN.add(metric);
                own.add(metric);
            }
        }
    }

    /** A removed metric keeps its value, which {@link #close} takes over. */
    @Override
    public void metricRemoval(KafkaMetric metric) {}

    @Override
    public void close() {
        synchronized (OPEN) {
            for (KafkaMetric metric : own) {
                if (OPEN.remove(metric)) {
                    CLOSED.merge(metric.metricName().name(), (Double) metric.metricValue(), Double::sum);
                }
            }
        }
    }
}

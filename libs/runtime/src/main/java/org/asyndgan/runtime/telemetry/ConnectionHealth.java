package org.asyndgan.runtime.telemetry;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.health.HealthStatus;
import io.micronaut.management.health.indicator.HealthIndicator;
import io.micronaut.management.health.indicator.HealthResult;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.kafka.ClientCertificate;
import org.asyndgan.kafka.link.Connectivity;
import org.asyndgan.kafka.log.LinkSettings;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;

/** Probes the brokers and the registry every five seconds. {@code /health} reports the cached results. */
@Singleton
public final class ConnectionHealth implements HealthIndicator {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionHealth.class);

    private final Probe broker = new Probe("broker");
    private final Probe registry = new Probe("registry");
    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();
    private final MeterRegistry meters;
    private Connectivity connectivity;

    public ConnectionHealth(MeterRegistry meters) {
        this.meters = meters;
    }

    /** Starts polling, and a daily expiry check of the client certificate. Call it once. */
    public void watch(LinkSettings link) {
        ClientCertificate.of(link.broker()).ifPresent(this::watchExpiry);
        var _ = poller.scheduleWithFixedDelay(() -> poll(link), 1, 5, TimeUnit.SECONDS);
    }

    private void watchExpiry(ClientCertificate certificate) {
        Gauge.builder("asyndgan.certificate.left", () -> certificate.daysLeft(Instant.now()))
                .baseUnit("days")
                .register(meters);
        var _ = poller.scheduleWithFixedDelay(
                () -> certificate.warning(Instant.now()).ifPresent(LOG::warn), 0, 1, TimeUnit.DAYS);
    }

    @Override
    public Publisher<HealthResult> getResult() {
        return Flux.just(broker.result, registry.result);
    }

    /** Says why the brokers or the registry cannot be reached; empty if both can. */
    public List<String> problems() {
        return Stream.of(broker, registry)
                .flatMap(probe -> probe.lasting.stream())
                .toList();
    }

    private void poll(LinkSettings link) {
        broker.ask(() -> connectivity(link).requireBroker());
        registry.ask(() -> connectivity(link).requireRegistry());
    }

    /** Created lazily, because the constructor fails while the broker names do not resolve. */
    private synchronized Connectivity connectivity(LinkSettings link) {
        if (connectivity == null) {
            connectivity = new Connectivity(link);
        }
        return connectivity;
    }

    @PreDestroy
    synchronized void close() {
        poller.shutdownNow();
        if (connectivity != null) {
            connectivity.close();
        }
    }

    /** The health of one endpoint. Logs one line when it becomes unreachable and one when it recovers. */
    static final class Probe {

        /** A single probe may time out on a busy machine. */
        private static final int FAILURES_TO_LOG = 2;

        private final String name;
        private int failures;
        volatile HealthResult result;
        volatile Optional<String> lasting = Optional.empty();

        Probe(String name) {
            this.name = name;
            this.result = HealthResult.builder(name, HealthStatus.UNKNOWN).build();
        }

        /** Never throws, since that would cancel the polling. */
        void ask(Runnable check) {
            try {
                check.run();
                result = HealthResult.builder(name, HealthStatus.UP).build();
                if (failures >= FAILURES_TO_LOG) {
                    LOG.atInfo().addKeyValue("endpoint", name).log("Reconnected");
                }
                failures = 0;
                lasting = Optional.empty();
            } catch (RuntimeException e) {
                String problem = e instanceof CodedException ? e.getMessage() : e.toString();
                result = HealthResult.builder(name, HealthStatus.DOWN)
                        .details(Map.of("problem", problem))
                        .build();
                if (++failures == FAILURES_TO_LOG) {
                    lasting = Optional.of(problem);
                    LOG.atWarn()
                            .addKeyValue("endpoint", name)
                            .addKeyValue("problem", problem)
                            .log("Unreachable");
                }
            }
        }
    }
}

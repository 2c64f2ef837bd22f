package org.asyndgan.worker.telemetry;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.health.HealthStatus;
import io.micronaut.management.health.indicator.HealthIndicator;
import io.micronaut.management.health.indicator.HealthResult;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.asyndgan.base.CodedException;
import org.asyndgan.transport.ClientCertificate;
import org.asyndgan.transport.link.Connectivity;
import org.asyndgan.transport.log.LinkSettings;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;

/** Asks brokers and registry every five seconds whether they answer. {@code /health} shows the last answers and asks nobody. */
@Singleton
public final class ConnectionHealth implements HealthIndicator {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionHealth.class);

    private final Probe broker = new Probe("broker");
    private final Probe registry = new Probe("registry");
    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();
    private final MeterRegistry meters;
    private Connectivity connectivity;

    ConnectionHealth(MeterRegistry meters) {
        this.meters = meters;
    }

    /** Starts the polling, and a daily check of the certificate that the worker starts with. Call it once. */
    public void watch(LinkSettings link) {
        ClientCertificate.of(link.broker()).ifPresent(this::watchExpiry);
        var unused = poller.scheduleWithFixedDelay(() -> poll(link), 1, 5, TimeUnit.SECONDS);
    }

    private void watchExpiry(ClientCertificate certificate) {
        Gauge.builder("asyndgan.certificate.left", () -> certificate.daysLeft(Instant.now()))
                .baseUnit("days")
                .register(meters);
        var unused = poller.scheduleWithFixedDelay(
                () -> certificate.warning(Instant.now()).ifPresent(LOG::warn), 0, 1, TimeUnit.DAYS);
    }

    @Override
    public Publisher<HealthResult> getResult() {
        return Flux.just(broker.result, registry.result);
    }

    private void poll(LinkSettings link) {
        broker.ask(() -> connectivity(link).requireBroker());
        registry.ask(() -> connectivity(link).requireRegistry());
    }

    /** Made on demand, because it fails as long as the brokers' names do not resolve. */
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

    /** The health of one endpoint, with one log line when it goes and one when it is back. */
    static final class Probe {

        /** A single answer may be late on a busy machine. */
        private static final int FAILURES_TO_LOG = 2;

        private final String name;
        private int failures;
        volatile HealthResult result;

        Probe(String name) {
            this.name = name;
            this.result = HealthResult.builder(name, HealthStatus.UNKNOWN).build();
        }

        /** Never throws, since that would end the polling. */
        void ask(Runnable question) {
            try {
                question.run();
                result = HealthResult.builder(name, HealthStatus.UP).build();
                if (failures >= FAILURES_TO_LOG) {
                    LOG.atInfo().addKeyValue("end", name).log("Back");
                }
                failures = 0;
            } catch (RuntimeException e) {
                String problem = e instanceof CodedException ? e.getMessage() : e.toString();
                result = HealthResult.builder(name, HealthStatus.DOWN)
                        .details(Map.of("problem", problem))
                        .build();
                if (++failures == FAILURES_TO_LOG) {
                    LOG.atWarn()
                            .addKeyValue("end", name)
                            .addKeyValue("problem", problem)
                            .log("Away");
                }
            }
        }
    }
}

package org.asyndgan.runtime.telemetry;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import jakarta.inject.Singleton;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.stream.DoubleStream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.asyndgan.runtime.setting.WorkerProperties;

/** Meters common to all workers: consumer lag, memory and disk. */
@Singleton
final class ProcessMeters implements MeterBinder {

    private final Path state;

    ProcessMeters(WorkerProperties worker) {
        this.state = Path.of(worker.state());
    }

    @Override
    public void bindTo(MeterRegistry meters) {
        Gauge.builder("asyndgan.kafka.consumer.lag", ProcessMeters::lag)
                .baseUnit("records")
                .register(meters);
        Gauge.builder("asyndgan.process.memory", ProcessMeters::resident)
                .baseUnit("bytes")
                .register(meters);
        Gauge.builder("asyndgan.state.free", this::free).baseUnit("bytes").register(meters);
    }

    private static double lag() {
        return ofClients("kafka.consumer:type=consumer-fetch-manager-metrics", "records-lag-max")
                .max()
                .orElse(Double.NaN);
    }

    private static DoubleStream ofClients(String type, String attribute) {
        MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
        DoubleStream.Builder values = DoubleStream.builder();
        try {
            for (ObjectName client : beans.queryNames(new ObjectName(type + ",client-id=*"), null)) {
                values.add(((Number) beans.getAttribute(client, attribute)).doubleValue());
            }
        } catch (JMException e) {
            // A client is being closed. Skip it; the next scrape will be complete.
        }
        return values.build().filter(Double::isFinite);
    }

    private static double resident() {
        OptionalLong kib = ResidentMemory.kib(ProcessHandle.current().pid());
        return kib.isPresent() ? kib.getAsLong() * 1024.0 : Double.NaN;
    }

    private double free() {
        return Files.exists(state) ? (double) state.toFile().getUsableSpace() : Double.NaN;
    }
}

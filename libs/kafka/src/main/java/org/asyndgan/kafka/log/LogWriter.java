package org.asyndgan.kafka.log;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.Faults;

/** Writes records in order and outside transactions, with an idempotent producer. Thread-safe. */
public final class LogWriter implements AutoCloseable {

    private static final int REQUEST_OVERHEAD_BYTES = 1 << 20;
    private static final int BUFFER_BYTES = 32 << 20;

    /** Long enough for a broker restart. After this timeout the worker reconnects and has to replay. */
    private static final int DELIVERY_MILLIS = 90_000;

    private final BrokerSettings broker;
    private final Producer<String, byte[]> producer;

    /** Creates a writer for records of up to {@code maxBytes} before compression. */
    public LogWriter(BrokerSettings broker, String name, int maxBytes) {
        Map<String, Object> properties = properties(broker, name, maxBytes);
        // A topic that is still being created can reject the first request and accept the second. The first is then out
        // of sequence and is rejected until it expires.
        properties.putIfAbsent("max.in.flight.requests.per.connection", 1);
        this.broker = broker;
        this.producer = producer(broker, properties);
    }

    static Map<String, Object> properties(BrokerSettings broker, String name, int maxBytes) {
        BrokerSettings scaled = broker.forRecordsOf(maxBytes);
        int timeoutMillis = Math.toIntExact(scaled.timeout().toMillis());
        Map<String, Object> properties = scaled.properties(name);
        properties.put("acks", "all");
        properties.put("enable.idempotence", true);
        properties.put("max.request.size", maxBytes + REQUEST_OVERHEAD_BYTES);
        properties.putIfAbsent("compression.type", "zstd");
        properties.putIfAbsent("linger.ms", 0);
        properties.putIfAbsent("buffer.memory", Math.max(BUFFER_BYTES, 4L * maxBytes));
        properties.putIfAbsent("max.block.ms", timeoutMillis);
        properties.putIfAbsent("delivery.timeout.ms", Math.max(DELIVERY_MILLIS, 2 * timeoutMillis));
        return properties;
    }

    static Producer<String, byte[]> producer(BrokerSettings broker, Map<String, Object> properties) {
        return Faults.call(
                () -> new KafkaProducer<>(properties, new StringSerializer(), new ByteArraySerializer()),
                broker,
                "connecting");
    }

    /** Writes records, and returns when the broker has stored them all. */
    public void write(Stream<ProducerRecord<String, byte[]>> records) {
        write(records, () -> {});
    }

    /** Writes records, running {@code check} every second until the broker responds. The check may throw to abort. */
    public void write(Stream<ProducerRecord<String, byte[]>> records, Runnable check) {
        Faults.call(() -> send(producer, records, check), broker, "writing records");
    }

    /** Sends all records, then waits for each, and returns their offsets. */
    static List<Long> send(
            Producer<String, byte[]> producer, Stream<ProducerRecord<String, byte[]>> records, Runnable check) {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        records.forEachOrdered(record -> {
            Future<RecordMetadata> result = producer.send(record);
            // Without a broker each send blocks for the full timeout, so stop at the first failure.
            if (result.isDone()) {
                await(result, check);
            }
            sent.add(result);
        });
        return sent.stream().map(result -> await(result, check)).toList();
    }

    private static long await(Future<RecordMetadata> sent, Runnable check) {
        while (true) {
            try {
                return sent.get(1, TimeUnit.SECONDS).offset();
            } catch (TimeoutException e) {
                check.run();
            } catch (ExecutionException e) {
                throw new KafkaException(e.getCause());
            } catch (InterruptedException e) {
                throw new InterruptException(e);
            }
        }
    }

    /** Closes the producer and discards records left unsent by a failed write. */
    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}

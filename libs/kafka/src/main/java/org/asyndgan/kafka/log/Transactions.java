package org.asyndgan.kafka.log;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.Faults;
import org.asyndgan.kafka.TransportException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes records to several topics atomically. Unusable after a failure. Not thread-safe.
 *
 * <p>Opening a transactional id fences its previous owner and aborts any unfinished transaction. It also resolves a
 * hanging transaction (KIP-664): a single Kafka 4.0 to 4.4 broker that stops while completing a transaction may never
 * write the markers, which would block readers indefinitely.
 */
public final class Transactions implements AutoCloseable {

    /** Key of an empty record whose only purpose is to add its topic to a transaction. Readers skip it. */
    private static final String FILLER = "asyndgan.filler";

    private static final Logger LOG = LoggerFactory.getLogger(Transactions.class);
    private static final int TRANSACTION_MILLIS = 240_000;
    private static final int COMMIT_MILLIS = 60_000;

    /** A new transaction is rejected until the previous markers are written, which takes far less than 100 ms. */
    private static final int RETRY_MILLIS = 2;

    private final BrokerSettings broker;
    private final String id;
    private final Producer<String, byte[]> producer;
    private boolean hasFailed;

    /**
     * Takes over a transactional id.
     *
     * @param maxBytes size of the largest record before compression
     * @param written all partitions that this id writes to; no other id may write to them
     * @throws TransportException ADG-126 if a transaction hangs whose outcome the broker has forgotten
     */
    public Transactions(BrokerSettings broker, String id, int maxBytes, Collection<TopicPartition> written) {
        this.broker = broker;
        this.id = id;
        this.producer =
                LogWriter.producer(broker, Faults.call(() -> properties(broker, id, maxBytes), broker, "connecting"));
        try (Admin admin = broker.admin(id)) {
            // The broker discards the outcome when the id is taken over, so query it first.
            Optional<Boolean> wasCommitted = lastOutcome(admin);
            producer.initTransactions();
            endHanging(admin, openAmong(written, admin, broker), wasCommitted);
        } catch (RuntimeException e) {
            close();
            throw e instanceof KafkaException ? Faults.of(e, broker, "taking over " + id) : e;
        }
    }

    static Map<String, Object> properties(BrokerSettings broker, String id, int maxBytes) {
        Map<String, Object> properties = LogWriter.properties(broker, id, maxBytes);
        String delivery = "delivery.timeout.ms";
        int deliveryMillis = (int) ConfigDef.parseType(delivery, properties.get(delivery), ConfigDef.Type.INT);
        properties.put("transactional.id", id);
        properties.putIfAbsent("retry.backoff.ms", RETRY_MILLIS);
        // Must exceed the longest write, or the broker could abort a transaction that is still being retried.
        properties.put("transaction.timeout.ms", Math.max(TRANSACTION_MILLIS, deliveryMillis + COMMIT_MILLIS));
        return properties;
    }

    private Optional<Boolean> lastOutcome(Admin admin) {
        try {
            var description = admin.describeTransactions(List.of(id)).description(id);
            return switch (Faults.await(description, broker, "describing " + id).state()) {
                case PREPARE_COMMIT, COMPLETE_COMMIT -> Optional.of(true);
                case ONGOING, PREPARE_ABORT, COMPLETE_ABORT, PREPARE_EPOCH_FENCE -> Optional.of(false);
                case EMPTY, UNKNOWN -> Optional.empty();
            };
        } catch (TransportException e) {
            if (e.getCause() instanceof TransactionalIdNotFoundException
                    || e.getCause() instanceof UnsupportedVersionException) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The partitions in which a transaction is open. */
    static List<TopicPartition> openAmong(Collection<TopicPartition> partitions, Admin admin, BrokerSettings broker) {
        var latest =
                partitions.stream().collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest()));
        var committed = new ListOffsetsOptions(IsolationLevel.READ_COMMITTED);
        var ends = Faults.await(admin.listOffsets(latest).all(), broker, "listing offsets");
        var stable = Faults.await(admin.listOffsets(latest, committed).all(), broker, "listing offsets");
        return partitions.stream()
                .filter(partition ->
                        stable.get(partition).offset() < ends.get(partition).offset())
                .toList();
    }

    /** A marker completes all of a producer's open writes in a partition, so a new transaction ends a hanging one. */
    private void endHanging(Admin admin, List<TopicPartition> open, Optional<Boolean> wasCommitted) {
        if (open.isEmpty()) {
            return;
        }
        boolean commits = wasCommitted.orElseThrow(() -> new TransportException(
                ErrorCode.TRANSACTION_HANGS,
                "A transaction of " + id + " hangs in " + open + ", and the broker no longer knows its outcome."
                        + " End it with kafka-transactions.sh abort, then start the generator again.",
                null));
        producer.beginTransaction();
        LogWriter.send(producer, open.stream().map(at -> new ProducerRecord<>(at.topic(), FILLER, null)), () -> {});
        if (commits) {
            producer.commitTransaction();
        } else {
            producer.abortTransaction();
        }
        LOG.warn("Ended a hanging transaction id={} committed={} partitions={}", id, commits, open);
        long since = System.nanoTime();
        while (!openAmong(open, admin, broker).isEmpty()) {
            if (System.nanoTime() - since > broker.timeout().toNanos()) {
                throw new KafkaException("a transaction is still open after its end was written");
            }
        }
    }

    /** Whether a record is a filler that readers must skip. */
    public static boolean isFiller(ConsumerRecord<String, byte[]> record) {
        return record.value() == null && FILLER.equals(record.key());
    }

    /**
     * Writes records in one transaction.
     *
     * @param check runs every second until the broker has stored the records; it may throw to abort
     * @return the offset of each record
     * @throws TransportException if the outcome is unknown; the next owner of the id can read it from the topics
     */
    public List<Long> commit(List<ProducerRecord<String, byte[]>> records, Runnable check) {
        if (hasFailed) {
            throw new IllegalStateException(
                    "An earlier write of " + id + " failed; close this link and open another one");
        }
        hasFailed = true;
        try {
            producer.beginTransaction();
            // Wait for all records before committing: the Kafka 4.3.1 producer can omit an unsent record from a
            // successful commit.
            List<Long> offsets = LogWriter.send(producer, records.stream(), check);
            producer.commitTransaction();
            hasFailed = false;
            return offsets;
        } catch (KafkaException e) {
            throw Faults.of(e, broker, "committing as " + id);
        }
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}

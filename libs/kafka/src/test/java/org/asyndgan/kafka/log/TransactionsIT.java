package org.asyndgan.kafka.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.SharedStack;
import org.junit.jupiter.api.Test;

class TransactionsIT {

    /** Kafka's producer may otherwise end a transaction before it has sent the record, and call that a success. */
    @Test
    void commitsOnlyAfterTheRecordsAreAcknowledged() throws Exception {
        BrokerSettings shared = SharedStack.broker();
        var broker = new BrokerSettings(
                shared.bootstrapServers(),
                shared.timeout(),
                Map.of("interceptor.classes", WriterProbe.class.getName()));
        try (Admin admin = shared.admin("test");
                var transactions = new Transactions(broker, "writer", 1, List.of())) {
            admin.createTopics(List.of(new NewTopic("answers", 1, (short) 1)))
                    .all()
                    .get();
            transactions.commit(answer(), () -> {});
            transactions.commit(answer(), () -> {});
        }

        assertThat(WriterProbe.SEEN)
                .hasSize(2)
                .allSatisfy(methods -> assertThat(methods).contains("commit").doesNotContain("commitTransaction"));
    }

    private static List<ProducerRecord<String, byte[]>> answer() {
        return List.of(new ProducerRecord<>("answers", "answer", new byte[1]));
    }

    /** Records where the writing thread waits while an acknowledgement is pending. */
    public static final class WriterProbe implements ProducerInterceptor<String, byte[]> {

        private static final Queue<List<String>> SEEN = new ConcurrentLinkedQueue<>();

        private volatile Thread writer;

        @Override
        public ProducerRecord<String, byte[]> onSend(ProducerRecord<String, byte[]> record) {
            writer = Thread.currentThread();
            return record;
        }

        @Override
        public void onAcknowledgement(RecordMetadata written, Exception failure) {
            while (writer.getState() == Thread.State.RUNNABLE) {
                Thread.onSpinWait();
            }
            SEEN.add(Arrays.stream(writer.getStackTrace())
                    .map(StackTraceElement::getMethodName)
                    .toList());
        }

        @Override
        public void close() {}

        @Override
        public void configure(Map<String, ?> settings) {}
    }
}

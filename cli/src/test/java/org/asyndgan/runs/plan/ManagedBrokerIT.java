package org.asyndgan.runs.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.asyndgan.base.ChannelLimit;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.SharedStack;
import org.asyndgan.kafka.TransportException;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.link.RunAdmin;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.kafka.log.LogReader;
import org.asyndgan.kafka.log.LogWriter;
import org.asyndgan.kafka.log.TopicProvisioner;
import org.asyndgan.localstack.LocalBroker;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Opens runs on a broker that has the limits of a managed service. */
public class ManagedBrokerIT {

    private static final List<SiteId> SITES = List.of(new SiteId("mercy"));

    @TempDir
    static Path folder;

    private static LocalBroker broker;

    @BeforeAll
    static void startBroker() {
        broker = new LocalBroker(folder, settings -> {
            settings.put("create.topic.policy.class.name", ProvidersPolicy.class.getName());
            settings.put("delete.topic.enable", "false");
        });
        broker.start();
    }

    @AfterAll
    static void stopBroker() {
        broker.close();
    }

    @Test
    void carriesTheLargestRecordsOfTheLargestDefaultRun() {
        LinkSettings link = link("largest");
        // The planner chooses at most 512 pixels.
        RunSettings run = Preset.DEFAULT
                .settings()
                .with(Map.of(
                        "image.size",
                        512,
                        "image.patch",
                        64,
                        "image.channels",
                        IntStream.range(0, ChannelLimit.MAX)
                                .mapToObj(i -> "c" + i)
                                .toList(),
                        "image.labels",
                        IntStream.range(0, 128).boxed().toList()));

        RunAdmin.open(link, run, SITES);

        for (Topic<?> topic : link.topics(run).all(SITES)) {
            byte[] incompressible = new byte[topic.maxBytes()];
            new Random(1).nextBytes(incompressible);
            try (var writer = new LogWriter(link.broker(), "test", topic.maxBytes());
                    var reader = LogReader.scanning(link.broker(), "test")) {
                long offset = reader.end(topic);
                writer.write(Stream.of(new ProducerRecord<>(topic.name(), "key", incompressible)));

                assertThat(reader.at(topic, offset).orElseThrow().value()).isEqualTo(incompressible);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "LARGE")
    void opensEveryPresetButTheLargeOne(Preset preset) {
        LinkSettings link = link(preset.toString());

        RunAdmin.open(link, preset.settings(), SITES);

        assertThat(topicsOf(link)).hasSize(12);
    }

    @Test
    void refusesTheLargePresetBeforeItCreatesATopicAndOpensItWithANarrowerUNet() {
        LinkSettings link = link("large");
        RunSettings large = Preset.LARGE.settings();

        assertPermanent(
                () -> RunAdmin.open(link, large, SITES),
                "Topic large.networks.mercy.run needs max.message.bytes=9",
                "(The limit is 8388608)",
                "lower segmentation.width",
                "ADG-122");
        assertThat(topicsOf(link)).isEmpty();

        RunAdmin.open(link, large.with("segmentation.width", 28), SITES);
        assertThat(topicsOf(link)).hasSize(12);
    }

    @Test
    void doesNotBlameTheSizeForAnotherRuleOfThePolicy() {
        assertPermanent(
                () -> RunAdmin.open(link("reserved"), Preset.DEFAULT.settings(), SITES),
                "It does not allow this request (The prefix is reserved)",
                "ADG-108");
    }

    @Test
    void doesNotRetryADeletionThatTheBrokerForbids() {
        LinkSettings link = link("kept");
        var journal = List.of(link.topics(RunSettings.DEFAULT).journal());
        try (var provisioner = new TopicProvisioner(link.broker())) {
            provisioner.provision(journal);

            assertPermanent(() -> provisioner.delete(journal), "It does not allow this request", "ADG-108");
        }
    }

    /** Version 0.8.0 created the journal with the first limit, on a broker without a policy. */
    @ParameterizedTest
    @CsvSource({"17305600", "8388608"})
    void acceptsAnExistingJournalWithALargerLimit(String limit) throws Exception {
        var link = new LinkSettings("journal" + limit, SharedStack.broker(), SharedStack.registry());
        RunSettings run = Preset.DEFAULT.settings();
        try (var admin = link.broker().admin("test")) {
            var journal = new NewTopic(link.topics(run).journal().name(), 1, (short) 1)
                    .configs(Map.of("max.message.bytes", limit, "retention.ms", "-1"));
            admin.createTopics(List.of(journal)).all().get();
        }

        assertThat(RunAdmin.open(link, run, SITES).settings()).isEqualTo(run);
    }

    private static void assertPermanent(ThrowingCallable request, String... words) {
        assertThatThrownBy(request)
                .hasMessageContainingAll(words)
                .isInstanceOfSatisfying(
                        TransportException.class,
                        e -> assertThat(e.isRetriable()).isFalse());
    }

    private static LinkSettings link(String federation) {
        return new LinkSettings(federation, BrokerSettings.plain(broker.bootstrapServers()), SharedStack.registry());
    }

    private static List<String> topicsOf(LinkSettings link) {
        try (var provisioner = new TopicProvisioner(link.broker())) {
            return provisioner.existing().stream()
                    .filter(name -> name.startsWith(link.federation() + "."))
                    .toList();
        }
    }

    /** The broker creates this class by its name. */
    public static final class ProvidersPolicy implements CreateTopicPolicy {

        @Override
        public void validate(RequestMetadata topic) {
            if (Integer.parseInt(topic.configs().getOrDefault("max.message.bytes", "0")) > 8_388_608) {
                throw new PolicyViolationException("The limit is 8388608");
            }
            if (topic.topic().startsWith("reserved.")) {
                throw new PolicyViolationException("The prefix is reserved");
            }
        }

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }
}

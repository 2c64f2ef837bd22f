package org.asyndgan.kafka.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.asyndgan.kafka.BrokerSettings;
import org.asyndgan.kafka.Records;
import org.asyndgan.kafka.SharedStack;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TopicProvisionerIT {

    private static final SiteId MERCY = new SiteId("mercy");

    private final BrokerSettings broker = SharedStack.broker();
    private final TopicProvisioner provisioner = new TopicProvisioner(broker);

    @AfterEach
    void close() {
        provisioner.close();
    }

    @Test
    void createsEveryTopicOnceAndThenValidatesIt() throws Exception {
        var topics = topics("made").all(List.of(MERCY));

        provisioner.provision(topics);
        provisioner.provision(topics);

        assertThat(provisioner.existing())
                .filteredOn(name -> name.startsWith("made."))
                .hasSize(12);
        assertThat(setting("made.runs", "cleanup.policy")).isEqualTo("compact");
        assertThat(setting("made.sites.mercy.r", "cleanup.policy")).isEqualTo("compact");
        assertThat(setting("made.gradients.mercy.r", "retention.ms")).isEqualTo("the broker's");
        for (String name : List.of("made.masks.mercy.r", "made.journal.r", "made.samples.r")) {
            assertThat(setting(name, "retention.ms")).isEqualTo("-1");
            assertThat(setting(name, "retention.bytes")).isEqualTo("-1");
        }
    }

    @Test
    void makesRoomForTheRunsLargestRecord() throws Exception {
        var topic = new Topics(
                        "room",
                        RunSettings.DEFAULT
                                .with("image.size", 512)
                                .with("image.patch", 512)
                                .with("batchSize", 8))
                .gradients(MERCY);
        provisioner.provision(List.of(topic));
        var value = new byte[topic.maxBytes()];
        new Random(7).nextBytes(value);

        Records.send(broker.bootstrapServers(), topic.name(), value);

        assertThat(Records.first(broker.bootstrapServers(), topic.name()))
                .hasSizeGreaterThan(2 << 20)
                .isEqualTo(value);
    }

    @Test
    void refusesExistingTopicsWithOtherSettings() throws Exception {
        Topics topics = topics("foreign");

        assertUnsuitable(topics.journal(), 3, Map.of(), "3 partitions where 1");
        assertUnsuitable(topics.sites(MERCY), 1, Map.of(), "cleanup.policy=delete where compact");
        assertUnsuitable(topics.masks(MERCY), 1, Map.of("retention.ms", "60000"), "retention.ms=60000 where -1");
        // The answer to a draft batch has 8 images of 64 x 64 elements, each with a factor of 8 bytes. Add 4096 for the
        // rest.
        assertUnsuitable(
                topics.gradients(MERCY),
                1,
                Map.of("max.message.bytes", "99"),
                "max.message.bytes=99 where 36928 or more");
    }

    private void assertUnsuitable(Topic<?> topic, int partitions, Map<String, String> settings, String has)
            throws Exception {
        try (var admin = broker.admin("test")) {
            admin.createTopics(List.of(new NewTopic(topic.name(), partitions, (short) 1).configs(settings)))
                    .all()
                    .get();
        }
        assertThatThrownBy(() -> provisioner.provision(List.of(topic)))
                .hasMessageStartingWith("Topic " + topic + " has " + has + " is needed.")
                .hasMessageEndingWith("(ADG-107)");
    }

    private static Topics topics(String federation) {
        return new Topics(federation, RunSettings.DEFAULT.with("name", "r"));
    }

    private String setting(String topic, String name) throws Exception {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try (var admin = Admin.create(Map.of("bootstrap.servers", (Object) broker.bootstrapServers()))) {
            ConfigEntry entry = admin.describeConfigs(List.of(resource))
                    .all()
                    .get()
                    .get(resource)
                    .get(name);
            return entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG ? entry.value() : "the broker's";
        }
    }
}

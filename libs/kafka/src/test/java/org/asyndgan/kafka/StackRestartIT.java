package org.asyndgan.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.confluent.kafka.schemaregistry.avro.AvroSchema;
import io.confluent.kafka.schemaregistry.client.CachedSchemaRegistryClient;
import java.nio.file.Path;
import java.util.List;
import org.asyndgan.kafka.codec.SchemaRegistry;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.codec.TopicKind;
import org.asyndgan.kafka.codec.Topics;
import org.asyndgan.kafka.log.TopicProvisioner;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that need a fresh broker or registry. */
@Tag("long")
class StackRestartIT {

    private static final SiteId MERCY = new SiteId("mercy");
    private static final Topic<SiteId> TOPIC = Topics.revoked("kept");
    private static final Decoded<SiteId> READ = new Decoded.Valid<>(MERCY);

    @Test
    void topicsSchemasAndRecordsSurviveARestartOfBrokerAndRegistry(@TempDir Path folder) throws Exception {
        try (var first = LocalStack.open(folder);
                var provisioner =
                        new TopicProvisioner(BrokerSettings.plain(first.broker().bootstrapServers()));
                var registry = new SchemaRegistry(
                        RegistrySettings.plain(first.registry().url()))) {
            assertThatThrownBy(() -> registry.write(TOPIC, MERCY))
                    .hasMessageContainingAll("RevocationMessage", "ADG-104");
            assertRefusesAnIncompatibleSchema(registry, first.registry().url());
            provisioner.provision(List.of(TOPIC));
            Records.send(first.broker().bootstrapServers(), TOPIC.name(), registry.write(TOPIC, MERCY));
        }

        try (var second = LocalStack.open(folder);
                var registry = new SchemaRegistry(
                        RegistrySettings.plain(second.registry().url()))) {
            byte[] bytes = Records.first(second.broker().bootstrapServers(), TOPIC.name());
            assertThat(registry.read(TOPIC, bytes)).isEqualTo(READ);

            second.registry().close();

            assertThat(registry.read(TOPIC, bytes)).as("with the cached schema").isEqualTo(READ);
            assertThatThrownBy(registry::requireAnswer).hasMessageContainingAll("cannot be reached", "ADG-102");
        }
    }

    /** The schema of dead letters is registered last, so all others are there afterwards. */
    private static void assertRefusesAnIncompatibleSchema(SchemaRegistry registry, String url) throws Exception {
        String subject = TopicKind.DEAD.subject();
        try (var client = new CachedSchemaRegistryClient(url, 10)) {
            client.register(
                    subject, new AvroSchema(TopicKind.DEAD.schema().toString().replace("long", "boolean")));
            client.updateCompatibility(subject, "NONE");

            assertThatThrownBy(registry::register).hasMessageContainingAll(subject, "ADG-104");
            assertThat(client.getAllVersions(subject)).containsExactly(1);
        }
    }
}

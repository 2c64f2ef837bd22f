package org.asyndgan.kafka.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.confluent.kafka.schemaregistry.avro.AvroSchema;
import io.confluent.kafka.schemaregistry.client.CachedSchemaRegistryClient;
import io.confluent.kafka.serializers.KafkaAvroDeserializer;
import io.confluent.kafka.serializers.KafkaAvroSerializer;
import io.confluent.kafka.serializers.subject.RecordNameStrategy;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.kafka.Decoded;
import org.asyndgan.kafka.RegistrySettings;
import org.asyndgan.kafka.SharedStack;
import org.asyndgan.kafka.link.TestRun;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteReport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchemaRegistryIT {

    private static final SiteId MERCY = new SiteId("mercy");
    private static final Topics TOPICS = new Topics("f", RunSettings.DEFAULT.with("image.size", 16));
    private static final Topic<SharedMask> MASKS = TOPICS.masks(MERCY);
    private static final SharedMask MASK = TestRun.mask(MERCY, "m-1", LabelMap.adopt(16, 16, 2, new byte[256]));

    private SchemaRegistry registry;
    private CachedSchemaRegistryClient client;

    @BeforeEach
    void start() {
        registry = new SchemaRegistry(SharedStack.registry());
        client = new CachedSchemaRegistryClient(SharedStack.registry().url(), 100);
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        registry.close();
    }

    @Test
    void registersOneSubjectForEachMessageOnce() throws Exception {
        registry.register();
        registry.register();

        assertThat(client.getAllSubjects()).hasSize(11).contains("org.asyndgan.schemas.BatchMessage");
        assertThat(client.getAllVersions(TopicKind.JOURNAL.subject())).containsExactly(1);
        for (String subject : client.getAllSubjects()) {
            assertThat(client.getCompatibility(subject)).isEqualTo("FULL_TRANSITIVE");
            assertThat(client.getLatestSchemaMetadata(subject).getSchema()).doesNotContain("avro.java");
        }
    }

    @Test
    void exchangesRecordsWithConfluentsSerialisersAndLaterSchemas() {
        byte[] ours = written();
        Map<String, Object> settings = Map.of(
                "schema.registry.url",
                SharedStack.registry().url(),
                "value.subject.name.strategy",
                RecordNameStrategy.class,
                "rule.service.loader.enable",
                false);
        try (var reader = new KafkaAvroDeserializer(client, settings);
                var writer = new KafkaAvroSerializer(client, settings)) {
            var read = (GenericRecord) reader.deserialize(MASKS.name(), ours);
            String note = "$0{\"name\":\"note\",\"type\":\"string\",\"default\":\"\"},";
            var later = new GenericData.Record(
                    new Schema.Parser().parse(read.getSchema().toString().replaceFirst("\"fields\":\\[", note)));
            later.put("note", "new");
            read.getSchema().getFields().forEach(field -> later.put(field.name(), read.get(field.name())));

            assertThat(writer.serialize(MASKS.name(), read)).isEqualTo(ours);
            assertThat(registry.read(MASKS, writer.serialize(MASKS.name(), later)))
                    .isEqualTo(new Decoded.Valid<>(MASK));
        }
    }

    @Test
    void readsAReleasedGradientAndWritesNoneOfItsScores() throws Exception {
        Topic<PositionedAnswer> topic = TOPICS.gradients(MERCY);
        var answer = new PositionedAnswer(
                new SiteCorrection(
                        new BatchId(MERCY, 1),
                        GeneratorVersion.INITIAL,
                        FloatTensor.zeros(1, 1, 16, 16),
                        new SiteReport(0.25, 0.5)),
                2);
        var parser = new Schema.Parser();
        Schema released = null;
        for (String name : List.of("VersionField", "TensorField", "GradientMessage")) {
            released = parser.parse(new File("../../schemas/src/released/avro/0.8.0/" + name + ".avsc"));
        }
        String subject = TopicKind.GRADIENTS.subject();
        int id = client.register(subject, new AvroSchema(released));
        registry.register();
        byte[] ours = registry.write(topic, answer);
        var message = new GenericDatumReader<GenericRecord>(TopicKind.GRADIENTS.schema(), released)
                .read(null, DecoderFactory.get().binaryDecoder(ours, 5, ours.length - 5, null));
        var gradient = (GenericRecord) message.get("gradient");
        Map<String, Object> unsent = Map.of("realScore", 0.75, "fakeScore", 0.125, "discriminatorSteps", 7L);

        assertThat(Stream.of("realScore", "fakeScore", "discriminatorSteps").map(gradient::get))
                .containsExactly(null, 0.0, 0L);

        unsent.forEach(gradient::put);
        var old = new ByteArrayOutputStream();
        old.write(ByteBuffer.allocate(5).putInt(1, id).array());
        new GenericDatumWriter<GenericRecord>(released)
                .write(message, EncoderFactory.get().directBinaryEncoder(old, null));
        assertThat(registry.read(topic, old.toByteArray())).isEqualTo(new Decoded.Valid<>(answer));
    }

    @Test
    void refusesAnInvalidMessageForTheTopic() {
        byte[] bytes = written();

        for (byte[] other :
                Arrays.asList(null, new byte[0], new byte[4], "{\"id\":1}".getBytes(StandardCharsets.UTF_8))) {
            assertThat(refusal(other)).isEqualTo("does not begin with the magic byte 0 and a schema's id");
        }
        for (int id : new int[] {987_654, -1}) {
            assertThat(refusal(ByteBuffer.wrap(bytes).putInt(1, id).array()))
                    .isEqualTo("names schema " + id + ", which is not a MaskMessage");
        }
        assertThat(refusal(registry.write(Topics.revoked("f"), MERCY))).endsWith("which is not a MaskMessage");
    }

    @Test
    void refusesAMaskLargerThanTheRunsBeforeItParsesIt() {
        registry.register();
        var large = TestRun.mask(MERCY, "m", LabelMap.adopt(512, 512, 2, new byte[512 * 512]));
        byte[] bytes = registry.write(new Topics("f", TOPICS.run().with("image.size", 512)).masks(MERCY), large);

        // 16 x 16 labels, as many marks for unknown pixels, and 4096 bytes for the rest.
        assertThat(refusal(bytes)).isEqualTo("has " + bytes.length + " bytes, over the limit of 4608");
        assertThatThrownBy(() -> registry.write(MASKS, large)).hasMessageEndingWith("(ADG-122)");
    }

    @Test
    void refusesLengthsThatDisagreeWithTheBytes() throws IOException {
        byte[] whole = written();
        var huge = new ByteArrayOutputStream();
        huge.write(whole, 0, 5);
        EncoderFactory.get().directBinaryEncoder(huge, null).writeLong(2_000_000_000L);

        for (int length = 5; length < whole.length; length++) {
            assertThat(refusal(Arrays.copyOf(whole, length))).startsWith("is not a valid MaskMessage: ");
        }
        assertThat(refusal(Arrays.copyOf(whole, whole.length + 3))).endsWith("3 bytes follow its end");
        assertThat(refusal(huge.toByteArray())).endsWith("length 2000000000 exceeds the remaining 0 bytes");
    }

    @Test
    void neverThrowsForACorruptedByteInASitesRecord() {
        registry.register();
        var gradient = new SiteCorrection(
                new BatchId(MERCY, 1), GeneratorVersion.INITIAL, FloatTensor.zeros(1, 1, 16, 16), new SiteReport(1, 1));

        changeEachByte(MASKS, MASK);
        changeEachByte(TOPICS.gradients(MERCY), new PositionedAnswer(gradient, 2));
    }

    private <T> void changeEachByte(Topic<T> topic, T value) {
        byte[] whole = registry.write(topic, value);
        for (int at = 5; at < whole.length; at++) {
            for (int other : new int[] {0, 1, 2, 3, 4, 64, 127, 128, 254, 255}) {
                byte[] broken = whole.clone();
                broken[at] = (byte) other;
                assertThatCode(() -> registry.read(topic, broken)).doesNotThrowAnyException();
            }
        }
    }

    /** None of these responses may turn a valid record into a dead letter. */
    @ParameterizedTest
    @CsvSource({
        "200, true, is not a schema registry, ADG-102",
        "404, true, is not a schema registry, ADG-102",
        "401, false, refused to, ADG-109",
        "403, false, refused to, ADG-109",
        "408, false, cannot be reached, ADG-102",
        "429, false, cannot be reached, ADG-102",
        "503, true, cannot be reached, ADG-102"
    })
    void explainsWhatAnotherServerAnswers(int status, boolean isLoginPage, String words, String code)
            throws IOException {
        String text = isLoginPage ? "<html>Please log in</html>" : "{\"error_code\":" + status + ",\"message\":\"No\"}";
        HttpServer other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        other.createContext("/", exchange -> {
            exchange.sendResponseHeaders(status, text.length());
            exchange.getResponseBody().write(text.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        other.start();
        try (var asking = new SchemaRegistry(
                RegistrySettings.plain("http://127.0.0.1:" + other.getAddress().getPort()))) {
            assertThatThrownBy(() -> asking.read(MASKS, new byte[] {0, 0, 0, 0, 7, 1}))
                    .hasMessageContainingAll(words, code);
            assertThatThrownBy(() -> asking.write(MASKS, MASK)).hasMessageContainingAll(words, code);
        } finally {
            other.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({"503, 1, 2,", "503, 2, 2, ADG-102", "403, 1, 1, ADG-109"})
    void repeatsARequestOnlyWhileTheRegistryIsUnreachableAndAttemptsAreLeft(
            int status, int failures, int expectedRequests, String code) throws IOException {
        var requests = new AtomicInteger();
        HttpServer starting = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        starting.createContext("/", exchange -> {
            byte[] noSubjects = "[]".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(requests.incrementAndGet() > failures ? 200 : status, noSubjects.length);
            exchange.getResponseBody().write(noSubjects);
            exchange.close();
        });
        starting.start();
        try (var asking = new SchemaRegistry(
                RegistrySettings.plain(
                        "http://127.0.0.1:" + starting.getAddress().getPort()),
                2)) {
            if (code == null) {
                asking.requireAnswer();
            } else {
                assertThatThrownBy(asking::requireAnswer).hasMessageContaining(code);
            }
            assertThat(requests).hasValue(expectedRequests);
        } finally {
            starting.stop(0);
        }
    }

    /** Confluent's registry answers with the schema of any subject, if the given one does not have the id. */
    @ParameterizedTest
    @CsvSource({"JSON, {}", "PROTOBUF, message Order {}", "AVRO, {"})
    void refusesARecordThatNamesAnotherApplicationsSchema(String type, String schema) throws IOException {
        String answer = "{\"schemaType\":\"" + type + "\",\"schema\":\"" + schema + "\"}";

        withRegistry(
                _ -> Map.entry(200, answer),
                shared -> assertThat(shared.read(MASKS, new byte[] {0, 0, 0, 0, 7, 1}))
                        .isEqualTo(new Decoded.Refused<>("names schema 7, which is not a MaskMessage")));
    }

    /** Confluent's registry tests against the latest version, and finds a conflict with an older one at registration. */
    @Test
    void namesAConflictWithAnOlderVersion() throws IOException {
        withRegistry(
                path -> switch (path.replaceFirst("org[\\w.]+", "S")) {
                    case "/subjects" -> Map.entry(200, "[]");
                    case "/config/S" -> Map.entry(200, "{\"compatibility\":\"FULL_TRANSITIVE\"}");
                    case "/compatibility/subjects/S/versions/latest" -> Map.entry(200, "{\"is_compatible\":true}");
                    case "/subjects/S/versions" ->
                        Map.entry(409, "{\"error_code\":409,\"message\":\"Version 1 differs\"}");
                    default -> Map.entry(404, "{\"error_code\":40403,\"message\":\"Schema not found\"}");
                },
                older -> assertThatThrownBy(older::register)
                        .hasMessageContainingAll(
                                "RunMessage that this program is not compatible with: Version 1 differs", "ADG-104"));
    }

    /** Runs a check against a server that maps each path to a status and a body. */
    private static void withRegistry(
            Function<String, Map.Entry<Integer, String>> answers, Consumer<SchemaRegistry> check) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            var answer = answers.apply(exchange.getRequestURI().getPath());
            byte[] body = answer.getValue().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(answer.getKey(), body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        try (var asking = new SchemaRegistry(
                RegistrySettings.plain("http://127.0.0.1:" + server.getAddress().getPort()))) {
            check.accept(asking);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void givesUpOnAServerThatHangs() throws IOException {
        try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                var asking = new SchemaRegistry(new RegistrySettings(
                        "http://127.0.0.1:" + silent.getLocalPort(), Duration.ofMillis(300), Map.of()))) {
            assertThatThrownBy(asking::requireAnswer).hasMessageContainingAll("timed out", "ADG-102");
        }
    }

    private byte[] written() {
        registry.register();
        return registry.write(MASKS, MASK);
    }

    private String refusal(byte[] bytes) {
        return ((Decoded.Refused<SharedMask>) registry.read(MASKS, bytes)).reason();
    }
}

package org.asyndgan.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SchemasTest {

    private static final Path CURRENT = Path.of("src/main/avro");

    /** A copy of {@link #CURRENT} for each release from 0.5.0 on, by its version. */
    private static final Path RELEASED = Path.of("src/released/avro");

    static Stream<String> messages() throws IOException {
        return schemas(CURRENT).keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("messages")
    void everyFieldIsDocumented(String message) throws Exception {
        assertThat(undocumented(schemas(CURRENT).get(message))).isEmpty();
    }

    @Test
    void isForwardAndBackwardCompatibleWithEveryRelease() throws IOException {
        Map<String, Schema> now = schemas(CURRENT);
        for (Path release : files(RELEASED).toList()) {
            Map<String, Schema> released = schemas(release);
            released.keySet().retainAll(now.keySet());
            released.forEach((name, then) -> {
                assertThat(problems(now.get(name), then))
                        .as("%s reads %s", name, release)
                        .isEmpty();
                assertThat(problems(then, now.get(name)))
                        .as("%s reads %s", release, name)
                        .isEmpty();
            });
        }
    }

    /** A site's approval covers these fields. Distances such as HD95, and the scores of a class or a patient, stay at the site. */
    @Test
    void aSiteRepliesWithNoScoreButTwoMeansOfDice() throws IOException {
        assertThat(paths("", schemas(CURRENT).get("ReplyMessage")))
                .containsExactly(
                        ".round int",
                        ".revision int",
                        ".keptModel long",
                        ".score.dice double",
                        ".score.ownDice double",
                        ".score.optimistic boolean",
                        ".score.omitted array",
                        ".update.patients int",
                        ".update.weights bytes",
                        ".sendsWeights boolean",
                        ".leaves boolean",
                        ".intensitiesMatch boolean");
    }

    private static Stream<String> paths(String path, Schema schema) {
        return switch (schema.getType()) {
            case RECORD ->
                schema.getFields().stream().flatMap(field -> paths(path + "." + field.name(), field.schema()));
            case UNION -> schema.getTypes().stream().flatMap(type -> paths(path, type));
            case NULL -> Stream.of();
            default -> Stream.of(path + " " + schema.getType().getName());
        };
    }

    @Test
    void aNewFieldWithoutADefaultIsFound() {
        Schema then = new Schema.Parser().parse("{'type':'record','name':'M','fields':[]}".replace('\'', '"'));
        Schema now = new Schema.Parser()
                .parse("{'type':'record','name':'M','fields':[{'name':'a','type':'int'}]}".replace('\'', '"'));

        assertThat(problems(then, now)).isEmpty();
        assertThat(problems(now, then)).singleElement().asString().contains("READER_FIELD_MISSING_DEFAULT_VALUE");
    }

    private static List<SchemaCompatibility.Incompatibility> problems(Schema reader, Schema writer) {
        return SchemaCompatibility.checkReaderWriterCompatibility(reader, writer)
                .getResult()
                .getIncompatibilities();
    }

    /** The messages by name. They include the shared types, which must be parsed first. */
    private static Map<String, Schema> schemas(Path folder) throws IOException {
        Schema.Parser parser = new Schema.Parser();
        for (Path file : files(folder).filter(SchemasTest::isSharedType).toList()) {
            parser.parse(file.toFile());
        }
        Map<String, Schema> messages = new TreeMap<>();
        for (Path file : files(folder).filter(path -> !isSharedType(path)).toList()) {
            Schema message = parser.parse(file.toFile());
            messages.put(message.getName(), message);
        }
        return messages;
    }

    private static boolean isSharedType(Path file) {
        return file.getFileName().toString().endsWith("Field.avsc");
    }

    private static Stream<Path> files(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.sorted().toList().stream();
        }
    }

    private static List<String> undocumented(Schema schema) {
        return switch (schema.getType()) {
            case RECORD ->
                Stream.concat(
                                schema.getDoc() == null ? Stream.of(schema.getName()) : Stream.of(),
                                schema.getFields().stream()
                                        .flatMap(field -> Stream.concat(
                                                field.doc() == null
                                                        ? Stream.of(schema.getName() + "." + field.name())
                                                        : Stream.of(),
                                                undocumented(field.schema()).stream())))
                        .toList();
            case ENUM -> schema.getDoc() == null ? List.of(schema.getName()) : List.of();
            case ARRAY -> undocumented(schema.getElementType());
            case UNION ->
                schema.getTypes().stream()
                        .flatMap(type -> undocumented(type).stream())
                        .toList();
            default -> List.of();
        };
    }
}

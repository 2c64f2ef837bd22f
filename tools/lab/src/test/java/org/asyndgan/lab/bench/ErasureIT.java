package org.asyndgan.lab.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.cli.run.WorkerCommands.GENERATOR;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.generator.algorithm.RunAudit;
import org.asyndgan.kafka.link.GeneratorLink;
import org.asyndgan.kafka.link.JournalReader;
import org.asyndgan.kafka.log.LinkSettings;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.Rejection;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.port.Arrival;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code asyndgan erase} during the draft, with workers as processes. The data set has real masks, so any use shows. */
@Tag("long")
@Tag("processes")
class ErasureIT {

    private static final long STEPS = 150;
    private static final SiteId EAST = new SiteId("east");
    private static final SiteId WEST = new SiteId("west");

    /** The length that precedes a mask's pixels in a record. Without it, a square would also match a shifted one. */
    private static final String AVRO_256 = "\200\4";

    private final List<FoldRecord> journal = new ArrayList<>();

    @TempDir
    Path root;

    private TinyRun run;
    private LinkSettings link;
    private long position;

    @Test
    void leavesNoMaskOfTheSiteAndTheRunFinishesThroughAKill() throws IOException {
        run = TinyRun.of(root, "erased", FoldMode.SYNC, STEPS, Map.of())
                .with("draft.steps", 60)
                .with("image.symmetry", "NONE")
                .with("generator.realMasks", true)
                .with("generator.samples", 60);
        try (LocalStack stack = LocalStack.open(root.resolve("stack"));
                ManagedWorkers workers = run.workers(stack)) {
            link = workers.link();
            writeDeadLetters();
            List.of(GENERATOR, "site-east", "site-west").forEach(workers::start);
            until(() -> step() >= 3, workers);
            workers.kill("site-east"); // holds the run in the draft
            List<String> traces = new ArrayList<>(tracesOf(WEST));
            traces.removeAll(tracesOf(EAST));
            traces.add("a letter about west");
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(placesWith(traces))
                            .contains("asyndgan.masks.west.erased", "asyndgan.dead.centre.erased")
                            .anyMatch(place -> place.startsWith("snapshot-")));

            assertThat(erase(stack)).contains("Waiting for the generator", "What cannot be removed");
            assertThat(placesWith(traces)).isEmpty();
            assertThat(placesWith(List.of("a letter about east"))).containsExactly("asyndgan.dead.centre.erased");

            workers.start("site-east");
            long erasedAt = step();
            until(() -> step() >= erasedAt + 10, workers);
            workers.kill(GENERATOR);
            workers.start(GENERATOR);
            until(() -> !workers.isAlive(GENERATOR), workers);

            assertThat(Files.readString(run.folder().log(GENERATOR))).contains("Finished");
            assertThat(run.folder().results().resolve("generator.safetensors")).exists();
            assertThat(placesWith(traces)).isEmpty();
            assertThat(placesWith(tracesOf(EAST))).contains("asyndgan.samples.erased");
            assertThat(journal)
                    .as("no step is lost")
                    .allMatch(record -> record.made().epoch() == 1);
            try (JournalReader log = new JournalReader(link, run.settings())) {
                assertThat(RunAudit.of(run.settings(), log))
                        .extracting(RunAudit::steps, RunAudit::lost, RunAudit::foldedTwice)
                        .containsExactly(STEPS, 0L, 0L);
            }
        }
    }

    private void writeDeadLetters() {
        try (GeneratorLink generator = new GeneratorLink(link, run.settings(), List.of(EAST, WEST))) {
            for (SiteId site : List.of(EAST, WEST)) {
                var why = new Rejection(Rejection.Kind.INVALID, "a letter about " + site);
                generator.deadLetter(site, Arrival.Source.MASKS, 0, why);
            }
        }
    }

    private long step() {
        return journal.isEmpty() ? 0 : journal.getLast().made().step();
    }

    /** Follows the journal until the condition holds, and fails if the generator exits before. */
    private void until(BooleanSupplier condition, ManagedWorkers workers) throws IOException {
        try (JournalReader log = new JournalReader(link, run.settings())) {
            while (!condition.getAsBoolean()) {
                if (!workers.isAlive(GENERATOR) && !condition.getAsBoolean()) {
                    throw new AssertionError(Files.readString(run.folder().log(GENERATOR)));
                }
                LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
                position = log.replay(position, journal::add);
            }
        }
    }

    private String erase(LocalStack stack) {
        StringWriter out = new StringWriter();
        String[] arguments = {
            "erase",
            "--site=west",
            "--state=" + run.folder().state(),
            "--brokers=" + stack.broker().bootstrapServers(),
            "--registry=" + stack.registry().url()
        };
        assertThat(Asyndgan.commandLine(arguments)
                        .setOut(new PrintWriter(out, true))
                        .execute(arguments))
                .isZero();
        return out.toString();
    }

    /** The id and the pixels of each of a site's masks, with one character per byte. */
    private List<String> tracesOf(SiteId site) {
        List<String> traces = new ArrayList<>();
        try (JournalReader log = new JournalReader(link, run.settings())) {
            log.masks(site, Long.MAX_VALUE, (mask, offset) -> {
                traces.add(mask.id());
                traces.add(AVRO_256 + new String(mask.labels().toArray(), ISO_8859_1));
            });
        }
        return traces;
    }

    /** Searches the raw records of all topics, also aborted ones, and the generator's state, results and log. */
    private Set<String> placesWith(List<String> traces) throws IOException {
        Set<String> places = new TreeSet<>();
        var bytes = new ByteArrayDeserializer();
        try (var consumer = new KafkaConsumer<>(link.broker().properties("search"), bytes, bytes)) {
            List<TopicPartition> all = consumer.listTopics().keySet().stream()
                    .map(topic -> new TopicPartition(topic, 0))
                    .toList();
            consumer.assign(all);
            consumer.seekToBeginning(all);
            Map<TopicPartition, Long> ends = consumer.endOffsets(all);
            while (all.stream().anyMatch(partition -> consumer.position(partition) < ends.get(partition))) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> {
                    if (record.value() != null && contains(record.value(), traces)) {
                        places.add(record.topic());
                    }
                });
            }
        }
        for (Path top : List.of(
                run.folder().stateOf(GENERATOR),
                run.folder().results(),
                run.folder().log(GENERATOR))) {
            try (Stream<Path> files = Files.walk(top)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (contains(contentOf(file), traces)) {
                        places.add(file.getFileName().toString());
                    }
                }
            }
        }
        return places;
    }

    /** A running generator renames and deletes files at any time. */
    private static byte[] contentOf(Path file) throws IOException {
        try {
            return Files.readAllBytes(file);
        } catch (NoSuchFileException e) {
            return new byte[0];
        }
    }

    private static boolean contains(byte[] content, List<String> traces) {
        return traces.stream().anyMatch(new String(content, ISO_8859_1)::contains);
    }
}

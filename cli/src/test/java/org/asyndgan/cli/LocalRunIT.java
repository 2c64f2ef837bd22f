package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.asyndgan.base.format.Json;
import org.asyndgan.cli.hospital.KnownSplit;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.runs.dataset.SyntheticFolder;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Resumes a local run, exports its weights, and replays another. */
@Tag("long")
@Tag("runs")
class LocalRunIT {

    @TempDir
    static Path folder;

    private static TinyTraining tiny;
    private static RunFolder first;

    /** The identities of the files that the first run has had in each image cache. Hard links share theirs. */
    private static final Map<String, Set<Object>> CACHED = new ConcurrentHashMap<>();

    @BeforeAll
    static void trains() throws IOException {
        tiny = TinyTraining.in(folder);
        ScheduledExecutorService watcher = Executors.newSingleThreadScheduledExecutor();
        var _ = watcher.scheduleWithFixedDelay(LocalRunIT::noteCachedImages, 0, 100, TimeUnit.MILLISECONDS);
        try {
            tiny.train("first", "--mode=sync", "--compare-sites");
        } finally {
            watcher.shutdown();
        }
        first = RunFolder.existing(tiny.runs(), "first");
    }

    private static void noteCachedImages() {
        Path caches = tiny.runs().resolve("first/state/image-cache");
        try (Stream<Path> files = Files.walk(caches)) {
            for (Path entry : files.filter(file -> caches.relativize(file).getNameCount() == 3)
                    .toList()) {
                CACHED.computeIfAbsent(
                                caches.relativize(entry).getName(0).toString(), cache -> ConcurrentHashMap.newKeySet())
                        .add(Files.readAttributes(entry, BasicFileAttributes.class)
                                .fileKey());
            }
        } catch (IOException | UncheckedIOException e) {
            // The run has not yet created its caches, or is deleting them.
        }
    }

    @Test
    void theSitesUseTheImagesThatTheCommandHasPreparedAndNoneIsLeftBehind() {
        for (String site : List.of("mercy", "north")) {
            assertThat(CACHED.get(site + ".run-first")).hasSize(6).isSubsetOf(CACHED.get(site + ".command-first"));
        }
        assertThat(first.state().resolve("image-cache")).doesNotExist();
    }

    @Test
    void anEvaluationRefusesToTestOnACaseThatTheRunHasTrainedOn() {
        SiteFolder site =
                DatasetFolder.open(first.data().resolve("north")).sites().get(0);
        SiteFolder allTested = site.withCases(
                site.cases().stream().map(files -> files.with(Split.TEST)).toList());
        KnownSplit known = KnownSplit.find(
                Optional.empty(), SyntheticFolder.of(first.path()).path());

        known.requireUnseenTestCases(site);
        assertThatThrownBy(() -> known.requireUnseenTestCases(allTested)).hasMessageContaining("ADG-620");
    }

    @Test
    void theTrainerLogsTheVerdictBeforeTheFineTuning() {
        assertThat(first.log("segmenter")).content().containsSubsequence("Verdict", "Round", "Finished");
    }

    @Test
    void aRunInterruptedAmongItsUNetsContinuesWithItsOwnImagesAndSettings() throws IOException {
        JsonNode before = report();
        var scoredAt = Files.getLastModifiedTime(score("real-all"));
        Files.delete(first.report());
        Files.delete(score("own-mercy"));
        // In a new run, a case of this name would become the test case.
        tiny.write("mercy", -1);

        Path damaged =
                Files.writeString(first.stateOf("generator").resolve("snapshot-000000000099.safetensors"), "cut");

        List<String> printed = TinyTraining.printedBy(resume());

        Files.deleteIfExists(damaged);
        assertThat(printed).anyMatch(line -> line.contains("snapshot-000000000099.safetensors is damaged"));
        assertThat(first.path().resolve("synthetic/README.md")).content().contains("no copy was found");
        assertThat(first.path().resolve("withheld")).doesNotExist();

        Files.delete(folder.resolve("data/mercy/images/-1.png"));
        Files.delete(folder.resolve("data/mercy/labels/-1.png"));

        assertThat(first.report()).exists();
        assertThat(first.state().resolve("image-cache")).doesNotExist();
        assertThat(Files.getLastModifiedTime(score("real-all"))).isEqualTo(scoredAt);
        for (String part : List.of("/scores", "/utility")) {
            assertThat(report().at(part)).as(part).isNotEmpty().isEqualTo(before.at(part));
        }
    }

    @Test
    void cardAndReportStateTheSitesCopyChecks() throws IOException {
        String result = "ran at 2 of 2 sites and raised no alarm";

        assertThat(SyntheticFolder.of(first.path()).path().resolve("README.md"))
                .content()
                .contains(result, "no copy was found");
        assertThat(first.report()).content().contains(result);
    }

    @Test
    void eachSiteComparesTheIntensitiesOfItsOwnStyleAndOnlyTheReportHasTheValues() throws IOException {
        for (String site : List.of("mercy", "north")) {
            assertThat(report().at("/rounds/intensities/" + site).asString()).isEqualTo("MISMATCH");
            assertThat(first.log("site-" + site)).content().contains("POOR for this site", "255 in the real ones");
            assertThat(Files.readString(first.report()).replaceAll(" data-column=\"[^\"]*\"", ""))
                    .contains("<td>" + site + "</td><td>255</td><td>grey</td><td>255</td>");
        }
        assertThat(SyntheticFolder.of(first.path()).path().resolve("README.md"))
                .content()
                .contains("is POOR", "At 2 sites, the intensities")
                .doesNotContain("in the real ones", "mercy");
        assertThat(first.report()).content().contains("At sites mercy, north, the intensities");
    }

    @Test
    void theReportShowsRealImagesDraftsAndFinishedImagesOfEverySite() throws IOException {
        String[] sections = Files.readString(first.report()).split("<h3>Cases for site ", -1);

        assertThat(List.of(sections).subList(1, sections.length))
                .hasSize(2)
                .allSatisfy(site -> assertThat(site).contains("alt=\"real\"", "alt=\"draft\"", "alt=\"finished\""));
    }

    @Test
    void aHospitalReproducesItsThreeRowsFromTheDataSet() throws IOException {
        Path out = folder.resolve("evaluation");

        TinyTraining.succeed(
                "evaluate",
                "--synthetic=" + SyntheticFolder.of(first.path()).path(),
                "--data=" + folder.resolve("data/north"),
                "--out=" + out);

        JsonNode own = Json.MAPPER.readTree(out.resolve("report.json").toFile()).at("/utility/sites/0/ownPatients");
        assertThat(own.at("/both/value").isNumber()).isTrue();
        JsonNode ofRun = report().at("/utility/sites/1/ownPatients");
        for (String row : List.of("patients", "own", "synthetic", "both", "syntheticMinusOwn", "bothMinusOwn")) {
            assertThat(own.required(row)).as(row).isEqualTo(ofRun.required(row));
        }
    }

    @Test
    void resumingAFinishedRunDeletesTheImagesThatAKillHasLeft() throws IOException {
        Path cache = Files.createDirectories(first.state().resolve("image-cache/mercy.run-first"));

        TinyTraining.succeed(resume());

        assertThat(cache.getParent()).doesNotExist();
    }

    @Test
    void aRunThatHasFoundCopiesWithholdsItsDataSetAndFailsAgainWhenItIsResumed() throws IOException {
        Path shareable = first.path().resolve("synthetic");
        Path withheld = first.path().resolve("withheld");
        Files.createDirectory(first.copies());
        try {
            assertThat(TinyTraining.refused(resume())).contains("ADG-450", withheld.toString());
            assertThat(shareable).doesNotExist();
            assertThat(TinyTraining.refused(
                            "generate", "--generator=" + first.path(), "--out=" + folder.resolve("more")))
                    .contains("ADG-450");
        } finally {
            Files.delete(first.copies());
            Files.move(withheld, shareable);
        }
    }

    @Test
    void aFinishedRunIsNotProlonged() {
        assertThat(TinyTraining.refused(resume("--steps=20"))).contains("steps 10, not 20");
        assertThat(TinyTraining.refused(resume("--preset=large"))).contains("image.patch 64, not 128");
    }

    @Test
    void aRunWithoutBaselinesIsScoredAndReplays() throws IOException {
        tiny.train("second", "--no-baselines", "--accept=all");

        RunFolder second = RunFolder.existing(tiny.runs(), "second");
        assertThat(scoresIn(second.path()))
                .extracting(uNet -> uNet.get("name").asString())
                .containsExactly("synthetic", "final");
        assertThatATrainerWritesItsResultsAlsoAfterARestart(second);
        TinyTraining.succeed("replay", "second", "--runs=" + tiny.runs());
    }

    @Test
    void exportsTheAverageWithTheSitesCodes() throws IOException {
        Path file = folder.resolve("average.safetensors");

        TinyTraining.succeed("export", "--state=" + first.stateOf("generator"), "--out=" + file);

        assertThat(NetworkFile.read(file).metadata()).containsKeys("site-code.mercy", "site-code.north");
    }

    private static void assertThatATrainerWritesItsResultsAlsoAfterARestart(RunFolder run) throws IOException {
        Path state = folder.resolve("state/" + run.run().name() + "/segmenter");
        try (LocalStack stack = LocalStack.open(run.path())) {
            String[] segment = {
                "segment",
                "--run=" + run.run().name(),
                "--brokers=" + stack.broker().bootstrapServers(),
                "--registry=" + stack.registry().url(),
                "--http-port=0",
                "--state=" + folder.resolve("state")
            };
            TinyTraining.succeed(segment);

            assertThat(state.resolve("synthetic/README.md")).exists();
            Path model = state.resolve("final.safetensors");
            var weights = NetworkFile.read(model).tensors();
            assertThat(state.resolve("network.safetensors")).exists();

            Files.delete(model);
            TinyTraining.succeed(segment);

            assertThat(NetworkFile.read(model).tensors()).isEqualTo(weights);
        }
    }

    private static JsonNode scoresIn(Path run) throws IOException {
        return Json.MAPPER.readTree(run.resolve("report.json").toFile()).get("scores");
    }

    private static String[] resume(String... flags) {
        Stream<String> usual = Stream.of(
                "train",
                "--resume",
                "--compare-sites",
                "--run=first",
                "--runs=" + tiny.runs(),
                "--data=" + folder.resolve("data"));
        return Stream.concat(usual, Stream.of(flags)).toArray(String[]::new);
    }

    private static Path score(String name) throws IOException {
        try (Stream<Path> files = Files.walk(first.path().resolve("baselines"))) {
            return files.filter(file -> file.getFileName().toString().matches(name + ".*json"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static JsonNode report() throws IOException {
        return Json.MAPPER.readTree(first.path().resolve("report.json").toFile());
    }
}

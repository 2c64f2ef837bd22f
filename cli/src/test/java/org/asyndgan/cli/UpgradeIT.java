package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.cli.TinyTraining.refused;
import static org.asyndgan.cli.TinyTraining.succeed;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.asyndgan.base.Sha256;
import org.asyndgan.base.format.Json;
import org.asyndgan.discriminator.approval.AuditEntry;
import org.asyndgan.discriminator.approval.AuditEvent;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.approval.SiteDecisions;
import org.asyndgan.federation.Kit;
import org.asyndgan.kafka.log.TopicProvisioner;
import org.asyndgan.localstack.LocalStack;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** Each released version makes a tiny run on CT with body masks, and this one opens everything that it has stored. */
@Tag("long")
@Tag("upgrade")
@ParameterizedClass
@EnumSource(Release.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UpgradeIT {

    private static final int NIFTI_HEADER_BYTES = 352;

    @TempDir
    static Path root;

    private static Path folder;
    private static RunFolder run;

    private final Release release;

    UpgradeIT(Release release) {
        this.release = release;
    }

    @BeforeParameterizedClassInvocation
    static void theReleaseTrains(Release release) throws Exception {
        folder = root.resolve(release.name());
        writeData(folder.resolve("data"));
        Files.writeString(folder.resolve("small.json"), """
                {"draft": {"size": 32}, "batchSize": 2, "generator": {"width": 4}, "discriminator": {"width": 4},
                 "segmentation": {"width": 4, "batchSize": 4, "learningRate": 0.01}}""");
        release.succeed(train(release, "data", "runs"));
        run = RunFolder.existing(folder.resolve("runs"), "tiny");
        assertThat(run.run().image().body()).isTrue();
    }

    @Test
    void segmentPredictsTheSameMasks() throws Exception {
        String[] segment = {"segment", "--weights=" + run.path(), "--predict=" + folder.resolve("data/north/images")};
        release.succeed(with(segment, out("old-masks")));
        succeed(with(segment, out("masks")));

        assertThat(voxelsIn(folder.resolve("masks"))).hasSize(7).isEqualTo(voxelsIn(folder.resolve("old-masks")));
        assertThat(TestVolume.readLabels(folder.resolve("masks/n0.nii.gz")).voxels())
                .contains(0, 1);
    }

    @Test
    void generateMakesTheSameCases() throws Exception {
        // The release of format 1 gave all masks but the first other seeds.
        int cases = release == Release.FORMAT_1 ? 1 : 2;
        String[] generate = {"generate", "--generator=" + run.path(), "--cases=" + cases, "--seed=5"};
        release.succeed(with(generate, out("old-cases")));
        succeed(with(generate, out("cases")));

        assertThat(voxelsIn(folder.resolve("cases")))
                .hasSize(2 * cases)
                .isEqualTo(voxelsIn(folder.resolve("old-cases")));
    }

    @Test
    void evaluateUsesTheDataSetAndTheModel() throws Exception {
        String[] evaluate = {
            "evaluate",
            "--synthetic=" + run.path().resolve("synthetic"),
            "--weights=" + run.path(),
            "--data=" + folder.resolve("data/north"),
            out("evaluation")
        };
        // The scores of format 1 are from another training method, and so cannot be continued.
        if (release != Release.FORMAT_1) {
            release.succeed(evaluate);
        }
        succeed(evaluate);

        JsonNode report =
                Json.MAPPER.readTree(folder.resolve("evaluation/report.json").toFile());
        assertThat(report.at("/utility/sites/0/ownPatients/synthetic/value").asDouble(-1))
                .isBetween(0.0, 1.0);
    }

    @Test
    void theAuditLogStillRefersToTheRun() throws IOException {
        AuditLog log = new AuditLog(run.state(), "north");

        assertThat(run.run().toJson()).isEqualTo(Files.readString(run.settings()));
        assertThat(log.history().sharedData(SiteDecisions.sha256(run.run()))).isPresent();
        assertThat(log.history().pause()).isEmpty();
        assertThat(log.entries()).extracting(AuditEntry::type).doesNotContain(AuditEvent.UNREADABLE);
        succeed("runs", "--state=" + run.state(), "--name=north");
        succeed("runs", "show", "tiny", "--state=" + run.state(), "--name=north");
    }

    @Test
    void theKitsAndProfilesOpen() throws Exception {
        release.succeed(
                "provision",
                out("federation"),
                "--sites=north",
                "--brokers=localhost:9093",
                "--admin-brokers=localhost:9094",
                "--registry=https://localhost:8443");
        Path profile = folder.resolve("north.json");
        release.succeed("inspect", "--data=" + folder.resolve("data/north"), "--profile=" + profile);

        assertThat(Kit.settings(folder.resolve("federation/kits/north"))).containsEntry("asyndgan.site.name", "north");
        succeed("provision", out("federation"), "--renew");
        succeed("plan", profile.toString(), out("planned.json"), "--accept=all");
    }

    @Test
    void anInterruptedRunResumesAtAnotherPathWithTheSameResult() throws Exception {
        writeData(folder.resolve("before"));
        release.killAfter("learns to refine", train(release, "before", "before-runs"));
        Files.move(folder.resolve("before"), folder.resolve("after"));
        Files.move(folder.resolve("before-runs"), folder.resolve("after-runs"));
        String[] resume = with(train(Release.FORMAT_2, "after", "after-runs"), "--resume");
        if (release == Release.FORMAT_1) {
            assertThat(refused(resume)).contains("0.7.0", "Start a new run");
            return;
        }
        succeed(resume);

        Path resumed = folder.resolve("after-runs/tiny");
        assertThat(resumed.resolve("synthetic/origin.txt"))
                .hasSameTextualContentAs(run.path().resolve("synthetic/origin.txt"));
        assertThat(NetworkFile.read(RunFolder.findModel(resumed)).tensors())
                .isEqualTo(NetworkFile.read(RunFolder.findModel(run.path())).tensors());
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aSiteStartsOnItsStateAndCanBeErasedFromEveryTopic() {
        try (LocalStack stack = LocalStack.open(run.path());
                var topics = new TopicProvisioner(RunFolder.link(stack).broker())) {
            String[] common = {
                "--brokers=" + stack.broker().bootstrapServers(),
                "--registry=" + stack.registry().url(),
                "--state=" + run.state()
            };
            succeed(with(
                    new String[] {"site", "--name=north", "--run=tiny", "--http-port=0"},
                    with(common, "--data=" + folder.resolve("data/north"))));
            assertThat(topics.existing().contains("asyndgan.previews.tiny")).isEqualTo(release == Release.FORMAT_1);

            assertThat(topics.existing().contains("asyndgan.events.centre.tiny"))
                    .isEqualTo(release.name().matches("FORMAT_[12]"));

            succeed(with(new String[] {"erase", "--site=north"}, common));

            assertThat(topics.existing())
                    .contains("asyndgan.masks.mercy.tiny")
                    .noneMatch(name -> name.contains(".north.")
                            || name.contains(".previews.")
                            || name.contains(".events.centre."));
        }
    }

    private static String[] train(Release release, String data, String runs) {
        String[] train = {
            "train",
            "--data=" + folder.resolve(data),
            "--runs=" + folder.resolve(runs),
            "--run=tiny",
            "--run-file=" + folder.resolve("small.json"),
            "--mode=sync",
            "--threads=1",
            "--steps=24",
            "--image-size=64",
            "--image-spacing=4",
            "--image-body",
            "--draft-unchecked",
            "--draft-site-steps=3",
            "--generator-samples=64",
            "--segmentation-steps=60",
            "--segmentation-rounds=1",
            "--accept=all"
        };
        return release == Release.FORMAT_1 ? with(train, "--no-live") : train;
    }

    /** Bodies that fill a third of the image's side, so that a crop to the body changes what a network sees. */
    private static void writeData(Path data) throws IOException {
        var random = new SplittableRandom(1);
        List<Integer> size = List.of(64, 64, 8);
        List<Integer> spacing = List.of(4, 4, 4);
        for (String site : List.of("mercy", "north")) {
            for (int patient = 0; patient < 7; patient++) {
                double[] shape = random.doubles(5, -2, 2).toArray();
                TestVolume.Values organ = (x, y, z) ->
                        Math.hypot(Math.hypot(x - 30 - shape[0], y - 31 - shape[1]), 1.5 * (z - 3.5)) < 5 + shape[2] / 2
                                ? 1
                                : 0;
                String name = site.charAt(0) + "" + patient + ".nii";
                TestVolume.of(size, spacing, organ).write(data.resolve(site + "/labels/" + name));
                TestVolume.of(
                                size,
                                spacing,
                                (x, y, z) -> Math.hypot((x - 32) / (14 + shape[3]), (y - 32) / (12 + shape[4])) < 1
                                        ? 200 * organ.at(x, y, z) + random.nextInt(-40, 40)
                                        : -1000)
                        .write(data.resolve(site + "/images/" + name));
            }
            Files.writeString(data.resolve(site + "/dataset.json"), """
                    {"channel_names": {"0": "CT"}, "labels": {"background": 0, "organ": 1}}""");
        }
    }

    /** The hash of each volume's voxels, by its path. Headers are left out, because their watermarks may differ. */
    private static Map<Path, String> voxelsIn(Path volumes) throws IOException {
        Map<Path, String> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(volumes)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".nii.gz")).toList()) {
                try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
                    byte[] bytes = in.readAllBytes();
                    hashes.put(
                            volumes.relativize(file),
                            Sha256.hex(Arrays.copyOfRange(bytes, NIFTI_HEADER_BYTES, bytes.length)));
                }
            }
        }
        return hashes;
    }

    private static String out(String name) {
        return "--out=" + folder.resolve(name);
    }

    private static String[] with(String[] first, String... more) {
        return Stream.concat(Stream.of(first), Stream.of(more)).toArray(String[]::new);
    }
}

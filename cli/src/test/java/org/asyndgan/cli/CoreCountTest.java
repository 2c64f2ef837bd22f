package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.Parallel;
import org.asyndgan.base.Sha256;
import org.asyndgan.cli.run.InProcessRun;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.networks.GeneratorPasses;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.dataset.SyntheticFolder;
import org.asyndgan.runs.plan.DataSettings;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.unet.SegmentationTraining;
import org.asyndgan.unet.TestSet;
import org.asyndgan.unet.TrainingSet;
import org.asyndgan.unet.UNetScore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Cases are read, generated, written and scored on all cores, with copies of the networks. The other tests have
 * OMP_NUM_THREADS=1 and so never use such copies, which is why this one starts JVMs of its own.
 */
@Tag("long")
@Tag("runs")
class CoreCountTest {

    @TempDir
    Path folder;

    @Test
    void theDataSetItsNewMasksAndTheScoresAreTheSameOnOneCoreAndOnFour() throws Exception {
        SyntheticVolumesTest.writeSites(folder.resolve("data"));

        List<String> onOne = resultsOn(1);
        List<String> onFour = resultsOn(4);

        assertThat(onOne.get(0)).isEqualTo("1 1 1");
        assertThat(onFour.get(0)).as("threads, generators and U-Nets").isEqualTo("4 4 4");
        assertThat(onOne).filteredOn(line -> line.contains(".nii.gz")).hasSize(2 * 12);
        assertThat(onFour.subList(1, onFour.size())).isEqualTo(onOne.subList(1, onOne.size()));
    }

    private List<String> resultsOn(int cores) throws Exception {
        Path out = Files.createDirectory(folder.resolve("on-" + cores));
        var builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:ActiveProcessorCount=" + cores,
                "-Xmx8g",
                "-cp",
                System.getProperty("java.class.path"),
                CoreCountTest.class.getName(),
                folder.resolve("data").toString(),
                out.toString());
        builder.environment().put("OMP_NUM_THREADS", Integer.toString(cores));
        Path log = out.resolve("log");
        int status = builder.redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        assertThat(status).as(Files.readString(log)).isZero();
        return Files.readAllLines(out.resolve("results"));
    }

    /** Runs all stages on the data in the first folder, and lists the results in the second. */
    public static void main(String[] arguments) throws IOException {
        Engine.useThreads(1);
        DatasetFolder data = DatasetFolder.open(Path.of(arguments[0]));
        Path out = Path.of(arguments[1]);
        RunSettings run = settings(data);
        List<LocalSite> sites = data.sites().stream()
                .map(site -> LocalSite.of(
                        run,
                        Preparation.of(site, run.classTable(), run.dataset()).onHeap()))
                .toList();
        List<String> results = new ArrayList<>();
        results.add(
                Parallel.threads() + " " + new GeneratorPasses(run).memory(1).copiesAtOnce() + " "
                        + SegmentationTraining.memory(run).copiesAtOnce());

        try (Network network = CentralGenerator.network(run);
                SampleFile samples = new SampleFile(out, run);
                var uNet = new SegmentationTraining(run, List.of())) {
            var loops = new InProcessRun(CentralGenerator.of(run, network), sites, GeneratorObserver.NONE);
            loops.runTo(run.steps());
            loops.publishSamples().forEach(samples::add);
            SyntheticFolder dataset = SyntheticFolder.of(out);
            dataset.write(samples, run, List.of());
            for (String kind : List.of("imagesTr", "labelsTr")) {
                for (Path file : Listing.all(dataset.path().resolve(kind))) {
                    results.add(file.getFileName() + " " + Sha256.hex(Files.readAllBytes(file)));
                }
            }

            uNet.learnFrom(dataset.samples());
            while (!uNet.isFinished()) {
                uNet.step();
            }
            var all = new TestSet(
                    run,
                    data.sites().stream()
                            .map(site -> site.withCases(site.cases().stream()
                                    .map(files -> files.with(Split.TEST))
                                    .toList()))
                            .toList());
            UNetScore score = uNet.score(TrainingSet.ASYNDGAN, all);
            assertThat(score.score().patients()).isEqualTo(14);
            assertThat(score.dice()).isStrictlyBetween(0.0, 1.0);
            results.add(score.toString());
        }
        Files.write(out.resolve("results"), results);
    }

    private static RunSettings settings(DatasetFolder data) {
        Map<String, Object> given = new HashMap<>(Map.of("steps", 4, "mode", "SYNC", "generator.samples", 96));
        given.putAll(Map.of("draft.size", 16, "draft.steps", 2, "draft.siteSteps", 2, "draft.unchecked", true));
        given.putAll(Map.of("generator.width", 4, "discriminator.width", 4));
        given.putAll(Map.of("segmentation.width", 4, "segmentation.depth", 2, "segmentation.steps", 20));
        return DataSettings.apply(
                RunSettings.DEFAULT.with(given),
                given.keySet(),
                DatasetSummary.of(data).profile());
    }
}

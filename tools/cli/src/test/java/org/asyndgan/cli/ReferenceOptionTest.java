package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.cli.run.InProcessRun;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.generator.algorithm.image.References;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.imaging.volume.Slices;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Uses round phantoms with a dark spot, which is in the upper half at the site and in the lower half in the references. */
@Tag("long")
class ReferenceOptionTest {

    private static final int SIDE = 32;
    private static final int UPPER = 9 * SIDE + 16;
    private static final int LOWER = 23 * SIDE + 16;
    private static final int CENTRE = 16 * SIDE + 16;
    private static final RunSettings RUN = RunSettings.DEFAULT
            .with(Map.of("image.size", SIDE, "image.plane", "AXIAL", "image.spacing", 3, "image.body", true))
            .with(Map.of("image.labels", List.of(0, 1), "generator.kind", "REFINER", "generator.realMasks", true))
            .with(Map.of("mode", "SYNC", "steps", 1));

    @TempDir
    private Path folder;

    private Path site;
    private Path scans;

    @BeforeEach
    void writePhantoms() throws IOException {
        site = folder.resolve("data/mercy");
        scans = folder.resolve("scans");
        for (int patient = 0; patient < 8; patient++) {
            int lesion = CENTRE - 8 + 2 * patient;
            write(site.resolve("images/p" + patient + ".nii.gz"), phantom(14, UPPER, patient));
            write(site.resolve("labels/p" + patient + ".nii.gz"), p -> distance(p, lesion) < 2.5 ? 1 : 0);
        }
        write(scans.resolve("a.nii.gz"), phantom(14, LOWER, 100));
    }

    @Test
    void theDataSetHasTheAnatomyOfTheReferencesAndTheLabelsOfTheSites() {
        List<TrainingSample> samples = generate();

        assertThat(samples).isNotEmpty().isEqualTo(generate()).allSatisfy(sample -> {
            assertThat(sample.labels().classes()).isEqualTo(2);
            assertThat(sample.image().at(LOWER)).isLessThan(sample.image().at(UPPER) - 0.5f);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sitesThatWithholdBodiesGetTheOutlineOfTheReferences(boolean oneShares) {
        List<TrainingSample> samples = generateWithoutBodies(oneShares);

        assertThat(samples)
                .isNotEmpty()
                .isEqualTo(generateWithoutBodies(oneShares))
                .allSatisfy(sample -> {
                    assertThat(sample.image().at(0)).isEqualTo(-1);
                    // The spot's brightest pixels rank in a band of bright tissue.
                    float spot = (sample.image().at(LOWER - SIDE)
                                    + sample.image().at(LOWER)
                                    + sample.image().at(LOWER + SIDE))
                            / 3;
                    assertThat(spot).isLessThan(sample.image().at(UPPER) - 0.5f);
                });
    }

    @Test
    void refusesScansOfAnotherSizeInTheCommandAndWhenSitesJoin() throws IOException {
        write(scans.resolve("a.nii.gz"), phantom(7, LOWER, 100));

        assertThat(refusal(scans)).contains("site mercy", "size or shape", "ADG-225");
        assertThatThrownBy(this::generate).hasMessageContainingAll("site mercy", "size or shape", "ADG-225");
    }

    @Test
    void stopsIfNoSiteHasEnoughPatientsForStatistics() throws IOException {
        for (int patient = 4; patient < 8; patient++) {
            Files.delete(site.resolve("images/p" + patient + ".nii.gz"));
            Files.delete(site.resolve("labels/p" + patient + ".nii.gz"));
        }

        assertThatThrownBy(this::generate).hasMessageContainingAll("at least 5 patients", "ADG-225");
    }

    @Test
    void refusesFoldersThatAreNotUnlabelledScans() throws IOException {
        assertThat(refusal(folder.resolve("missing"))).contains("not a readable folder", "ADG-224");
        assertThat(refusal(Files.createDirectory(folder.resolve("empty")))).contains("no volumes", "ADG-224");
        assertThat(refusal(site.resolve("labels"))).contains("label map", "ADG-224");
        for (Path labelled : List.of(site, site.getParent(), site.resolve("images"))) {
            assertThat(refusal(labelled)).contains("labelled data", "ADG-224");
        }
        Files.copy(site.resolve("images/p3.nii.gz"), scans.resolve("b.nii.gz"));
        assertThat(refusal(scans)).contains("b.nii.gz", "copy", "p3", "ADG-224");
    }

    @Test
    void refusesRunsThatCannotUseReferences() {
        assertThat(refusal(scans, "--privacy-epsilon=8")).contains("differential privacy", "ADG-225");
        assertThat(refusal(scans, "--image-body=false")).contains("--image-body", "ADG-225");
        assertThat(refusal(scans, "--reference-channel=T9")).contains("T9 is not a channel");
        assertThatThrownBy(() -> pinned(RunSettings.DEFAULT)).hasMessageContaining("pictures");
        assertThatThrownBy(() -> pinned(RUN.with("image.channels", List.of("CT"))))
                .hasMessageContaining("is not CT");
        assertThatThrownBy(() -> pinned(RUN.with("generator.kind", "TRANSPOSED")))
                .hasMessageContaining("paints");
    }

    @Test
    void theChannelIsT1UnlessAnotherIsGiven() {
        RunSettings run = RUN.with("image.channels", List.of("T1ce", "T1", "T2"));

        assertThat(pinned(run).referenceChannel()).isEqualTo(1);
        assertThat(pinned(run.with("reference.channel", "t2")).referenceChannel())
                .isEqualTo(2);
    }

    @Test
    void anExistingRunNeedsTheSameScansInAnyFolder() throws IOException {
        RunSettings run = RunSettings.fromJson(pinned(RUN).toJson());
        Path moved = Files.move(scans, folder.resolve("moved"));
        write(scans.resolve("a.nii.gz"), phantom(14, LOWER, 101));

        assertThat(References.of(run, Optional.of(moved)).scans()).hasSize(1);
        assertThatThrownBy(() -> References.of(run, Optional.of(scans))).hasMessageContainingAll("other", "ADG-226");
        assertThatThrownBy(() -> References.of(run, Optional.empty())).hasMessageContainingAll("Pass", "ADG-226");
        assertThatThrownBy(() -> References.of(RUN, Optional.of(scans))).hasMessageContainingAll("without", "ADG-226");
    }

    private RunSettings pinned(RunSettings run) {
        return References.forNewRun(run, Optional.of(scans)).pinnedIn(run);
    }

    private List<TrainingSample> generate() {
        RunSettings run = pinned(RUN);
        SiteDataset images = SiteDataset.load(SiteFolder.open(site), run.classTable(), run.dataset());
        return train(run, List.of(LocalSite.of(run, images)));
    }

    /** The second site shares either both bodies and statistics, or neither. */
    private List<TrainingSample> generateWithoutBodies(boolean secondShares) {
        RunSettings run = pinned(RUN.with("image.sliceSpacing", 6));
        SiteDataset first = SiteDataset.load(SiteFolder.open(site), run.classTable(), run.dataset());
        SiteDataset second = SiteDataset.pooled("second", List.of(first));
        byte[] secret = new byte[16];
        List<LocalSite> sites = Stream.of(
                        SharedMasks.of(run, first.withoutBody(), secret).withStatistics(run, first),
                        secondShares
                                ? SharedMasks.of(run, second, secret).withStatistics(run)
                                : SharedMasks.of(run, second.withoutBody(), secret))
                .map(masks -> LocalSite.of(run, masks, secret, Optional.empty()))
                .toList();
        return train(run, sites);
    }

    private List<TrainingSample> train(RunSettings run, List<LocalSite> sites) {
        References references = References.of(run, Optional.of(scans));
        try (Network network = CentralGenerator.network(run)) {
            var loops = new InProcessRun(
                    CentralGenerator.of(run, network, Optional.empty(), references),
                    sites.stream().map(LocalSite::discriminator).toList(),
                    Map.of(),
                    new GeneratorObserver() {});
            loops.runTo(run.steps());
            return loops.publishSamples().stream()
                    .map(sample -> sample.toTrainingSample().inEightBits())
                    .toList();
        } finally {
            sites.forEach(LocalSite::close);
        }
    }

    private String refusal(Path reference, String... flags) {
        List<String> arguments = new ArrayList<>(List.of(
                "train", "--run=first", "--steps=1", "--image-size=32", "--generator-kind=refiner", "--accept=all"));
        arguments.addAll(List.of("--data=" + site.getParent(), "--runs=" + folder, "--reference=" + reference));
        arguments.addAll(List.of(flags));
        StringWriter error = new StringWriter();
        CommandLine command = Asyndgan.commandLine().setErr(new PrintWriter(error, true));

        assertThat(command.execute(arguments.toArray(String[]::new))).isEqualTo(1);
        assertThat(folder.resolve("first")).doesNotExist();
        return error.toString();
    }

    private static IntToDoubleFunction phantom(int radius, int spot, long seed) {
        Random noise = new Random(seed);
        return p -> distance(p, CENTRE) > radius ? 0 : noise.nextInt(40) + (distance(p, spot) < 4 ? 200 : 800);
    }

    private static double distance(int p, int q) {
        int rows = p / SIDE - q / SIDE;
        return Math.hypot(rows, p % SIDE - q % SIDE);
    }

    private static void write(Path file, IntToDoubleFunction pixels) throws IOException {
        Files.createDirectories(file.getParent());
        float[] voxels = FloatTensor.generate(i -> pixels.applyAsDouble(i % (SIDE * SIDE)), 3, SIDE, SIDE)
                .toArray();
        Slices.write(file, Plane.AXIAL, 3, 6, SIDE, SIDE, voxels);
    }
}

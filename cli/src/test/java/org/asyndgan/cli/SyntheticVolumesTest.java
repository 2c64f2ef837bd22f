package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.asyndgan.cli.VolumesTest.refusal;
import static org.asyndgan.cli.VolumesTest.succeed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;
import org.assertj.core.data.Offset;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.LazyList;
import org.asyndgan.base.Seed;
import org.asyndgan.cli.run.InProcessRun;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.denoiser.DraftSlice;
import org.asyndgan.discriminator.algorithm.denoiser.DraftSlices;
import org.asyndgan.discriminator.algorithm.denoiser.RareClasses;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.fixture.FakeDenoiser;
import org.asyndgan.generator.algorithm.dataset.FurtherCases;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.generator.algorithm.dataset.MaskProgress;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.generator.algorithm.mask.DraftMask;
import org.asyndgan.generator.algorithm.mask.MaskLibrary;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.imaging.volume.Slices;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteScore;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.runs.dataset.SyntheticFolder;
import org.asyndgan.runs.plan.DataSettings;
import org.asyndgan.runs.plan.RunFolder;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.runtime.checkpoint.StateJson;
import org.asyndgan.segmentation.algorithm.RoundResult;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.asyndgan.segmentation.worker.SegmentationTrainer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two sites have six volumes each, of 48 x 48 x 8 voxels of 2 x 2 x 3 mm, with a bright lesion in a body. The body is
 * darker at north. A third of the lesions have a core. The images have their site's mean intensities, and bright labels.
 */
@Tag("long")
@Tag("runs")
class SyntheticVolumesTest {

    @RegisterExtension
    static final FakeDenoiser DENOISER = new FakeDenoiser(0.6);

    private static final List<Integer> SIZE = List.of(48, 48, 8);
    private static final List<Integer> SPACING = List.of(2, 2, 3);
    private static final int LESION = 5;
    private static final int CORE = 9;
    private static final int MERCY = 0;
    private static final int NORTH = 1;

    /** The tissue of the two sites differs by 0.65. */
    private static final Offset<Double> STYLE = within(0.2);

    @TempDir
    static Path shared;

    private static RunSettings run;
    private static List<SharedMasks> sites;
    private static List<SyntheticSample> published;
    private static Path generator;

    @TempDir
    Path folder;

    @BeforeAll
    static void trainOnPatchesAndPublishTheRealMasks() throws IOException {
        writeSites(shared.resolve("data"));
        DatasetFolder data = DatasetFolder.open(shared.resolve("data"));
        Map<String, Object> given = Map.of(
                "image.patch",
                32,
                "steps",
                2,
                "mode",
                "SYNC",
                "draft.size",
                16,
                "discriminator.width",
                4,
                "generator.width",
                4,
                "generator.samples",
                96,
                "generator.realMasks",
                true);
        run = DataSettings.apply(
                RunSettings.DEFAULT.with(given).with(Map.of("draft.unchecked", true, "draft.siteSteps", 1)),
                given.keySet(),
                DatasetSummary.of(data).profile());
        sites = data.sites().stream()
                .map(site -> SharedMasks.of(
                        run,
                        Preparation.of(site, run.classTable(), run.dataset()).onHeap(),
                        new byte[16]))
                .toList();
        generator = shared.resolve(GeneratorFile.NAME);
        published = train(run, sites.get(0), sites.get(1), generator);
    }

    static void writeSites(Path data) throws IOException {
        Random noise = new Random(1);
        for (int patient = 0; patient < 14; patient++) {
            Path site = data.resolve(patient % 2 == 0 ? "mercy" : "north");
            String split = patient < 12 ? "Tr" : "Ts";
            TestVolume.Values labels = labels(patient);
            int tissue = patient % 2 == 0 ? 500 + 15 * patient : 200 + 5 * patient;
            int[] texture = new Random(patient).ints(8 * 8, 0, 144).toArray();
            TestVolume.of(SIZE, SPACING, labels).write(site.resolve("labels" + split + "/p" + patient + ".nii"));
            TestVolume.of(
                            SIZE,
                            SPACING,
                            (x, y, z) -> Math.hypot(x - 24, y - 24) > 20
                                    ? 0
                                    : noise.nextInt(40)
                                            + (labels.at(x, y, z) > 0 ? 1000 : tissue + texture[y / 6 * 8 + x / 6]))
                    .write(site.resolve("images" + split + "/p" + patient + "_0000.nii"));
        }
    }

    private static TestVolume.Values labels(int patient) {
        return (x, y, z) -> {
            double distance = Math.hypot(Math.hypot(x - 17 - patient, y - 20 - patient % 5), 1.5 * (z - 3));
            return distance < 2.9 && (patient % 3 == 0 || patient == 7)
                    ? CORE
                    : distance < 6 + patient % 3 ? LESION : 0;
        };
    }

    private static List<SyntheticSample> train(RunSettings run, SharedMasks mercy, SharedMasks north, Path file) {
        try (Network network = CentralGenerator.network(run);
                LocalSite first = LocalSite.of(run, mercy, new byte[16]);
                LocalSite second = LocalSite.of(run, north, new byte[16])) {
            CentralGenerator centre = CentralGenerator.of(run, network);
            var loops = new InProcessRun(centre, List.of(first, second), GeneratorObserver.NONE);
            loops.runTo(run.draftSteps());
            SyntheticBatch batch = centre.generate(centre.openOf(north.site())).get(0);
            assertThat(batch.images().shape()).containsExactly(1, 1, 32, 32);
            loops.runTo(run.steps());
            List<SyntheticSample> samples = loops.publishSamples();
            loops.generatorFile().writeTo(file);
            return samples;
        }
    }

    @Test
    void exportsEachPatientsMaskAsOneVolumeOnTheGridOfTheData() throws IOException {
        SyntheticFolder export = export(published);

        assertThat(labelsIn(export.path())).hasSize(12).doesNotHaveDuplicates().isSubsetOf(realLabels());
        assertHaveStyle(MERCY, export.samples().subList(0, 48));
        assertHaveStyle(NORTH, export.samples().subList(48, 96));
        assertThat(export.nnUNet(export.run())).contains(" -c 2d ", " 2d all");
        assertThat(export.path().resolve("README.md"))
                .content()
                .contains(
                        "the slices of 12 volumes",
                        "not real anatomy",
                        "orientation LPS",
                        "no site has checked that the images");
    }

    @Test
    void neighbouringSlicesOfACaseAreMoreAlikeThanThoseOfTwoCasesInOneStyle() {
        // The first six cases are mercy's, with eight slices each.
        double neighbours = IntStream.range(0, 40)
                .filter(i -> i % 8 < 7)
                .mapToDouble(i -> tissueDifference(published.get(i), published.get(i + 1)))
                .sum();
        double ofTwoCases = IntStream.range(0, 40)
                .filter(i -> i % 8 < 7)
                .mapToDouble(i -> tissueDifference(published.get(i), published.get(i + 9)))
                .sum();

        assertThat(neighbours).isPositive().isLessThan(0.8 * ofTwoCases);
    }

    @Test
    void theCentreAndTheSiteComputeTheSameContextUnlessTheOrderIsWithheld() {
        SharedMasks ordered = sites.get(0);
        for (SharedMasks masks : List.of(ordered, ordered.withoutSliceOrder())) {
            var centre = new MaskLibrary(run);
            centre.addAll(masks.site(), masks.all());

            for (DraftSlice slice : new DraftSlices(run, masks, new RareClasses(Set.of(), 2)).all()) {
                assertThat(centre.draftMask(masks.site(), new MaskUse(slice.mask(), 0)))
                        .isEqualTo(new DraftMask(slice.sample().labels(), slice.context()));
                assertThat(slice.context().norm() > 0).isEqualTo(masks.equals(ordered));
            }
            assertThat(centre.hasContext(masks.site())).isEqualTo(masks.equals(ordered));
        }
    }

    @Test
    void aRareClassLeavesNeitherItsShapeNorAHoleInTheContext() {
        assertThat(labelsInContext(Set.of(2, 3))).allMatch(labels -> labels.norm() == 0);
        assertThat(labelsInContext(Set.of(3)))
                .isEqualTo(labelsInContext(Set.of()))
                .anyMatch(labels -> labels.norm() > 0);
    }

    private static List<FloatTensor> labelsInContext(Set<Integer> rare) {
        return new DraftSlices(run, sites.get(0), new RareClasses(rare, 2))
                .all().stream().map(slice -> slice.context().rows(1, 3)).toList();
    }

    @Test
    void usesTheStyleButNoShapeOfASiteThatWithholdsTheSliceOrder() throws IOException {
        SyntheticFolder export =
                export(train(run, sites.get(0), sites.get(1).withoutSliceOrder(), folder.resolve("g")));

        List<TestVolume> ofMercy = IntStream.range(0, 28)
                .filter(i -> i / 2 % 2 == 0)
                .mapToObj(realLabels()::get)
                .toList();
        assertThat(labelsIn(export.path())).hasSize(12).isSubsetOf(ofMercy);
        assertHaveStyle(MERCY, export.samples().subList(0, 48));
        assertHaveStyle(NORTH, export.samples().subList(48, 96));
    }

    @Test
    void exportsUnrelatedSlicesIfAllSitesWithholdTheOrder() {
        SyntheticFolder export = export(
                train(run, sites.get(0).withoutSliceOrder(), sites.get(1).withoutSliceOrder(), folder.resolve("g")));

        assertThat(export.samples()).hasSize(96);
        assertThat(export.path().resolve("README.md")).content().contains("train only 2d networks");
    }

    @Test
    void theGeneratorFileHasNoRealMaskAlthoughTheDataSetHas() {
        List<List<LabelMap>> real = IntStream.range(0, 12)
                .mapToObj(i -> published.subList(8 * i, 8 * i + 8).stream()
                        .map(SyntheticSample::labels)
                        .toList())
                .toList();

        assertThat(GeneratorFile.read(generator).masks())
                .<List<LabelMap>>map(mask -> IntStream.range(0, mask.depth())
                        .mapToObj(mask::slice)
                        .map(BodyMask::removed)
                        .toList())
                .hasSize(12)
                .doesNotContainAnyElementsOf(real);
    }

    @Test
    void casesInOneStyleFollowTheMasksOfThatSite() {
        GeneratorFile file = GeneratorFile.read(generator);
        int core = run.classes() - 1;
        List<GeneratorFile.Example> northHasTheCores =
                new LazyList<>(file.examples().size(), i -> {
                    GeneratorFile.Example example = file.examples().get(i);
                    SiteId site = new SiteId(file.masks().get(i).contains(core) ? "north" : "mercy");
                    return new GeneratorFile.Example(site, example.slices(), example.fieldOfView());
                });
        var relabelled = new GeneratorFile(
                file.run(),
                file.weights(),
                file.schedule(),
                file.version(),
                file.origin(),
                file.styles(),
                northHasTheCores,
                file.organs(),
                file.limits());

        var further = new FurtherCases(relabelled, Optional.of(file.style("north")), new Seed(1));

        assertThat(further.withNewMasks(4, List.of(), MaskProgress.NONE))
                .allMatch(one -> one.mask().contains(core));
    }

    @Test
    void generatesMoreCasesInOneStyleWithARareClass() throws IOException {
        Path out = generate("more", "--cases=14", "--style=north", "--with-class=" + CORE, "--seed=1");

        assertThat(labelsIn(out))
                .hasSize(14)
                .doesNotHaveDuplicates()
                .doesNotContainAnyElementsOf(realLabels())
                .allMatch(labels ->
                        labels.voxels().contains(2) && labels.spacing().equals(SPACING));
        assertHaveStyle(NORTH, new SyntheticFolder(out).samples());
        assertThat(out.resolve("README.md")).content().contains("--seed 1").doesNotContain("north");
    }

    @Test
    void repeatsCasesOnlyWithTheSameSeed() {
        Path first = generate("first", "--cases=1", "--seed=1").resolve("origin.txt");

        assertThat(generate("same", "--cases=1", "--seed=1").resolve("origin.txt"))
                .hasSameTextualContentAs(first);
        assertThat(new SyntheticFolder(generate("other", "--cases=1", "--seed=2")).samples())
                .isNotEqualTo(new SyntheticFolder(first.getParent()).samples());
    }

    @Test
    void generatesTheImageOfAUsersMaskInsideABody() throws IOException {
        TestVolume.Values box = (x, y, z) -> x / 8 == 2 && y / 12 == 2 && z / 2 == 2 ? 1 : 0;
        TestVolume.Values fine = (x, y, z) -> box.at(x / 2, y / 2, z / 3);
        TestVolume.of(List.of(96, 96, 24), List.of(1, 1, 1), (x, y, z) -> LESION * fine.at(x, y, z))
                .write(folder.resolve("own/a.nrrd"));

        Path out = generate("mine", "--masks=" + folder.resolve("own"), "--style=mercy", "--seed=1");

        assertThat(labelsIn(out))
                .containsExactly(
                        TestVolume.of(List.of(96, 96, 24), List.of(1, 1, 1), (x, y, z) -> LESION * fine.at(x, y, z)));
        assertThat(out.resolve("dataset.json")).content().containsPattern(": ?" + LESION + "\\b");
        // The lesion is in slices 4 and 5, but a draft's pixel is as large as two slices, so only one is sampled.
        List<TrainingSample> slices = new SyntheticFolder(out).samples();
        TrainingSample slice = Collections.max(
                slices, Comparator.comparingDouble(one -> one.image().at(30 * 48 + 20)));
        assertThat(slices.indexOf(slice)).isIn(4, 5);
        assertThat(slice.image().at(0)).isEqualTo(-1);
        assertThat(tissueOf(slice)).isCloseTo(tissueAt(MERCY), STYLE);
        assertThat(slice.image().at(30 * 48 + 20)).isGreaterThan(0.7f);
        assertThat(out.resolve("README.md"))
                .content()
                .contains("the user supplied them", "Body outlines are blends")
                .doesNotContain("The same holds");
    }

    @Test
    void paintsALesionOfOneThinSliceAtFullContrast() throws IOException {
        // At the run's 3 mm, the nearest slices are 10 and 13.
        TestVolume.of(
                        List.of(48, 48, 24),
                        List.of(2, 2, 1),
                        (x, y, z) -> x / 8 == 2 && y / 12 == 2 && z == 12 ? LESION : 0)
                .write(folder.resolve("own/a.nrrd"));

        Path out = folder.resolve("mine");
        List<String> printed = TinyTraining.printedBy(
                "generate",
                "--generator=" + generator,
                "--out=" + out,
                "--masks=" + folder.resolve("own"),
                "--style=mercy",
                "--seed=1");

        assertThat(printed).anyMatch(line -> line.contains("enlarged up to 3.0 times"));
        float[][] image = Slices.read(List.of(out.resolve("imagesTr/a_0000.nii.gz")), Optional.of(Plane.AXIAL))
                .channels()
                .get(0);
        List<Float> column = Stream.of(image).map(slice -> slice[30 * 48 + 20]).toList();
        assertThat(column.indexOf(Collections.max(column))).isEqualTo(12);
    }

    @Test
    void refusesMasksWithOtherClassesOrGeometry() throws IOException {
        assertThat(refusalOf(TestVolume.of(SIZE, SPACING, (x, y, z) -> x / 47 * 3)))
                .contains("value 3", "--label-map 3=", "ADG-207");
        assertThat(refusalOf(TestVolume.of(SIZE, List.of(20, 20, 3), labels(0))))
                .contains("spacing", "ADG-716");
        assertThat(refusalOf(TestVolume.of(SIZE, List.of(6, 6, 3), labels(0))))
                .contains("is 144 x 144 pixels", "ADG-716");
        assertThat(refusalOf(TestVolume.of(SIZE, SPACING, (x, y, z) -> x + y < 4 ? LESION : 0)))
                .contains("outside the bodies", "ADG-716");
        assertThat(refusalOf(TestVolume.of(SIZE, List.of(2, 2, 300), labels(0))))
                .contains("mm apart", "ADG-716");
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @Test
    void refusesAMaskThatItsSpacingMakesFarShorterOrLongerThanTheRunsVolumes() throws IOException {
        assertThat(refusalOf(TestVolume.of(SIZE, List.of(1, 1, 1), labels(1))))
                .contains("a depth of 3", "8 to 8 slices", "ADG-716");
        assertThat(refusalOf(TestVolume.of(SIZE, List.of(2, 2, 9), labels(1)))).contains("a depth of 24", "ADG-716");
    }

    @Test
    void advisesNnUNetUnlessTheSitesHaveFoundTheRunsDataSetPoor() throws IOException {
        RunFolder local = RunFolder.create(folder, "local");
        local.write("run.json", run.toJson());
        Path copy =
                Files.copy(generator, Files.createDirectories(local.results()).resolve(GeneratorFile.NAME));
        assertThat(printedByGenerate(copy, "unknown")).contains("Unless it is POOR", "nnUNetv2_train");

        var scores = Map.of("mercy", new SiteScore(0.3, 0.9, false, List.of()));
        Files.writeString(
                Files.createDirectories(local.stateOf(SegmentationTrainer.NAME))
                        .resolve(SegmentationTrainer.ROUNDS_FILE),
                StateJson.write(new RoundResult(scores, Map.of(), Map.of(), Map.of("mercy", 0), 0, false, List.of())));

        assertThat(printedByGenerate(local.path(), "poor"))
                .contains("is POOR: ", "At site mercy")
                .doesNotContain("nnU");
        assertThat(folder.resolve("poor/README.md"))
                .content()
                .contains("is POOR: ", "At 1 site")
                .doesNotContain("mercy");
    }

    private String printedByGenerate(Path from, String out) {
        return String.join(
                " ",
                TinyTraining.printedBy(
                        "generate", "--generator=" + from, "--cases=1", "--seed=1", "--out=" + folder.resolve(out)));
    }

    @Test
    void refusesADamagedGeneratorFile() throws IOException {
        byte[] bytes = Files.readAllBytes(generator);
        bytes[bytes.length - 2] ^= 1;

        assertThat(refusal(
                        "generate",
                        "--generator=" + Files.write(folder.resolve("g"), bytes),
                        "--out=" + folder.resolve("out")))
                .contains("checksum", "ADG-715");
    }

    @Test
    void saysThatAGeneratorFileIsDamaged() throws IOException {
        Path old = folder.resolve("old");
        new NetworkFile(NetworkFile.read(generator).tensors(), Map.of("generation", "{\"old\": 1}")).writeTo(old);

        assertThat(refusal("generate", "--generator=" + old, "--out=" + folder.resolve("out")))
                .contains("damaged", "ADG-715");
    }

    private String refusalOf(TestVolume mask) throws IOException {
        Path own = mask.write(folder.resolve("own/a.nii")).getParent();
        return refusal(
                "generate", "--generator=" + generator, "--masks=" + own, "--seed=1", "--out=" + folder.resolve("out"));
    }

    private Path generate(String name, String... flags) {
        Path out = folder.resolve(name);
        succeed(Stream.concat(Stream.of("generate", "--generator=" + generator, "--out=" + out), Stream.of(flags))
                .toArray(String[]::new));
        return out;
    }

    private SyntheticFolder export(List<SyntheticSample> samples) {
        try (SampleFile file = new SampleFile(folder, run)) {
            samples.forEach(file::add);
            SyntheticFolder.of(folder).write(file, run, List.of());
        }
        return SyntheticFolder.of(folder);
    }

    /** The mean absolute difference over the pixels that are unlabelled and not air in both slices. */
    private static double tissueDifference(SyntheticSample first, SyntheticSample second) {
        return IntStream.range(0, first.labels().size())
                .filter(p -> Stream.of(first, second)
                        .allMatch(sample ->
                                sample.labels().at(p) == 0 && sample.image().at(p) > -0.8))
                .mapToDouble(p -> Math.abs(first.image().at(p) - second.image().at(p)))
                .average()
                .orElseThrow();
    }

    /** The median of the unlabelled pixels that are not air. */
    private static double tissueOf(TrainingSample sample) {
        double[] values = IntStream.range(0, sample.labels().size())
                .filter(p -> sample.labels().at(p) == 0 && sample.image().at(p) > -0.8)
                .mapToDouble(sample.image()::at)
                .toArray();
        return values.length == 0 ? -1 : StatUtils.percentile(values, 50);
    }

    /** Checks each slice of each case. A black slice has no tissue, and so fails. */
    private static void assertHaveStyle(int site, List<TrainingSample> samples) {
        double real = tissueAt(site);
        assertThat(samples)
                .isNotEmpty()
                .allSatisfy(slice -> assertThat(tissueOf(slice)).isCloseTo(real, STYLE));
    }

    /** The mean of {@link #tissueOf} in a site's real slices. */
    private static double tissueAt(int site) {
        SharedMasks masks = sites.get(site);
        return masks.ids().stream()
                .map(masks::wholeSample)
                .mapToDouble(real -> tissueOf(new TrainingSample(real.image(), BodyMask.removed(real.labels()))))
                .average()
                .orElseThrow();
    }

    /** Each patient's labels as class indices, followed by their mirror image. */
    private static List<TestVolume> realLabels() {
        return IntStream.range(0, 28)
                .mapToObj(i ->
                        TestVolume.of(SIZE, SPACING, (x, y, z) -> labels(i / 2).at(i % 2 == 0 ? x : 47 - x, y, z) / 4))
                .toList();
    }

    private static List<TestVolume> labelsIn(Path dataset) throws IOException {
        List<TestVolume> labels = new ArrayList<>();
        for (Path file : Listing.all(dataset.resolve("labelsTr"))) {
            labels.add(TestVolume.readLabels(file));
        }
        return labels;
    }
}

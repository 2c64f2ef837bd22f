package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.asyndgan.cli.VolumesTest.refusal;
import static org.asyndgan.cli.VolumesTest.succeed;

import java.awt.image.BufferedImage;
import java.awt.image.Raster;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntBinaryOperator;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import javax.imageio.ImageIO;
import org.asyndgan.base.format.Migrations;
import org.asyndgan.cli.run.InProcessRun;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.gradient.DiscriminatorAugmentation;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.fixture.FakeDenoiser;
import org.asyndgan.generator.algorithm.dataset.GeneratorFile;
import org.asyndgan.generator.algorithm.folding.CentralGenerator;
import org.asyndgan.generator.algorithm.folding.GeneratorObserver;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.inspect.DataProfile;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.ProfileChecks;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.imaging.volume.Slices;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runs.dataset.SyntheticFolder;
import org.asyndgan.runs.plan.DataSettings;
import org.asyndgan.segmentation.algorithm.SampleFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Exports data sets of two sites whose cases are oblong and differ in size. All real pixels are bright. The images have
 * their site's mean intensity, which black padding would darken, and dark labels.
 */
@Tag("long")
@Tag("runs")
class FieldOfViewTest {

    @RegisterExtension
    static final FakeDenoiser DENOISER = new FakeDenoiser(-1);

    private static final Map<String, Object> TINY = Map.of(
            "steps",
            2,
            "mode",
            "SYNC",
            "draft.size",
            16,
            "draft.siteSteps",
            1,
            "draft.unchecked",
            true,
            "discriminator.width",
            4,
            "generator.width",
            4,
            "generator.samples",
            12);

    private final Random noise = new Random(1);

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void choosesBodyMasksForAirButNotForTissueThatFadesAwayFromTheCoil(boolean hasAir) throws IOException {
        List<Integer> size = List.of(64, 64, 4);
        for (int i = 0; i < 6; i++) {
            TestVolume.of(size, List.of(1, 1, 2), (x, y, z) -> Math.hypot(x - 32, y - 32) < 5 ? 1 : 0)
                    .write(folder.resolve("data/mercy/labelsTr/p" + i + ".nii"));
            TestVolume.of(size, List.of(1, 1, 2), (x, y, z) -> {
                        double distance = Math.hypot(x - 32, y - 32);
                        double signal = hasAir && distance > 16 ? 0.02 : Math.exp(-distance / (hasAir ? 16 : 8));
                        return (int) (signal * (800 + noise.nextInt(200)));
                    })
                    .write(folder.resolve("data/mercy/imagesTr/p" + i + "_0000.nii"));
        }

        assertThat(settings(Map.of()).image().body()).isEqualTo(hasAir);
    }

    /** The U-Net of a run with body masks looks only at the box around what is bright. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void choosesNoBodyMasksIfADarkLesionLiesOutsideAllThatIsBright(boolean isInside) throws IOException {
        List<Integer> size = List.of(64, 64, 4);
        int lesion = isInside ? 20 : 52;
        for (int i = 0; i < 6; i++) {
            TestVolume.of(size, List.of(1, 1, 2), (x, y, z) -> Math.hypot(x - lesion, y - 32) < 5 ? 1 : 0)
                    .write(folder.resolve("data/mercy/labelsTr/p" + i + ".nii"));
            TestVolume.of(size, List.of(1, 1, 2), (x, y, z) -> {
                        boolean isBright = Math.hypot(x - 20, y - 32) < 16 && Math.hypot(x - lesion, y - 32) >= 5;
                        return (int) ((isBright ? 1 : 0.02) * (800 + noise.nextInt(200)));
                    })
                    .write(folder.resolve("data/mercy/imagesTr/p" + i + "_0000.nii"));
        }

        assertThat(settings(Map.of()).image().body()).isEqualTo(isInside);
        DataProfile data =
                DatasetSummary.of(DatasetFolder.open(folder.resolve("data"))).profile();
        assertThat(ProfileChecks.lostClasses(
                        data, settings(Map.of("image.body", true)).dataset()))
                .hasSize(isInside ? 0 : 1);
        RunSettings onPet = settings(Map.of("image.body", true)).with("image.channels", List.of("PET:fixed:0..1000"));
        assertThat(ProfileChecks.lostClasses(data, onPet.dataset())).isEmpty();
    }

    @Test
    void picturesAreGeneratedWholeAtTheirOwnResolution() throws IOException {
        writePictures("mercy", 500, 130);

        RunSettings run = settings(Map.of());

        assertThat(run.image().size()).isEqualTo(504);
        assertThat(run.dataset().scaled(130, 500, 1, 1))
                .extracting("height", "width")
                .containsExactly(130, 500);
        assertThat(run.geometry().hasPatches()).isTrue();
    }

    @Test
    void picturesHaveTheSizeOfTheirSitesAlsoIfTheyAreGeneratedSmallerAndMayBeRotated() throws IOException {
        writePictures("mercy", 96, 32);
        writePictures("north", 50, 70);

        // The guard of six patients depends on chance, and so on the run file's text, which only a released format
        // keeps constant.
        RunSettings run =
                settings(Map.of("image.size", 32, "image.symmetry", "DIHEDRAL")).with(Migrations.impliedSettings(2));

        Path dataset = train(run, masks -> masks);

        List<String> sizes = new ArrayList<>();
        for (Path file : Listing.all(dataset.resolve("labelsTr"))) {
            Raster labels = read(file);
            Raster image = read(
                    dataset.resolve("imagesTr/" + file.getFileName().toString().replace(".", "_0000.")));
            sizes.add(image.getWidth() + " x " + image.getHeight());
            assertThat(labels.getBounds()).isEqualTo(image.getBounds());
            assertThat(pixels(labels)).containsOnly(0, 1);
            assertThat(IntStream.of(pixels(image)).average().orElseThrow()).isGreaterThan(150);
        }
        assertThat(sizes).containsOnly("96 x 32", "50 x 70");
    }

    @Test
    void volumesThatTissueFillsHaveNoBodyAndNoBlackFrame() throws IOException {
        writeVolumes();
        RunSettings run = settings(Map.of("generator.samples", 48));

        Path dataset = train(run, masks -> masks);

        assertThat(run.image().body()).isFalse();
        List<String> sizes = new ArrayList<>();
        for (Path file : Listing.all(dataset.resolve("imagesTr"))) {
            Slices volume = Slices.read(List.of(file), Optional.empty());
            sizes.add(volume.width() + " x " + volume.height());
            for (float[] slice : volume.channels().get(0)) {
                assertThat(edgeMeans(slice, volume.width()))
                        .allSatisfy(mean -> assertThat(mean).isBetween(790.0, 890.0));
            }
        }
        // Mercy's widths are 16 to 21, and each is averaged with the four nearest.
        assertThat(sizes)
                .contains("32 x 22")
                .isSubsetOf("32 x 22", "18 x 30", "19 x 30")
                .hasSizeGreaterThan(6);
    }

    /** The means of the top, bottom, left and right edge. */
    private static List<Double> edgeMeans(float[] slice, int width) {
        return Stream.<IntPredicate>of(
                        p -> p < width, p -> p >= slice.length - width, p -> p % width == 0, p -> (p + 1) % width == 0)
                .map(edge -> IntStream.range(0, slice.length)
                        .filter(edge)
                        .mapToDouble(p -> slice[p])
                        .average()
                        .orElseThrow())
                .toList();
    }

    @Test
    void unrelatedSlicesAreStackedWithOthersOfTheirSize() throws IOException {
        writeVolumes();

        Path dataset = train(
                settings(Map.of("generator.realMasks", true, "generator.samples", 48)), SharedMasks::withoutSliceOrder);

        List<List<Integer>> sizes = new ArrayList<>();
        for (Path file : Listing.all(dataset.resolve("labelsTr"))) {
            sizes.add(TestVolume.readLabels(file).size());
        }
        assertThat(sizes).hasSize(7).contains(List.of(32, 22, 24), List.of(16, 30, 4), List.of(21, 30, 4));
    }

    @Test
    void aUsersVolumeKeepsItsNameVoxelsAndPosition() throws IOException {
        writeVolumes();
        train(settings(Map.of()), masks -> masks);
        // 20 x 40 x 8 mm, which is longer than the run's 32 mm.
        TestVolume mask =
                TestVolume.of(List.of(20, 40, 8), List.of(1, 1, 1), (x, y, z) -> x > 11 && y < 14 && y > 3 ? 1 : 0);
        Path file = mask.write(folder.resolve("own/zeta.nii"));
        byte[] placed = Files.readAllBytes(file);
        ByteBuffer.wrap(placed)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putFloat(292, -40)
                .putFloat(308, 25)
                .putFloat(280, 1);
        Files.write(file, placed);

        succeed(generate("--cases=2"));

        assertThat(folder.resolve("out/labelsTr/zeta-v2.nii.gz")).exists();
        assertThat(TestVolume.readLabels(folder.resolve("out/labelsTr/zeta.nii.gz")))
                .isEqualTo(mask);
        for (String written : List.of("labelsTr/zeta.nii.gz", "imagesTr/zeta_0000.nii.gz")) {
            try (var in = new GZIPInputStream(Files.newInputStream(folder.resolve("out/" + written)))) {
                assertThat(Arrays.copyOfRange(in.readAllBytes(), 280, 328))
                        .isEqualTo(Arrays.copyOfRange(placed, 280, 328));
            }
        }
        Slices image = Slices.read(List.of(folder.resolve("out/imagesTr/zeta_0000.nii.gz")), Optional.empty());
        var labels = image.labels(file, Map.of());
        double[] means = IntStream.of(0, 1)
                .mapToDouble(k -> IntStream.range(0, labels.size())
                        .filter(p -> labels.at(p) == k)
                        .mapToDouble(p -> image.channels().get(0)[p / 800][p % 800])
                        .average()
                        .orElseThrow())
                .toArray();
        assertThat(means[1]).isLessThan(means[0] - 300);
    }

    @Test
    void aUsersPictureKeepsItsNameAndPixels() throws IOException {
        writePictures("mercy", 96, 32);
        writePictures("north", 96, 32);
        train(settings(Map.of("image.size", 32)), masks -> masks);
        IntBinaryOperator jagged = (x, y) -> x > 20 + y % 3 && x < 40 && y > 9 ? 1 : 0;
        write(folder.resolve("own/scan 7.png"), 101, 45, (x, y) -> 255 * jagged.applyAsInt(x, y));

        succeed(generate());

        assertThat(pixels(read(folder.resolve("out/labelsTr/scan 7.png"))))
                .isEqualTo(IntStream.range(0, 101 * 45)
                        .map(p -> 255 * jagged.applyAsInt(p % 101, p / 101))
                        .toArray());
        assertThat(read(folder.resolve("out/imagesTr/scan 7_0000.png"))
                        .getBounds()
                        .getSize())
                .extracting("width", "height")
                .containsExactly(101.0, 45.0);

        Files.copy(folder.resolve("own/scan 7.png"), folder.resolve("own/scan 7-v2.png"));
        Files.move(folder.resolve("out"), folder.resolve("first"));
        assertThat(refusal(generate("--cases=4"))).contains("the case scan 7-v2", "ADG-716");
    }

    private String[] generate(String... more) {
        List<String> arguments = new ArrayList<>(List.of(
                "generate",
                "--generator=" + folder,
                "--masks=" + folder.resolve("own"),
                "--out=" + folder.resolve("out"),
                "--seed=1"));
        arguments.addAll(List.of(more));
        return arguments.toArray(String[]::new);
    }

    /** Six pictures with a dark disc. */
    private void writePictures(String site, int width, int height) throws IOException {
        for (int i = 0; i < 6; i++) {
            int shift = i;
            IntBinaryOperator disc =
                    (x, y) -> Math.hypot(x - 0.5 * width + shift, y - 0.5 * height) < 6 + shift % 3 ? 1 : 0;
            Path root = folder.resolve("data/" + site);
            write(root.resolve("labelsTr/" + site + i + ".png"), width, height, (x, y) -> 255 * disc.applyAsInt(x, y));
            write(
                    root.resolve("imagesTr/" + site + i + "_0000.png"),
                    width,
                    height,
                    (x, y) -> 200 - 150 * disc.applyAsInt(x, y) + noise.nextInt(9));
        }
        write(
                folder.resolve("data/" + site + "/labelsTs/test" + site + ".png"),
                width,
                height,
                (x, y) -> x < 5 ? 255 : 0);
        write(
                folder.resolve("data/" + site + "/imagesTs/test" + site + "_0000.png"),
                width,
                height,
                (x, y) -> noise.nextInt(99));
    }

    @Test
    void aFinerSpacingDoesNotTurnOffTheAugmentationOfSmallVolumes() throws IOException {
        writeVolumes();
        RunSettings run = settings(Map.of("image.size", 128, "image.spacing", 0.125));
        var site = DatasetFolder.open(folder.resolve("data")).sites().get(0);
        SiteDataset dataset =
                Preparation.of(site, run.classTable(), run.dataset()).onHeap();

        RunSettings atSite = DiscriminatorAugmentation.enforced(run, SharedMasks.of(run, dataset, new byte[16]));

        assertThat(dataset.fieldOfView(0)).isEqualTo(FieldOfView.whole(128, 128));
        assertThat(dataset.smallestImageArea()).isEqualTo(16 * 16);
        assertThat(atSite.discriminator().augmented()).isTrue();
    }

    /** Writes seven volumes per site, of four slices with a dark rod. The last is a test case. */
    private void writeVolumes() throws IOException {
        for (int i = 0; i < 14; i++) {
            int own = i / 2;
            List<Integer> size = i % 2 == 0 ? List.of(16 + own, 30, 4) : List.of(32, 22, 4);
            TestVolume.Values rod = (x, y, z) ->
                    Math.hypot(x - 0.5 * size.get(0), y - 0.5 * size.get(1) + own % 2) < 3 + 0.3 * own ? 1 : 0;
            Path site = folder.resolve(i % 2 == 0 ? "data/mercy" : "data/north");
            String file = (own < 6 ? "Tr" : "Ts") + "/p" + i;
            TestVolume.of(size, List.of(1, 1, 2), rod).write(site.resolve("labels" + file + ".nii"));
            TestVolume.of(size, List.of(1, 1, 2), (x, y, z) -> 800 - 500 * rod.at(x, y, z) + noise.nextInt(90))
                    .write(site.resolve("images" + file + "_0000.nii"));
        }
    }

    private RunSettings settings(Map<String, Object> more) {
        Map<String, Object> given = new HashMap<>(TINY);
        given.putAll(more);
        var profile =
                DatasetSummary.of(DatasetFolder.open(folder.resolve("data"))).profile();
        return DataSettings.apply(RunSettings.DEFAULT.with(given), given.keySet(), profile);
    }

    /** Writes the generator's file and the data set, and returns the folder of the latter. */
    private Path train(RunSettings run, UnaryOperator<SharedMasks> policy) {
        List<SharedMasks> masks = DatasetFolder.open(folder.resolve("data")).sites().stream()
                .map(site -> SharedMasks.of(
                        run,
                        Preparation.of(site, run.classTable(), run.dataset()).onHeap(),
                        new byte[16]))
                .map(policy)
                .toList();
        try (Network network = CentralGenerator.network(run);
                LocalSite first = LocalSite.of(run, masks.get(0), new byte[16]);
                LocalSite second = LocalSite.of(run, masks.get(1), new byte[16]);
                SampleFile samples = new SampleFile(folder, run)) {
            var loops =
                    new InProcessRun(CentralGenerator.of(run, network), List.of(first, second), GeneratorObserver.NONE);
            loops.runTo(run.steps());
            loops.publishSamples().forEach(samples::add);
            loops.generatorFile().writeTo(folder.resolve(GeneratorFile.NAME));
            SyntheticFolder.of(folder).write(samples, run, List.of());
        }
        return SyntheticFolder.of(folder).path();
    }

    private static void write(Path file, int width, int height, IntBinaryOperator value) throws IOException {
        var picture = new BufferedImage(width, height, BufferedImage.TYPE_BYTE_GRAY);
        for (int p = 0; p < width * height; p++) {
            picture.getRaster().setSample(p % width, p / width, 0, value.applyAsInt(p % width, p / width));
        }
        Files.createDirectories(file.getParent());
        ImageIO.write(picture, "png", file.toFile());
    }

    private static Raster read(Path file) throws IOException {
        return ImageIO.read(file.toFile()).getRaster();
    }

    private static int[] pixels(Raster raster) {
        return raster.getPixels(0, 0, raster.getWidth(), raster.getHeight(), (int[]) null);
    }
}

package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.output.PngFile;
import org.asyndgan.imaging.patients.Watermark;
import org.asyndgan.imaging.volume.MaskDigest;
import org.asyndgan.imaging.volume.VolumeFiles;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The networks have random weights, whose ragged masks change with any difference in the preparation of a scan. */
@Tag("long")
@Tag("tools")
class PyTorchExampleTest {

    private static final Path PYTHON = Path.of("/usr/bin/python3");

    @TempDir
    private Path folder;

    @BeforeAll
    static void needsPyTorch() throws Exception {
        boolean isPresent = Files.isExecutable(PYTHON)
                && python("-c", "import torch, nibabel, PIL").isEmpty();
        if (!isPresent) {
            System.out.println("SKIPPED: PyTorchExampleTest needs python3-torch, python3-nibabel and python3-pil");
        }
        assumeTrue(isPresent);
    }

    @ParameterizedTest
    @CsvSource({
        "CT, AXIAL, 16, 1.3, MIRROR",
        "T1, CORONAL, 50, 0.7, NONE",
        "PET:fixed:0..300, SAGITTAL, 200, 0.2, DIHEDRAL"
    })
    void givesTheMaskOfSegment(String channel, String plane, int size, double spacing, String symmetry)
            throws Exception {
        RunSettings run = RunSettings.DEFAULT.with(Map.of(
                "image.channels",
                List.of(channel),
                "image.labels",
                List.of(0, 3, 7),
                "image.plane",
                plane,
                "image.size",
                size,
                "image.spacing",
                spacing,
                "image.symmetry",
                symmetry,
                "segmentation.width",
                4,
                "segmentation.depth",
                2));
        var random = new SplittableRandom(1);

        assertGivesTheMaskOfSegment(
                run, TestVolume.of(List.of(29, 26, 23), List.of(1, 1, 1), (x, y, z) -> random.nextInt(-200, 400)));
    }

    /**
     * The body lies near a corner, and some slices have none. In slice 5, which does not decide the window, it is larger than
     * that. The frames are smaller than the scan, about as large, and larger.
     */
    @ParameterizedTest
    @CsvSource({"T1, 40, 1.0", "T1, 64, 1.0", "T1, 96, 0.8", "PET:fixed:0..400, 64, 1.0"})
    void givesTheMaskOfSegmentForAScanWithMuchAir(String channel, int size, double spacing) throws Exception {
        RunSettings run = RunSettings.DEFAULT
                .with(Map.of("image.channels", List.of(channel), "image.labels", List.of(0, 3, 7), "image.body", true))
                .with(Map.of("image.plane", "AXIAL", "image.size", size, "image.spacing", spacing))
                .with(Map.of("segmentation.width", 4, "segmentation.depth", 2));
        var random = new SplittableRandom(1);

        assertGivesTheMaskOfSegment(run, TestVolume.of(List.of(63, 58, 48), List.of(1, 1, 1), (x, y, z) -> {
            double radius = z == 5 ? 40 : z > 40 ? 0 : 4 + z / 4.0;
            return Math.hypot(x - 13, 1.3 * (y - 38)) < radius ? random.nextInt(200, 400) : 0;
        }));
    }

    private void assertGivesTheMaskOfSegment(RunSettings run, TestVolume volume) throws Exception {
        Path weights = randomWeights(run);
        Path scan = volume.write(folder.resolve("images/scan.nii"));
        Path theirs = folder.resolve("pytorch.nii.gz");

        TinyTraining.succeed(
                "segment", "--predict=" + scan, "--weights=" + weights, "--out=" + folder.resolve("masks"));
        runExample(weights, theirs, scan, "numpy.asarray(nibabel.load(sys.argv[2]).dataobj)");

        List<Integer> expected =
                TestVolume.readLabels(folder.resolve("masks/scan.nii.gz")).voxels();
        List<Integer> found = TestVolume.readLabels(theirs).voxels();
        assertThat(Collections.frequency(expected, expected.get(0))).isBetween(100, expected.size() - 100);
        assertMarked(theirs, VolumeFiles.digest(theirs));
        assertMarked(folder.resolve("masks/scan.nii.gz"), VolumeFiles.digest(folder.resolve("masks/scan.nii.gz")));
        // Rounding can decide a tie.
        assertThat(IntStream.range(0, expected.size())
                        .filter(p -> !expected.get(p).equals(found.get(p)))
                        .count())
                .isLessThan(5);
    }

    @ParameterizedTest
    @CsvSource({
        "grey, 1, 256, RESIZE, 0, 32",
        "grey, 1, 4000, CROP, 20, 16",
        "R+G+B, 3, 256, CROP, 0, 16",
        "R+G+B, 1, 60, RESIZE, 0, 48",
        "grey:none, 1, 256, RESIZE, 0, 64"
    })
    void givesTheMaskOfSegmentForAPicture(String channels, int colours, int levels, String fit, int loadSize, int size)
            throws Exception {
        Path weights = randomWeights(RunSettings.DEFAULT
                .with(Map.of("image.channels", List.of(channels.split("\\+")), "image.labels", List.of(0, 3, 300)))
                .with(Map.of("image.size", size, "image.fit", fit, "image.loadSize", loadSize))
                .with(Map.of("segmentation.width", 4, "segmentation.depth", 2)));
        var random = new SplittableRandom(1);
        var picture = new BufferedImage(
                45,
                34,
                colours == 3
                        ? BufferedImage.TYPE_3BYTE_BGR
                        : levels > 256 ? BufferedImage.TYPE_USHORT_GRAY : BufferedImage.TYPE_BYTE_GRAY);
        // A ramp with a little noise, so that the picture is not blank.
        picture.getRaster()
                .setPixels(
                        0,
                        0,
                        45,
                        34,
                        IntStream.range(0, 45 * 34 * colours)
                                .map(i -> i / colours % 45 * levels / 60 + random.nextInt(levels / 4))
                                .toArray());
        Path scan = folder.resolve("images/scan.png");
        PngFile.write(scan, picture);
        Path theirs = folder.resolve("pytorch.png");

        TinyTraining.succeed(
                "segment", "--predict=" + scan, "--weights=" + weights, "--out=" + folder.resolve("masks"));
        runExample(weights, theirs, scan, "numpy.asarray(PIL.Image.open(sys.argv[2]))");

        RawImage expected = ImageDecoder.read(folder.resolve("masks/scan.png")).shown();
        RawImage found = ImageDecoder.read(theirs).shown();
        assertMarked(theirs, MaskDigest.of(found.width(), found.height(), 1, found::at));
        assertThat(expected.histogram()[expected.at(0)]).isBetween(50, expected.size() - 50);
        assertThat(IntStream.range(0, expected.size())
                        .filter(p -> expected.at(p) != found.at(p))
                        .count())
                .isLessThan(5);
    }

    private static void assertMarked(Path mask, MaskDigest digest) throws IOException {
        assertThat(new String(VolumeFiles.firstBytes(mask, 400), StandardCharsets.ISO_8859_1))
                .contains("hash " + digest.hash() + " in " + digest.size() + ".");
    }

    private Path randomWeights(RunSettings run) throws IOException {
        Path weights = folder.resolve("network.safetensors");
        try (Network network = new RunNetworks(run).uNet().open(1)) {
            if (new RunNetworks(run).uNet().hasWindows()) {
                // The window of the only channel cuts off both ends of the scans' values.
                float[] values = network.parameters().values();
                values[values.length - 2] = 20;
                values[values.length - 1] = 330;
                network.parameters().assign(values);
            }
            NetworkFile.of("segmentation", run, network.parameters(), Map.of()).writeTo(weights);
        }
        return weights;
    }

    /** Also checks the mask's watermark, and that the probabilities give the mask, which a Python expression reads. */
    private void runExample(Path weights, Path mask, Path scan, String readMask) throws Exception {
        String saved = folder.resolve("probabilities.npz").toString();
        assertThat(python(
                        "../infra/pytorch/predict.py",
                        weights.toString(),
                        mask.toString(),
                        scan.toString(),
                        "--probabilities",
                        saved))
                .isEmpty();
        String script = """
                import sys, numpy, nibabel, PIL.Image
                saved = numpy.load(sys.argv[1])
                assert abs(saved["probabilities"].sum(0) - 1).max() < 1e-4
                assert numpy.array_equal(saved["labels"][saved["probabilities"].argmax(0)], MASK)
                """;
        assertThat(python("-c", script.replace("MASK", readMask), saved, mask.toString()))
                .isEmpty();
        assertThat(Watermark.networkOf(mask)).contains("PyTorch");
    }

    @Test
    void showsAConstantChannelAsBlack() throws Exception {
        String script = """
                import runpy, numpy
                normalise = runpy.run_path("../infra/pytorch/predict.py")["normalise"]
                assert (normalise(numpy.zeros((3, 3, 3)), "T1", {}, [3, 3]) == -1).all()
                """;

        assertThat(python("-c", script)).isEmpty();
    }

    /** Returns the output if Python fails. */
    private static Optional<String> python(String... arguments) throws Exception {
        List<String> command = Stream.concat(Stream.of(PYTHON.toString()), Stream.of(arguments))
                .toList();
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() == 0 ? Optional.empty() : Optional.of(output);
    }
}

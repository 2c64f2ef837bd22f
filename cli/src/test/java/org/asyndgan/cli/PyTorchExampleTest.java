package org.asyndgan.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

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
class PyTorchExampleTest {

    private static final Path PYTHON = Path.of("/usr/bin/python3");

    @TempDir
    private Path folder;

    @BeforeAll
    static void needsPyTorch() throws Exception {
        boolean isPresent = Files.isExecutable(PYTHON)
                && python("-c", "import torch, nibabel").isEmpty();
        if (!isPresent) {
            System.out.println("SKIPPED: PyTorchExampleTest needs python3-torch and python3-nibabel");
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
        Path weights = folder.resolve("network.safetensors");
        try (Network network = run.uNet().open(1)) {
            NetworkFile.of("segmentation", run, network.parameters(), Map.of()).writeTo(weights);
        }
        var random = new SplittableRandom(1);
        Path scan = TestVolume.of(List.of(29, 26, 23), List.of(1, 1, 1), (x, y, z) -> random.nextInt(-200, 400))
                .write(folder.resolve("images/scan.nii"));
        Path theirs = folder.resolve("pytorch.nii.gz");

        TinyTraining.succeed(
                "segment", "--predict=" + scan, "--weights=" + weights, "--out=" + folder.resolve("masks"));
        assertThat(python("../infra/pytorch/predict.py", weights.toString(), theirs.toString(), scan.toString()))
                .isEmpty();

        List<Integer> expected =
                TestVolume.readLabels(folder.resolve("masks/scan.nii.gz")).voxels();
        List<Integer> found = TestVolume.readLabels(theirs).voxels();
        assertThat(Collections.frequency(expected, expected.get(0))).isBetween(100, expected.size() - 100);
        // Rounding can decide a tie.
        assertThat(IntStream.range(0, expected.size())
                        .filter(p -> !expected.get(p).equals(found.get(p)))
                        .count())
                .isLessThan(5);
    }

    @Test
    void showsAConstantChannelAsBlack() throws Exception {
        String script =
                """
                import runpy, numpy
                normalise = runpy.run_path("../infra/pytorch/predict.py")["normalise"]
                assert (normalise(numpy.zeros((3, 3, 3)), "T1") == -1).all()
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

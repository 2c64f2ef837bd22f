package org.asyndgan.nn.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.CounterRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.method.DiscriminatorKind;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.nn.architecture.Architectures;
import org.asyndgan.nn.architecture.UNet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exported weights give the same output in PyTorch, and are unchanged when imported again. */
@Tag("long")
@Tag("tools")
class ExchangeTest {

    private static final Path PYTHON = Path.of("/usr/bin/python3");
    private static final Path SCRIPTS = Path.of("../nn/src/test/golden");

    @TempDir
    Path folder;

    @BeforeAll
    static void needsPyTorch() throws Exception {
        boolean present = Files.isExecutable(PYTHON)
                && run(List.of(PYTHON.toString(), "-c", "import torch, numpy")).isEmpty();
        if (!present) {
            System.out.println("SKIPPED: ExchangeTest needs /usr/bin/python3 with torch and numpy"
                    + " (apt-get install python3-torch)");
        }
        assumeTrue(present, "python3-torch is not installed");
    }

    @Test
    void ofTheGenerator() throws Exception {
        var settings = Architectures.of(GeneratorKind.TRANSPOSED, 3, 0, 3, 16, 3, 0.5);
        try (var ours = settings.open(1);
                var other = settings.open(2)) {
            exchange("generator", ours, other, random(2, 3, 32, 32));
        }
    }

    @Test
    void ofTheDiscriminator() throws Exception {
        var settings = Architectures.of(DiscriminatorKind.PATCH, 5, 1, 16, 3);
        try (var ours = settings.open(1);
                var other = settings.open(2)) {
            exchange("discriminator", ours, other, random(2, 6, 64, 64));
        }
    }

    @Test
    void ofTheUNet() throws Exception {
        var settings = new UNet(1, 4, 8, 3);
        try (var ours = settings.open(1);
                var other = settings.open(2)) {
            exchange("unet", ours, other, random(2, 1, 32, 32));
        }
    }

    private void exchange(String kind, Network ours, Network other, FloatTensor x) throws Exception {
        Path weights = folder.resolve("weights");
        Path input = folder.resolve("input");
        Path output = folder.resolve("output");
        Path returned = folder.resolve("returned");
        SafeTensors.write(weights, StateDictionary.of(ours.parameters()), Map.of());
        SafeTensors.write(input, Map.of("input", x), Map.of());

        String complaint = run(List.of(
                PYTHON.toString(),
                "-B",
                SCRIPTS.resolve("exchange.py").toString(),
                kind,
                weights.toString(),
                input.toString(),
                output.toString(),
                returned.toString()));

        assertThat(complaint).isEmpty();
        FloatTensor expected = SafeTensors.read(output).get("output");
        FloatTensor y = ours.forward(x);
        assertThat(y.shape()).isEqualTo(expected.shape());
        for (int i = 0; i < y.size(); i++) {
            assertThat(y.at(i)).isCloseTo(expected.at(i), within(1e-4f));
        }
        StateDictionary.assign(other.parameters(), SafeTensors.read(returned));
        assertThat(other.parameters().values()).isEqualTo(ours.parameters().values());
    }

    /** What a command prints; an exit code other than 0 is added. */
    private static String run(List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int code = process.waitFor();
        return code == 0 ? output : output + "exit " + code;
    }

    private static FloatTensor random(int... shape) {
        var random = new CounterRandom(3, 0);
        float[] values = new float[Math.toIntExact(FloatTensor.elements(shape))];
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) random.gaussian(i);
        }
        return FloatTensor.adopt(values, shape);
    }
}

package org.asyndgan.cli.centre;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.cli.Asyndgan;
import org.asyndgan.discriminator.algorithm.SiteState;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.SafeTensors;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExportCommandTest {

    private static final RunSettings RUN = RunSettings.DEFAULT.with(
            Map.of("discriminator.kind", "PATCH", "discriminator.width", 4, "discriminator.layers", 1));

    @TempDir
    private Path folder;

    private final StringWriter output = new StringWriter();

    @Test
    void writesADiscriminatorUnderTheReferencesNamesAndLayouts() throws Exception {
        float[] weights = saveSite();
        Path file = folder.resolve("d.safetensors");

        int status = export("--state", folder.toString(), "--out", file.toString());

        assertThat(status).as(output.toString()).isZero();
        assertThat(output.toString())
                .isEqualToIgnoringNewLines(
                        "Wrote the discriminator of step 7 (" + weights.length + " parameters) to " + file + ".");
        Map<String, FloatTensor> tensors = SafeTensors.read(file);
        assertThat(tensors.get("model.0.weight").shape()).containsExactly(4, 3, 4, 4);
        // [kH, kW, in, out] here, [out, in, kH, kW] there: row 1, column 2, input 1 to output 3.
        assertThat(tensors.get("model.0.weight").at(((3 * 3 + 1) * 4 + 1) * 4 + 2))
                .isEqualTo(weights[((1 * 4 + 2) * 3 + 1) * 4 + 3]);
    }

    @Test
    void reportsThatThereIsNoSnapshotYet() {
        int status = export(
                "--state", folder.toString(), "--out", folder.resolve("x").toString());

        assertThat(status).isEqualTo(1);
        assertThat(output.toString()).contains(folder.toString()).contains("(ADG-615)");
        assertThat(Files.exists(folder.resolve("x"))).isFalse();
    }

    @Test
    void doesNotOverwriteByDefault() throws IOException {
        Path file = saveUNet();
        Path there = Files.writeString(folder.resolve("x"), "years of work");

        assertThat(export("--state", folder.toString(), "--out", there.toString()))
                .isEqualTo(1);
        assertThat(output.toString()).contains(there.toString(), "--overwrite", "ADG-624");
        assertThat(there).hasContent("years of work");

        assertThat(export("--state", folder.toString(), "--out", there.toString(), "--overwrite"))
                .isZero();
        assertThat(there).hasSameBinaryContentAs(file);
    }

    @Test
    void refusesADamagedUNet() throws IOException {
        Path file = saveUNet();
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 2] ^= 1;
        Files.write(file, bytes);

        assertThat(export(
                        "--state",
                        folder.toString(),
                        "--out",
                        folder.resolve("x").toString()))
                .isEqualTo(1);
        assertThat(output.toString()).contains("damaged", "ADG-626");
    }

    private Path saveUNet() throws IOException {
        Path file = folder.resolve("network.safetensors");
        new NetworkFile(Map.of("head.bias", FloatTensor.zeros(2)), Map.of()).writeTo(file);
        return file;
    }

    private float[] saveSite() {
        try (Network network = new RunNetworks(RUN).discriminator().open(5)) {
            float[] weights = network.parameters().values();
            var trained = new SiteDiscriminator.State(7, 7, GeneratorVersion.INITIAL);
            var state = new SiteState(8, 8, 0, 0, trained, CopyCheck.State.INITIAL);
            new SnapshotFolder(folder, TrainingIdentity.of(RUN, "site mercy"), output::append)
                    .save(8, Snapshot.of(state).with(Snapshot.WEIGHTS, () -> weights));
            return weights;
        }
    }

    private int export(String... options) {
        String[] arguments = new String[options.length + 1];
        arguments[0] = "export";
        System.arraycopy(options, 0, arguments, 1, options.length);
        return Asyndgan.commandLine()
                .setOut(new PrintWriter(output, true))
                .setErr(new PrintWriter(output, true))
                .execute(arguments);
    }
}

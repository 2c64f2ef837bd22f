package org.asyndgan.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongFunction;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.architecture.DiscriminatorArchitecture;
import org.asyndgan.nn.architecture.DiscriminatorKind;
import org.asyndgan.nn.architecture.GeneratorKind;
import org.asyndgan.nn.architecture.UNet;
import org.asyndgan.nn.network.Network;
import org.asyndgan.nn.network.SafeTensors;
import org.asyndgan.nn.network.StateDictionary;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.runtime.checkpoint.Snapshot;
import org.asyndgan.runtime.checkpoint.SnapshotFolder;
import org.asyndgan.runtime.checkpoint.TrainingIdentity;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InitialWeightsTest {

    private static final String SETTING = "--initial-weights";
    private static final String SHAPING = "width and layers";
    private static final DiscriminatorArchitecture SMALL = DiscriminatorKind.PATCH.architecture(2, 1, 4, 1);

    @TempDir
    private Path folder;

    private Path state;
    private Path file;

    @BeforeEach
    void setUp() throws IOException {
        state = Files.createDirectory(folder.resolve("state"));
        file = folder.resolve("trained.safetensors");
    }

    @Nested
    class RoundTripExactly {

        @Test
        void ofAGenerator() throws IOException {
            var settings = GeneratorKind.TRANSPOSED.architecture(2, 0, 1, 4, 1, 0.5);
            assertRoundTrips(seed -> settings.open(seed));
        }

        @Test
        void ofADiscriminator() throws IOException {
            assertRoundTrips(seed -> SMALL.open(seed));
        }

        @Test
        void ofAUNet() throws IOException {
            assertRoundTrips(seed -> new UNet(1, 2, 4, 1).open(seed));
        }

        private void assertRoundTrips(LongFunction<Network> created) throws IOException {
            try (Network trained = created.apply(1);
                    Network startingWeights = created.apply(2)) {
                SafeTensors.write(file, StateDictionary.of(trained.parameters()), Map.of());

                var messages = given().assignTo(startingWeights.parameters(), SHAPING);

                assertThat(startingWeights.parameters().values())
                        .isEqualTo(trained.parameters().values());
                assertThat(messages)
                        .contains(Long.toHexString(trained.parameters().checksum()));
            }
        }
    }

    @Test
    void stayRandomWithoutAFile() {
        try (Network network = SMALL.open(1);
                Network seeded = SMALL.open(1)) {
            assertThat(InitialWeights.keptIn(state, SETTING, null).assignTo(network.parameters(), SHAPING))
                    .isEmpty();
            assertThat(InitialWeights.keptIn(state, SETTING, " ").assignTo(network.parameters(), SHAPING))
                    .isEmpty();

            assertThat(network.parameters().values())
                    .isEqualTo(seeded.parameters().values());
            assertThat(state).isEmptyDirectory();
        }
    }

    @Test
    void comeFromTheCopyEvenIfTheFileOrSettingChanges() throws IOException {
        float[] trained = write(SMALL, 1);
        assertThat(startingWeights()).isEqualTo(trained);

        write(SMALL, 9);
        assertThat(startingWeights()).isEqualTo(trained);
        Files.delete(file);
        assertThat(startingWeights()).isEqualTo(trained);

        try (Network network = SMALL.open(2)) {
            InitialWeights.keptIn(state, SETTING, null).assignTo(network.parameters(), SHAPING);
            assertThat(network.parameters().values()).isEqualTo(trained);
            InitialWeights.lookedUpIn(state, SETTING, file.toString()).assignTo(network.parameters(), SHAPING);
            assertThat(network.parameters().values()).isEqualTo(trained);
        }
    }

    @Test
    void aReplayWithoutACopyReadsTheFileAndCreatesNone() throws IOException {
        float[] trained = write(SMALL, 1);
        snapshot();

        try (Network network = SMALL.open(2)) {
            InitialWeights.lookedUpIn(state, SETTING, file.toString()).assignTo(network.parameters(), SHAPING);

            assertThat(network.parameters().values()).isEqualTo(trained);
        }
        assertThat(state.resolve("initial.safetensors")).doesNotExist();
    }

    @Nested
    class AreRefused {

        @Test
        void ifThereIsNoFile() {
            refused(file, "no such file", "ADG-616");
        }

        @Test
        void ifTheFileIsAFolder() throws IOException {
            Files.createDirectory(file);

            assertThatThrownBy(InitialWeightsTest.this::startingWeights)
                    .isInstanceOf(CodedException.class)
                    .hasMessageStartingWith(SETTING + " names " + file + ", which cannot be used: ")
                    .hasMessageEndingWith(" (ADG-616)");
        }

        @Test
        void ifTheFileIsSomethingElse() throws IOException {
            // A header's length comes first, little-endian: 0x38 zero bytes more than there are.
            Files.write(file, new byte[] {0x38, 0, 0, 0, 0, 0, 0, 0});

            refused(file, ".safetensors", "ADG-616");
        }

        @Test
        void ifTheFileHoldsNoFloats() throws IOException {
            SafeTensors.write(file, Map.of(), Map.of("format", "pt"));

            refused(file, "F32", "ADG-616");
        }

        @Test
        void ifAWeightIsNotANumber() throws IOException {
            Map<String, FloatTensor> tensors = tensors(SMALL, 1);
            tensors.put("model.0.bias", FloatTensor.of(new float[] {0, 1, Float.NaN, 3}, 4));
            SafeTensors.write(file, tensors, Map.of());

            refused(file, "model.0.bias", "NaN", "ADG-616");
        }

        @Test
        void ifATensorHasAnotherShape() throws IOException {
            var wide = DiscriminatorKind.PATCH.architecture(2, 1, 8, 1);
            SafeTensors.write(
                    file,
                    tensors(wide, 1),
                    Map.of("network", "discriminator", "run", "{\"discriminator\": {\"width\": 8}}"));

            // [out, in, kH, kW] of the first convolution: 8 feature maps in the file, 4 in the network.
            refused(file, "model.0.weight", "float32[8, 3, 4, 4]", SHAPING, "discriminator.width=8", "ADG-617");
        }

        @Test
        void ifATensorIsMissing() throws IOException {
            Map<String, FloatTensor> tensors = tensors(SMALL, 1);
            tensors.remove("model.0.bias");
            SafeTensors.write(file, tensors, Map.of());

            refused(file, "model.0.bias", SHAPING, "ADG-617");
        }

        @Test
        void ifThereIsAnExtraTensor() throws IOException {
            Map<String, FloatTensor> tensors = tensors(SMALL, 1);
            tensors.put("model.11.weight", FloatTensor.zeros(1, 2));
            SafeTensors.write(file, tensors, Map.of());

            refused(file, "model.11.weight", SHAPING, "ADG-617");
        }

        @Test
        void ifTheTrainingBeganWithoutThem() throws IOException {
            write(SMALL, 1);
            snapshot();

            refused(file, state.toString(), "initial.safetensors", "ADG-618");
        }

        @Test
        void ifTheCopyIsDamaged() throws IOException {
            write(SMALL, 1);
            startingWeights();
            Path copy = Files.write(state.resolve("initial.safetensors"), new byte[4]);

            refused(copy, "ADG-616");
        }

        private void refused(Path named, String... facts) {
            assertThatThrownBy(InitialWeightsTest.this::startingWeights)
                    .isInstanceOf(CodedException.class)
                    .hasMessageContaining(named.toString())
                    .hasMessageContainingAll(facts);
        }
    }

    /** Weights of a network that a worker begins with in this state folder. */
    private float[] startingWeights() {
        try (Network network = SMALL.open(2)) {
            given().assignTo(network.parameters(), SHAPING);
            return network.parameters().values();
        }
    }

    private InitialWeights given() {
        return InitialWeights.keptIn(state, SETTING, file.toString());
    }

    private void snapshot() {
        new SnapshotFolder(state, TrainingIdentity.of(RunSettings.DEFAULT, "generator"), warning -> {})
                .save(0, Snapshot.of(0));
    }

    private float[] write(DiscriminatorArchitecture settings, long seed) throws IOException {
        SafeTensors.write(file, tensors(settings, seed), Map.of());
        try (Network network = settings.open(seed)) {
            return network.parameters().values();
        }
    }

    private static Map<String, FloatTensor> tensors(DiscriminatorArchitecture settings, long seed) {
        try (Network network = settings.open(seed)) {
            return new LinkedHashMap<>(StateDictionary.of(network.parameters()));
        }
    }
}

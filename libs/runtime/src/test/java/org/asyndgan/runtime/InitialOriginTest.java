package org.asyndgan.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.WeightsOrigin;
import org.asyndgan.runtime.checkpoint.NetworkFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InitialOriginTest {

    private static final RunSettings RUN =
            RunSettings.DEFAULT.with(Map.of("generator.width", 4, "generator.blocks", 1));
    private static final WeightsOrigin ORIGIN = WeightsOrigin.ofRun(3, 400);

    @TempDir
    private Path folder;

    @Test
    void survivesARestartWithoutTheFileAndTheSetting() throws IOException {
        Path file = folder.resolve("exported");
        Path state = Files.createDirectory(folder.resolve("state"));
        assertThat(InitialWeights.keptIn(state, "flag", null).file().map(NetworkFile::origin))
                .isEmpty();
        try (Network network = RUN.generatorNetwork().open(1)) {
            weights(RUN).withOrigin(ORIGIN).writeTo(file);
            InitialWeights.keptIn(state, "flag", file.toString()).assignTo(network.parameters(), "shape");
        }
        Files.delete(file);

        assertThat(InitialWeights.keptIn(state, "flag", null).file().map(NetworkFile::origin))
                .contains(ORIGIN);
    }

    @Test
    void isUnknownUnlessTheFileStatesItForTheseTensors() {
        NetworkFile exported = weights(RUN).withOrigin(ORIGIN);
        NetworkFile retrained = new NetworkFile(weights(RUN.with("seed", 2L)).tensors(), exported.metadata());
        Map<String, String> damaged = new HashMap<>(exported.metadata());
        damaged.put("origin", "{\"complete\": true}");

        assertThat(weights(RUN).origin()).isEqualTo(WeightsOrigin.UNKNOWN);
        assertThat(retrained.origin()).isEqualTo(WeightsOrigin.UNKNOWN);
        assertThat(new NetworkFile(exported.tensors(), damaged).origin()).isEqualTo(WeightsOrigin.UNKNOWN);
    }

    private static NetworkFile weights(RunSettings run) {
        try (Network network = run.generatorNetwork().open(run.seed())) {
            return NetworkFile.of("generator", run, network.parameters(), Map.of());
        }
    }
}

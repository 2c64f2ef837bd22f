package org.asyndgan.core.checkpoint;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.WholeFile;
import org.asyndgan.core.protocol.RunSettings;
import org.asyndgan.nn.network.Parameters;
import org.asyndgan.nn.network.SafeTensors;
import org.asyndgan.nn.network.StateDictionary;

/**
 * A trained network as a safetensors file, with the tensor names and layouts of PyTorch. Its metadata holds the run file, so a
 * reader needs nothing else.
 */
public record NetworkFile(Map<String, FloatTensor> tensors, Map<String, String> metadata) {

    private static final String NETWORK = "network";
    private static final String RUN = "run";

    /**
     * Writes the file whole or not at all.
     *
     * @param network {@code generator}, {@code discriminator} or {@code segmentation}
     * @param more further metadata
     */
    public static void write(
            Path file, String network, RunSettings run, Parameters parameters, Map<String, String> more)
            throws IOException {
        Map<String, String> metadata = new TreeMap<>(more);
        metadata.putAll(Map.of("format", "pt", NETWORK, network, RUN, run.toJson()));
        new NetworkFile(StateDictionary.of(parameters), metadata).writeTo(file);
    }

    /** Reads any safetensors file, also one of another program. */
    public static NetworkFile read(Path file) throws IOException {
        return new NetworkFile(SafeTensors.read(file), SafeTensors.open(file).metadata());
    }

    public void writeTo(Path file) throws IOException {
        WholeFile.write(file, fresh -> SafeTensors.write(fresh, tensors, metadata));
    }

    /** The run that trained it; nothing if the metadata has no valid run file. */
    public Optional<RunSettings> run() {
        try {
            return Optional.ofNullable(metadata.get(RUN)).map(RunSettings::fromJson);
        } catch (IllegalArgumentException ofAnotherProgram) {
            return Optional.empty();
        }
    }

    /** The network's settings in the run file, such as {@code generator.width}, by path; empty without a run file. */
    public Map<String, Object> networkSettings() {
        Map<String, Object> settings =
                new TreeMap<>(run().map(RunSettings::values).orElse(Map.of()));
        String prefix = metadata.get(NETWORK) + ".";
        settings.keySet().removeIf(path -> !path.startsWith(prefix) && !path.matches("image\\.(channels|labels)"));
        return settings;
    }
}

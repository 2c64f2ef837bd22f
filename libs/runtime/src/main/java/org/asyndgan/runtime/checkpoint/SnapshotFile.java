package org.asyndgan.runtime.checkpoint;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.format.Migrations;
import org.asyndgan.base.format.StoredFormat;
import org.asyndgan.nn.network.SafeTensors;
import org.asyndgan.protocol.RunSettings;

/**
 * A snapshot stored as a safetensors file with a verified checksum.
 *
 * <p>The header's metadata holds the format, {@code step}, {@code run} (the run file), {@code state} (JSON), {@code identity.*} and
 * {@code crc32c}, which covers the other metadata and the names and values of all tensors.
 */
public final class SnapshotFile {

    private static final String STEP = "step";
    private static final String RUN = "run";
    private static final String STATE = "state";
    private static final String IDENTITY = "identity.";
    private static final String CHECKSUM = "crc32c";

    private final Path path;
    private final SafeTensors content;

    /** Opens and verifies the file; throws {@link IOException} if it is corrupt. */
    SnapshotFile(Path path) throws IOException {
        this.path = path;
        this.content = SafeTensors.open(path);
        Map<String, String> metadata = new TreeMap<>(content.metadata());
        String expected = metadata.remove(CHECKSUM);
        ContentChecksum checksum = new ContentChecksum(metadata);
        for (String name : content.names()) {
            checksum.add(name, content.values(name));
        }
        if (!checksum.hex().equals(expected)) {
            throw new IOException("checksum mismatch");
        }
        Migrations.unchanged(path, metadata, NetworkFile.FORMAT);
    }

    static void write(Path path, long step, TrainingIdentity identity, Snapshot<?> snapshot) throws IOException {
        Map<String, String> metadata = new TreeMap<>();
        metadata.put(NetworkFile.FORMAT, Integer.toString(StoredFormat.CURRENT));
        metadata.put(STEP, Long.toString(step));
        metadata.put(RUN, identity.run().toJson());
        metadata.put(STATE, StateJson.write(snapshot.state()));
        identity.entries().forEach((name, value) -> metadata.put(IDENTITY + name, value));
        ContentChecksum checksum = new ContentChecksum(metadata);
        Map<String, int[]> shapes = new TreeMap<>();
        for (String name : snapshot.tensors().keySet()) {
            float[] values = snapshot.tensor(name);
            shapes.put(name, new int[] {values.length});
            checksum.add(name, values);
        }
        metadata.put(CHECKSUM, checksum.hex());
        SafeTensors.write(path, shapes, snapshot::tensor, metadata);
    }

    public long step() {
        return Long.parseLong(content.metadata().get(STEP));
    }

    /** The identity of the training that wrote the snapshot. */
    public TrainingIdentity identity() {
        Map<String, String> entries = new TreeMap<>();
        content.metadata().forEach((name, value) -> {
            if (name.startsWith(IDENTITY)) {
                entries.put(name.substring(IDENTITY.length()), value);
            }
        });
        return new TrainingIdentity(
                RunSettings.fromStoredJson(path, content.metadata().get(RUN)), entries);
    }

    /**
     * Reads the state. Tensors are loaded on demand.
     *
     * @param state the expected type of the state; {@code Object.class} accepts any type
     * @throws SnapshotException ADG-305 if the state has another type
     */
    public <S> Snapshot<S> read(Class<S> state) {
        Map<String, Supplier<float[]>> tensors = new TreeMap<>();
        content.names().forEach(name -> tensors.put(name, () -> tensor(name)));
        return new Snapshot<>(
                StateJson.read(Migrations.snapshotState(content.metadata().get(STATE)), state), tensors);
    }

    private float[] tensor(String name) {
        try {
            return content.values(name);
        } catch (IOException e) {
            throw new SnapshotException(
                    ErrorCode.SNAPSHOT_UNREADABLE,
                    "Snapshot " + path + " can no longer be read (" + FileErrors.reason(e) + "). Try again.",
                    e);
        }
    }

    private static final class ContentChecksum {

        private final CRC32C crc = new CRC32C();

        ContentChecksum(Map<String, String> sortedMetadata) {
            crc.update(sortedMetadata.toString().getBytes(StandardCharsets.UTF_8));
        }

        void add(String name, float[] values) throws IOException {
            crc.update(name.getBytes(StandardCharsets.UTF_8));
            SafeTensors.writeFloats(new CheckedOutputStream(OutputStream.nullOutputStream(), crc), values);
        }

        String hex() {
            return Long.toHexString(crc.getValue());
        }
    }
}

package org.asyndgan.nn.network;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.format.Json;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * A {@code .safetensors} file: a length (64-bit little-endian), a JSON header that names each tensor's type, shape and
 * byte range, and the tensors' bytes.
 *
 * <p>Tensors are written and read one at a time, so a file may be larger than memory. Only float32 is supported;
 * tensors of other types are skipped.
 */
public final class SafeTensors {

    private static final String FLOAT_TYPE = "F32";
    private static final String METADATA = "__metadata__";
    private static final int ALIGNMENT = 8;
    private static final int MAX_HEADER = 100_000_000;
    private static final int FLOATS_AT_ONCE = 1 << 14;

    private final Path file;
    private final Map<String, String> metadata = new LinkedHashMap<>();
    private final Map<String, int[]> shapes = new LinkedHashMap<>();
    private final Map<String, Long> positions = new LinkedHashMap<>();

    private SafeTensors(Path file) {
        this.file = file;
    }

    /** Writes tensors in the map's order; the metadata may be empty. */
    public static void write(Path file, Map<String, FloatTensor> tensors, Map<String, String> metadata)
            throws IOException {
        Map<String, int[]> shapes = new LinkedHashMap<>();
        tensors.forEach((name, tensor) -> shapes.put(name, tensor.shape()));
        write(file, shapes, name -> tensors.get(name).toArray(), metadata);
    }

    /**
     * Writes tensors in the iteration order of {@code shapes}.
     *
     * @param values returns a tensor's elements by name, row-major
     */
    public static void write(
            Path file, Map<String, int[]> shapes, Function<String, float[]> values, Map<String, String> metadata)
            throws IOException {
        byte[] header = header(shapes, metadata);
        int padding = Math.floorMod(-header.length, ALIGNMENT);
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
            out.write(littleEndian(Long.BYTES)
                    .putLong((long) header.length + padding)
                    .array());
            out.write(header);
            out.write(" ".repeat(padding).getBytes(StandardCharsets.US_ASCII));
            for (String name : shapes.keySet()) {
                writeFloats(out, values.apply(name));
            }
        }
    }

    /** Writes raw little-endian floats, without a length prefix. */
    public static void writeFloats(OutputStream out, float[] values) throws IOException {
        ByteBuffer bytes = littleEndian(FLOATS_AT_ONCE * Float.BYTES);
        for (int from = 0; from < values.length; from += FLOATS_AT_ONCE) {
            int count = Math.min(FLOATS_AT_ONCE, values.length - from);
            bytes.asFloatBuffer().put(values, from, count);
            out.write(bytes.array(), bytes.arrayOffset(), count * Float.BYTES);
        }
    }

    private static byte[] header(Map<String, int[]> shapes, Map<String, String> metadata) {
        var header = Json.MAPPER.createObjectNode();
        if (!metadata.isEmpty()) {
            header.putPOJO(METADATA, metadata);
        }
        long offset = 0;
        for (var tensor : shapes.entrySet()) {
            long end = offset + (long) Float.BYTES * elements(tensor.getValue());
            header.putObject(tensor.getKey())
                    .put("dtype", FLOAT_TYPE)
                    .putPOJO("shape", tensor.getValue())
                    .putPOJO("data_offsets", List.of(offset, end));
            offset = end;
        }
        return Json.MAPPER.writeValueAsBytes(header);
    }

    /**
     * Reads all tensors, in the order of the header.
     *
     * @throws IOException if the file cannot be read or has another format
     */
    public static Map<String, FloatTensor> read(Path file) throws IOException {
        SafeTensors opened = open(file);
        var tensors = new LinkedHashMap<String, FloatTensor>();
        for (String name : opened.names()) {
            tensors.put(name, FloatTensor.adopt(opened.values(name), opened.shapes.get(name)));
        }
        return tensors;
    }

    /**
     * Reads only the header and validates it against the file size. The file does not stay open.
     *
     * @throws IOException if the file cannot be read or has another format
     */
    public static SafeTensors open(Path file) throws IOException {
        long size = Files.size(file);
        if (size < Long.BYTES) {
            throw malformed(file, "it has " + size + " bytes", null);
        }
        try (InputStream in = Files.newInputStream(file)) {
            long length = Long.reverseBytes(new DataInputStream(in).readLong());
            if (length < 2 || length > Math.min(size - Long.BYTES, MAX_HEADER)) {
                throw malformed(file, "its header would have " + length + " bytes", null);
            }
            SafeTensors opened = new SafeTensors(file);
            opened.index(Json.MAPPER.readTree(in.readNBytes((int) length)), Long.BYTES + length, size);
            return opened;
        } catch (JacksonException | IllegalArgumentException | ArithmeticException e) {
            throw malformed(file, "its header does not match its content", e);
        }
    }

    private void index(JsonNode header, long dataStart, long fileSize) {
        for (var entry : header.path(METADATA).properties()) {
            metadata.put(entry.getKey(), entry.getValue().asString());
        }
        long unclaimed = fileSize - dataStart;
        for (var entry : header.properties()) {
            JsonNode tensor = entry.getValue();
            if (entry.getKey().equals(METADATA)
                    || !tensor.required("dtype").asString().equals(FLOAT_TYPE)) {
                continue;
            }
            int[] shape = Json.MAPPER.treeToValue(tensor.required("shape").requireNonNull(), int[].class);
            long from = tensor.requiredAt("/data_offsets/0").asLong(-1);
            long to = tensor.requiredAt("/data_offsets/1").asLong(-1);
            long bytes = (long) Float.BYTES * elements(shape);
            unclaimed -= bytes;
            if (from < 0 || to > fileSize - dataStart || Math.subtractExact(to, from) != bytes || unclaimed < 0) {
                throw new IllegalArgumentException(entry.getKey() + " has bytes " + from + " to " + to);
            }
            shapes.put(entry.getKey(), shape);
            positions.put(entry.getKey(), dataStart + from);
        }
    }

    /** The header's {@code __metadata__} entries; may be empty. */
    public Map<String, String> metadata() {
        return Collections.unmodifiableMap(metadata);
    }

    /** The tensors' names, in the order of the header. */
    public Set<String> names() {
        return Collections.unmodifiableSet(shapes.keySet());
    }

    /** Reads the elements of one of {@link #names()}, row-major. */
    public float[] values(String name) throws IOException {
        float[] values = new float[elements(shapes.get(name))];
        ByteBuffer bytes = littleEndian(FLOATS_AT_ONCE * Float.BYTES);
        try (var in = new DataInputStream(Files.newInputStream(file))) {
            in.skipNBytes(positions.get(name));
            for (int from = 0; from < values.length; from += FLOATS_AT_ONCE) {
                int count = Math.min(FLOATS_AT_ONCE, values.length - from);
                in.readFully(bytes.array(), bytes.arrayOffset(), count * Float.BYTES);
                bytes.asFloatBuffer().get(values, from, count);
            }
        }
        return values;
    }

    private static int elements(int[] shape) {
        return Math.toIntExact(FloatTensor.elements(shape));
    }

    private static IOException malformed(Path file, String what, Exception cause) {
        return new IOException(
                "File " + file + " is not a .safetensors file: " + what + ". Export or download it again.", cause);
    }

    private static ByteBuffer littleEndian(int capacity) {
        return ByteBuffer.allocate(capacity).order(ByteOrder.LITTLE_ENDIAN);
    }
}

package org.asyndgan.imaging.volume;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.TextFile;
import org.asyndgan.imaging.access.SizeLimits;
import org.asyndgan.imaging.space.Vector;

/** The key-value header of an NRRD or MetaImage file. */
final class TextHeader {

    private static final Pattern FIELD = Pattern.compile("([^#].*?)(:=|: |=)(.*)", Pattern.DOTALL);

    private final Path file;
    private final Map<String, String> fields = new HashMap<>();
    private int length;

    /** Reads up to and including the first line that matches {@code lastLine}, or to the end of the file. */
    TextHeader(Path file, String lastLine) throws IOException {
        this.file = file;
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            for (boolean isLast = false; !isLast; length++) {
                SizeLimits.requireExtraBytes(file, "its header", length);
                int next = in.read();
                if (next >= 0 && next != '\n') {
                    bytes.write(next);
                    continue;
                }
                String line = TextFile.withoutByteOrderMark(bytes.toString(StandardCharsets.UTF_8))
                        .strip();
                Matcher field = FIELD.matcher(line);
                if (field.matches()) {
                    // In NRRD, := marks a user's own key, which must not replace a field of that name.
                    boolean isOwnKey = field.group(2).equals(":=");
                    fields.merge(
                            key(field.group(1)),
                            field.group(3).strip(),
                            (earlier, later) -> isOwnKey ? earlier : later);
                }
                bytes.reset();
                isLast = next < 0 || line.matches(lastLine);
            }
        }
    }

    private static String key(String name) {
        return name.replace(" ", "").toLowerCase(Locale.ROOT);
    }

    /** Returns the value of the first field that is present. Case and spaces in names are ignored. */
    Optional<String> text(String... synonyms) {
        return Arrays.stream(synonyms)
                .flatMap(name -> Stream.ofNullable(fields.get(key(name))))
                .findFirst();
    }

    String required(String name) {
        return text(name).orElseThrow(() -> invalid("its header has no field \"" + name + "\""));
    }

    /** Returns the numbers of a field, padded with zeros to at least {@code count}. */
    Optional<double[]> numbers(int count, String... synonyms) {
        return text(synonyms).map(text -> parse(text, count));
    }

    int integer(String name, int otherwise) {
        return numbers(1, name).map(numbers -> (int) numbers[0]).orElse(otherwise);
    }

    double[] parse(String text, int count) {
        double[] numbers = Arrays.stream(text.split("[\\s,()]+"))
                .filter(word -> !word.isEmpty())
                .mapToDouble(word -> number(word, file))
                .toArray();
        return Arrays.copyOf(numbers, Math.max(count, numbers.length));
    }

    static double number(String word, Path file) {
        try {
            return word.matches("(?i)[+-]?(nan|inf)") ? Double.NaN : Double.parseDouble(word);
        } catch (NumberFormatException e) {
            throw VolumeFormat.invalid(file, "it contains text where a number is expected");
        }
    }

    /** Returns a field that names a file, which may have been written on Windows. */
    Optional<String> fileName(String name) {
        return text(name).map(path -> path.replace('\\', '/'));
    }

    /**
     * Locates the voxels.
     *
     * @param dataFile the name of the detached data file; empty if the data follows the header
     */
    VoxelData data(Optional<String> dataFile, VoxelData.Encoding encoding) throws IOException {
        if (dataFile.filter(name -> name.matches("LIST( .*)?|.*%\\d*d.* .*|.*\0.*"))
                .isPresent()) {
            throw invalid("its data is spread over several files; save it as one file");
        }
        return dataFile.isPresent()
                ? new VoxelData(file, beside(file, dataFile.get()), 0, encoding)
                : new VoxelData(file, file, length, encoding);
    }

    /** Finds a detached data file beside its header or, if the header is a link, beside the link's target. */
    static Path beside(Path header, String name) throws IOException {
        Path data = header.resolveSibling(name);
        return Files.exists(data) || !Files.isSymbolicLink(header)
                ? data
                : beside(header.resolveSibling(Files.readSymbolicLink(header)), name);
    }

    /**
     * Creates a volume whose channels are not yet separated.
     *
     * @param lengths the lengths of the two or three spatial axes
     * @param axes for each spatial axis, the step from one voxel to the next, in LPS and mm
     */
    Volume volume(double[] lengths, double[][] axes, double[] origin, boolean isPlaced, float[] voxels) {
        if (lengths.length < 2 || lengths.length > 3) {
            throw invalid("it has " + lengths.length + " spatial axes, but 2 or 3 are supported");
        }
        int[] size = {(int) lengths[0], (int) lengths[1], lengths.length > 2 ? (int) lengths[2] : 1};
        double[] through = lengths.length > 2 ? axes[2] : Vector.normal(axes[0], axes[1]);
        return Volume.of(
                file, Geometry.ofAxes(size, new double[][] {axes[0], axes[1], through}, origin), isPlaced, 0, voxels);
    }

    CodedException invalid(String why) {
        return VolumeFormat.invalid(file, why);
    }
}

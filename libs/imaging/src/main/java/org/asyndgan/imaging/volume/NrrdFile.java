package org.asyndgan.imaging.volume;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.asyndgan.imaging.volume.VolumeFiles.Segment;
import org.asyndgan.imaging.volume.VoxelData.Encoding;

/** Reads NRRD files with attached or detached data. One non-spatial axis may count channels or segment layers. */
final class NrrdFile implements VolumeFormat {

    /** The header ends with an empty line. */
    private static final String LAST_LINE = "";

    private static final Pattern DIRECTION = Pattern.compile("none|\\([^)]*\\)");
    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|[^\"\\s]+");
    private static final String SPACES =
            "|(ras|las|lps)t?|(right-anterior-superior|left-(anterior|posterior)-superior|scanner-xyz|3d-(right|left)-handed)(-time)?";

    @Override
    public String name() {
        return "NRRD";
    }

    @Override
    public Optional<String> baseName(Path entry) {
        return VolumeFormat.without("(\\.seg)?\\.(nrrd|nhdr)", entry);
    }

    @Override
    public Optional<String> dataFile(Path file) throws IOException {
        return new TextHeader(file, LAST_LINE).fileName("data file");
    }

    @Override
    public List<Segment> segments(Path file) throws IOException {
        return baseName(file).isPresent() ? SlicerSegments.in(new TextHeader(file, LAST_LINE), file) : List.of();
    }

    @Override
    public List<Volume> read(Path file, Use use) throws IOException {
        TextHeader header = new TextHeader(file, LAST_LINE);
        double[] sizes = header.parse(header.required("sizes"), 1);
        requireSupportedAxes(header, sizes.length);
        List<String> directions = DIRECTION
                .matcher(header.text("space directions").orElse(""))
                .results()
                .map(match -> match.group())
                .toList();
        boolean isPlaced = !directions.isEmpty();
        if (isPlaced && directions.size() != sizes.length) {
            throw header.invalid("it has " + sizes.length + " axes but " + directions.size() + " space directions");
        }
        if (Collections.frequency(directions, "none") > 1) {
            throw header.invalid("it has several axes that are not spatial; save one volume per file");
        }
        int list = listAxis(header, directions, sizes.length);
        int[] spatial =
                IntStream.range(0, sizes.length).filter(axis -> axis != list).toArray();
        double[] spacings = header.numbers(sizes.length, "spacings").orElse(new double[sizes.length]);
        double[][] axes = new double[spatial.length][3];
        for (int n = 0; n < Math.min(3, spatial.length); n++) {
            if (isPlaced) {
                axes[n] = toLps(header, file, directions.get(spatial[n]));
            } else {
                axes[n][n] = Math.abs(spacings[spatial[n]]) > 0
                        ? Math.abs(spacings[spatial[n]]) * unit(header, file, "units", spatial[n])
                        : 1;
            }
        }
        double[] grid = Arrays.stream(spatial).mapToDouble(axis -> sizes[axis]).toArray();
        return header.volume(
                        grid,
                        axes,
                        toLps(header, file, header.text("space origin").orElse("")),
                        isPlaced,
                        voxels(header, file, Volume.count(sizes, grid, use, file)))
                .channels(Volume.count(Arrays.copyOf(sizes, list), file));
    }

    private static void requireSupportedAxes(TextHeader header, int axes) {
        if (header.integer("dimension", axes) != axes) {
            throw header.invalid(
                    "its dimension is " + header.required("dimension") + ", but it has " + axes + " sizes");
        }
        if (header.text("kinds").orElse("").matches("(?i).*\\bcomplex\\b.*")) {
            throw header.invalid("its voxels are complex numbers; save their magnitude");
        }
        if (!space(header).matches(SPACES)) {
            throw header.invalid("its space is " + space(header) + "; save it in left-posterior-superior");
        }
    }

    private static String space(TextHeader header) {
        return header.text("space").orElse("").toLowerCase(Locale.ROOT).replace(' ', '-');
    }

    /** One of the units in a field, in mm. */
    private static double unit(TextHeader header, Path file, String field, int index) {
        return QUOTED.matcher(header.text(field).orElse(""))
                .results()
                .skip(index)
                .findFirst()
                .map(word -> LengthUnit.millimetres(word.group().replace("\"", ""), file))
                .orElse(1.0);
    }

    /** Returns the axis that counts channels, or an index after the last axis if there is none. */
    private static int listAxis(TextHeader header, List<String> directions, int axes) {
        String[] kinds = header.text("kinds").orElse("").split("\\s+", -1);
        return IntStream.range(0, axes)
                .filter(axis -> directions.isEmpty()
                        ? kinds.length == axes && !kinds[axis].matches("domain|space|none|\\?+")
                        : directions.get(axis).equals("none"))
                .findFirst()
                .orElse(Math.min(3, axes));
    }

    /** Converts a vector to LPS and mm. As in ITK, a space without anatomical directions counts as LPS. */
    private static double[] toLps(TextHeader header, Path file, String vector) {
        String space = space(header);
        double[] stored = header.parse(vector, 3);
        double[] xyz = IntStream.range(0, 3)
                .mapToDouble(n -> stored[n] == 0 ? 0 : stored[n] * unit(header, file, "space units", n))
                .toArray();
        return new double[] {
            space.matches("(ras|right-anterior).*") ? -xyz[0] : xyz[0],
            space.matches("([rl]as|(right|left)-anterior).*") ? -xyz[1] : xyz[1],
            xyz[2]
        };
    }

    private static float[] voxels(TextHeader header, Path file, int count) throws IOException {
        String name = header.required("encoding").toLowerCase(Locale.ROOT);
        Encoding encoding = switch (name) {
            case "raw" -> Encoding.RAW;
            case "gzip", "gz", "bzip2", "bz2" -> Encoding.COMPRESSED;
            case "ascii", "text", "txt" -> Encoding.TEXT;
            default -> throw header.invalid("its encoding is " + name + "; save it as raw, gzip, bzip2 or ascii");
        };
        return header.data(header.fileName("data file"), encoding)
                .afterLines(header.integer("line skip", 0))
                .read(
                        header.integer("byte skip", 0),
                        VoxelType.of(header.required("type"), file),
                        header.text("endian").orElse("").equalsIgnoreCase("big")
                                ? ByteOrder.BIG_ENDIAN
                                : ByteOrder.LITTLE_ENDIAN,
                        count,
                        1,
                        0);
    }
}

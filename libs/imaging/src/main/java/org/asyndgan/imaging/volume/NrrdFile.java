package org.asyndgan.imaging.volume;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.asyndgan.imaging.volume.TextHeader.Encoding;
import org.asyndgan.imaging.volume.VolumeFiles.Segment;

/** Reads NRRD files with attached or detached data. One non-spatial axis may count channels or segment layers. */
final class NrrdFile implements VolumeFormat {

    /** The header ends with an empty line. */
    private static final String LAST_LINE = "";

    private static final Pattern DIRECTION = Pattern.compile("none|\\([^)]*\\)");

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
        return new TextHeader(file, LAST_LINE).text("data file");
    }

    @Override
    public List<Segment> segments(Path file) throws IOException {
        return baseName(file).isPresent() ? SlicerSegments.in(new TextHeader(file, LAST_LINE), file) : List.of();
    }

    @Override
    public List<Volume> read(Path file, Use use) throws IOException {
        TextHeader header = new TextHeader(file, LAST_LINE);
        double[] sizes = header.parse(header.required("sizes"), 1);
        List<String> directions = DIRECTION
                .matcher(header.text("space directions").orElse(""))
                .results()
                .map(match -> match.group())
                .toList();
        boolean isPlaced = !directions.isEmpty();
        if (isPlaced && directions.size() != sizes.length) {
            throw header.invalid("it has " + sizes.length + " axes but " + directions.size() + " space directions");
        }
        int list = listAxis(header, directions, sizes.length);
        int[] spatial =
                IntStream.range(0, sizes.length).filter(axis -> axis != list).toArray();
        double[] spacings = header.numbers(sizes.length, "spacings").orElse(new double[sizes.length]);
        double[][] axes = new double[spatial.length][3];
        for (int n = 0; n < Math.min(3, spatial.length); n++) {
            if (isPlaced) {
                axes[n] = toLps(header, directions.get(spatial[n]));
            } else {
                axes[n][n] = Math.abs(spacings[spatial[n]]) > 0 ? Math.abs(spacings[spatial[n]]) : 1;
            }
        }
        double[] grid = Arrays.stream(spatial).mapToDouble(axis -> sizes[axis]).toArray();
        return header.volume(
                        grid,
                        axes,
                        toLps(header, header.text("space origin").orElse("")),
                        isPlaced,
                        voxels(header, file, Volume.count(sizes, grid, use, file)))
                .channels(Volume.count(Arrays.copyOf(sizes, list), file));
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

    /** Converts a vector to LPS. As in ITK, a space without anatomical directions counts as LPS. */
    private static double[] toLps(TextHeader header, String vector) {
        String space = header.text("space").orElse("").toLowerCase(Locale.ROOT);
        double[] xyz = header.parse(vector, 3);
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
            case "gzip", "gz" -> Encoding.COMPRESSED;
            case "ascii", "text", "txt" -> Encoding.TEXT;
            default -> throw header.invalid("its encoding is " + name + "; save it as raw, gzip or ascii");
        };
        if (header.integer("line skip", 0) != 0) {
            throw header.invalid("\"line skip\" is not supported; save it as one .nrrd file");
        }
        return header.voxels(
                header.text("data file"),
                encoding,
                header.integer("byte skip", 0),
                VoxelType.of(header.required("type"), file),
                header.text("endian").orElse("").equalsIgnoreCase("big"),
                count);
    }
}

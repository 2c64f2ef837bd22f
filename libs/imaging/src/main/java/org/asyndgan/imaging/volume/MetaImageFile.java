package org.asyndgan.imaging.volume;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.asyndgan.imaging.space.Vector;
import org.asyndgan.imaging.volume.VolumeFiles.Segment;
import org.asyndgan.imaging.volume.VoxelData.Encoding;

/** Reads MetaImage files. As in ITK, the default position is the origin, with the identity as direction. */
final class MetaImageFile implements VolumeFormat {

    private static final String LAST_LINE = "ElementDataFile\\s*=.*";

    @Override
    public String name() {
        return "MetaImage";
    }

    @Override
    public Optional<String> baseName(Path entry) {
        return VolumeFormat.without("\\.mh[ad]", entry);
    }

    @Override
    public Optional<String> dataFile(Path file) throws IOException {
        TextHeader header = new TextHeader(file, LAST_LINE);
        header.required("ElementDataFile");
        return header.fileName("ElementDataFile").filter(name -> !name.equalsIgnoreCase("LOCAL"));
    }

    @Override
    public List<Segment> segments(Path file) throws IOException {
        return baseName(file).isPresent() ? SlicerSegments.in(new TextHeader(file, LAST_LINE), file) : List.of();
    }

    @Override
    public List<Volume> read(Path file, Use use) throws IOException {
        TextHeader header = new TextHeader(file, LAST_LINE);
        String object = header.text("ObjectType").orElse("Image");
        if (!object.equalsIgnoreCase("Image")) {
            throw header.invalid("it holds an object of type " + object + ", and not an image");
        }
        double unit = LengthUnit.millimetres(header.text("DistanceUnits").orElse(""), file);
        double[] sizes = header.parse(header.required("DimSize"), 1);
        int rank = sizes.length;
        if (header.integer("NDims", rank) != rank) {
            throw header.invalid("its NDims is " + header.required("NDims") + ", but it has " + rank + " sizes");
        }
        int components = header.integer("ElementNumberOfChannels", 1);
        if (rank > (components > 1 ? 3 : 4)) {
            throw header.invalid("it has " + rank + " axes of " + components + " components; save one volume per file");
        }
        int spatial = Math.min(3, rank);
        Optional<double[]> spacing = header.numbers(rank, "ElementSpacing", "ElementSize");
        Optional<double[]> matrix = header.numbers(rank * rank, "TransformMatrix", "Rotation", "Orientation");
        double[][] axes = new double[spatial][3];
        for (int n = 0; n < spatial; n++) {
            for (int c = 0; c < spatial; c++) {
                double cosine = matrix.isPresent() ? matrix.get()[n * rank + c] : n == c ? 1 : 0;
                axes[n][c] = cosine * unit * (spacing.isPresent() ? spacing.get()[n] : 1);
            }
        }
        double[] lengths = Arrays.copyOf(sizes, rank + 1);
        lengths[rank] = components;
        double[] grid = Arrays.copyOf(sizes, spatial);
        float[] voxels = voxels(header, file, Volume.count(lengths, grid, use, file));
        double[] origin = header.numbers(3, "Offset", "Position", "Origin").orElse(new double[3]);
        return header.volume(grid, axes, Vector.plus(new double[3], unit, origin), true, voxels)
                .channels(components > 1 ? 1 : Volume.count(grid, file));
    }

    private float[] voxels(TextHeader header, Path file, int count) throws IOException {
        boolean isText = header.text("BinaryData").isPresent() && !isTrue(header, "BinaryData");
        Encoding encoding =
                isText ? Encoding.TEXT : isTrue(header, "CompressedData") ? Encoding.COMPRESSED : Encoding.RAW;
        VoxelData data = header.data(dataFile(file), encoding);
        // As in ITK, this counts from the start of the file, even if that holds the header.
        int start = header.integer("HeaderSize", 0);
        if (start > 0 && start < data.start()) {
            throw header.invalid("its HeaderSize of " + start + " points inside the header; remove that line");
        }
        return (start > 0 ? data.at(start) : data)
                .read(
                        Math.min(0, start),
                        VoxelType.of(header.required("ElementType"), file),
                        isTrue(header, "BinaryDataByteOrderMSB", "ElementByteOrderMSB")
                                ? ByteOrder.BIG_ENDIAN
                                : ByteOrder.LITTLE_ENDIAN,
                        count,
                        header.numbers(1, "ElementToIntensityFunctionSlope")
                                .map(slope -> slope[0])
                                .filter(slope -> slope != 0)
                                .orElse(1.0),
                        header.numbers(1, "ElementToIntensityFunctionOffset")
                                .map(offset -> offset[0])
                                .orElse(0.0));
    }

    private static boolean isTrue(TextHeader header, String... synonyms) {
        return header.text(synonyms).orElse("").matches("[Tt1].*");
    }
}

package org.asyndgan.imaging.volume;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.asyndgan.imaging.volume.TextHeader.Encoding;
import org.asyndgan.imaging.volume.VolumeFiles.Segment;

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
        return Optional.of(new TextHeader(file, LAST_LINE).required("ElementDataFile"))
                .filter(name -> !name.equalsIgnoreCase("LOCAL"));
    }

    @Override
    public List<Segment> segments(Path file) throws IOException {
        return baseName(file).isPresent() ? SlicerSegments.in(new TextHeader(file, LAST_LINE), file) : List.of();
    }

    @Override
    public List<Volume> read(Path file, Use use) throws IOException {
        TextHeader header = new TextHeader(file, LAST_LINE);
        double[] sizes = header.parse(header.required("DimSize"), 1);
        int rank = sizes.length;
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
                axes[n][c] = cosine * (spacing.isPresent() ? spacing.get()[n] : 1);
            }
        }
        double[] lengths = Arrays.copyOf(sizes, rank + 1);
        lengths[rank] = components;
        double[] grid = Arrays.copyOf(sizes, spatial);
        boolean isText = header.text("BinaryData").isPresent() && !isTrue(header, "BinaryData");
        float[] voxels = header.voxels(
                dataFile(file),
                isText ? Encoding.TEXT : isTrue(header, "CompressedData") ? Encoding.COMPRESSED : Encoding.RAW,
                header.integer("HeaderSize", 0),
                VoxelType.of(header.required("ElementType"), file),
                isTrue(header, "BinaryDataByteOrderMSB", "ElementByteOrderMSB"),
                Volume.count(lengths, grid, use, file));
        double[] origin = header.numbers(3, "Offset", "Position", "Origin").orElse(new double[3]);
        return header.volume(grid, axes, Arrays.copyOf(origin, 3), true, voxels)
                .channels(components > 1 ? 1 : Volume.count(grid, file));
    }

    private static boolean isTrue(TextHeader header, String... synonyms) {
        return header.text(synonyms).orElse("").matches("[Tt1].*");
    }
}

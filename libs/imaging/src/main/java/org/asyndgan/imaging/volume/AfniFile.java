package org.asyndgan.imaging.volume;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.asyndgan.imaging.access.SizeLimits;

/** Reads AFNI's data sets: a text header {@code .HEAD}, with its voxels in a file {@code .BRIK}. Sub-bricks count channels. */
final class AfniFile implements VolumeFormat {

    private static final String DATA = "brik";
    private static final Map<Double, VoxelType> TYPES =
            Map.of(0.0, VoxelType.UINT8, 1.0, VoxelType.INT16, 2.0, VoxelType.INT32, 3.0, VoxelType.FLOAT32);

    @Override
    public String name() {
        return "AFNI";
    }

    @Override
    public Optional<String> baseName(Path entry) {
        return VolumeFormat.without("\\.head", entry);
    }

    @Override
    public Optional<String> dataFile(Path file) throws IOException {
        return Optional.of(VoxelData.nameBeside(file, DATA));
    }

    @Override
    public boolean isDataFile(Path entry) {
        return VolumeFormat.without("\\.brik(\\.gz)?", entry).isPresent();
    }

    @Override
    public List<Volume> read(Path file, Use use) throws IOException {
        SizeLimits.requireExtraBytes(file, "its header", Files.size(file));
        var header = new Attributes(file, Files.readString(file, StandardCharsets.ISO_8859_1));
        double[] lengths = Arrays.copyOf(header.required("DATASET_DIMENSIONS", 3), 4);
        lengths[3] = header.required("DATASET_RANK", 2)[1];
        int count = Volume.count(lengths, Arrays.copyOf(lengths, 3), use, file);
        int run = count / (int) lengths[3];
        double[] types =
                Arrays.stream(header.required("BRICK_TYPES", 1)).distinct().toArray();
        if (types.length > 1 || !TYPES.containsKey(types[0])) {
            throw VolumeFormat.invalid(
                    file, "its BRICK_TYPES are " + Arrays.toString(types) + "; convert it with 3dAFNItoNIFTI -float");
        }
        // The rows of an affine to LPS.
        double[] affine = header.required("IJK_TO_DICOM_REAL", 12);
        double[][] columns = new double[4][];
        Arrays.setAll(columns, n -> new double[] {affine[n], affine[4 + n], affine[8 + n]});
        ByteOrder order =
                header.text("BYTEORDER_STRING").contains("MSB_FIRST") ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;
        float[] voxels = VoxelData.beside(file, DATA).read(0, TYPES.get(types[0]), order, count, 1, 0);
        // A factor of 0 means that a sub-brick is not scaled.
        double[] factors = Arrays.copyOf(header.numbers("BRICK_FLOAT_FACS"), count / run);
        for (int i = 0; i < count; i++) {
            voxels[i] = factors[i / run] > 0 ? (float) (voxels[i] * factors[i / run]) : voxels[i];
        }
        int[] size = {(int) lengths[0], (int) lengths[1], (int) lengths[2]};
        Geometry geometry = Geometry.ofAxes(size, Arrays.copyOf(columns, 3), columns[3]);
        return Volume.of(file, geometry, true, factors[0] % 1 == 0 ? 0 : factors[0] / 2, voxels)
                .channels(run);
    }

    /** Each attribute has the lines {@code type =}, {@code name =} and {@code count =}, and then its values. */
    private record Attributes(Path file, String content) {

        String text(String name) {
            Matcher attribute = Pattern.compile(
                            "(?ms)^ *name *= *" + name + "\\s+count *= *\\d+(.*?)(?=^ *type *=|\\z)")
                    .matcher(content);
            return attribute.find() ? attribute.group(1) : "";
        }

        double[] numbers(String name) {
            return Pattern.compile("\\S+")
                    .matcher(text(name))
                    .results()
                    .mapToDouble(word -> TextHeader.number(word.group(), file))
                    .toArray();
        }

        double[] required(String name, int count) {
            double[] numbers = numbers(name);
            if (numbers.length < count) {
                throw VolumeFormat.invalid(
                        file, "its header has no complete attribute " + name + "; convert it with 3dAFNItoNIFTI");
            }
            return numbers;
        }
    }
}

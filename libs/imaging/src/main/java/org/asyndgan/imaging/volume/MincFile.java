package org.asyndgan.imaging.volume;

import io.jhdf.HdfFile;
import io.jhdf.api.Dataset;
import io.jhdf.api.Node;
import io.jhdf.object.datatype.FixedPoint;
import java.io.IOException;
import java.lang.reflect.Array;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.imaging.space.Vector;

/**
 * Reads MINC 2, which is HDF5 with positions in RAS. One axis that is not spatial may count channels.
 *
 * <p>Integers are scaled linearly, from their valid range to the {@code image-min} and {@code image-max} of their slice.
 */
final class MincFile implements VolumeFormat {

    private static final String IMAGE = "/minc-2.0/image/0/image";
    private static final String DIMENSIONS = "/minc-2.0/dimensions/";
    private static final List<String> SPATIAL = List.of("xspace", "yspace", "zspace");

    @Override
    public String name() {
        return "MINC 2";
    }

    @Override
    public Optional<String> baseName(Path entry) {
        return VolumeFormat.without("\\.mnc", entry);
    }

    @Override
    public List<Volume> read(Path file, Use use) throws IOException {
        if (new String(VolumeFiles.firstBytes(file, 3), StandardCharsets.US_ASCII).equals("CDF")) {
            throw VolumeFormat.invalid(file, "it is MINC 1; convert it with mincconvert -2, or to NIfTI");
        }
        try (var hdf = new HdfFile(file)) {
            return read(hdf, file, use);
        } catch (CodedException e) {
            throw e;
        } catch (RuntimeException _) {
            // The library reports damage by many kinds of unchecked exceptions.
            throw VolumeFormat.invalid(file, "it is damaged, or is not MINC 2");
        }
    }

    private static List<Volume> read(HdfFile hdf, Path file, Use use) {
        Dataset image = hdf.getDatasetByPath(IMAGE);
        // HDF5 lists the fastest axis last.
        List<String> names = List.of(text(image, "dimorder").split(",", -1)).reversed();
        int[] dimensions = image.getDimensions();
        double[] lengths = IntStream.range(0, dimensions.length)
                .mapToDouble(n -> dimensions[dimensions.length - 1 - n])
                .toArray();
        List<String> spatial = names.stream().filter(SPATIAL::contains).toList();
        if (spatial.size() != 3 || names.size() != lengths.length || names.size() > 4) {
            throw VolumeFormat.invalid(
                    file, "its axes are " + names + ", but it needs " + SPATIAL + " and at most one more");
        }
        int[] size = spatial.stream()
                .mapToInt(name -> (int) lengths[names.indexOf(name)])
                .toArray();
        int count = Volume.count(lengths, Arrays.stream(size).asDoubleStream().toArray(), use, file);
        Geometry geometry = geometry(hdf, file, spatial, size);
        IntToDoubleFunction stored = values(image.getDataFlat());
        float[] voxels = new float[count];
        Scale scale = Scale.of(hdf, image, file);
        for (int i = 0; i < count; i++) {
            voxels[i] = (float) scale.real(stored.applyAsDouble(i), i / (count / scale.min().length));
        }
        int spatialFirst = (int) names.stream().takeWhile(SPATIAL::contains).count();
        return Volume.of(file, geometry, true, scale.rounding(), voxels)
                .channels(Volume.count(Arrays.copyOf(lengths, spatialFirst), file));
    }

    private static Geometry geometry(HdfFile hdf, Path file, List<String> spatial, int[] size) {
        double[][] axes = new double[3][];
        double[] origin = new double[3];
        for (int n = 0; n < 3; n++) {
            Node axis = hdf.getByPath(DIMENSIONS + spatial.get(n));
            if (text(axis, "spacing").startsWith("irregular")) {
                throw VolumeFormat.invalid(file, "its " + spatial.get(n) + " is irregularly spaced; resample it");
            }
            double[] own = new double[3];
            own[SPATIAL.indexOf(spatial.get(n))] = 1;
            double[] ras = numbers(axis, "direction_cosines", own);
            double unit = LengthUnit.millimetres(text(axis, "units"), file);
            double[] lps = {-unit * ras[0], -unit * ras[1], unit * ras[2]};
            axes[n] = Vector.plus(new double[3], numbers(axis, "step", 1)[0], lps);
            origin = Vector.plus(origin, numbers(axis, "start", 0)[0], lps);
        }
        return Geometry.ofAxes(size, axes, origin);
    }

    private static String text(Node node, String attribute) {
        return node.getAttributes().containsKey(attribute)
                ? node.getAttribute(attribute).getData().toString()
                : "";
    }

    private static double[] numbers(Node node, String attribute, double... otherwise) {
        return node.getAttributes().containsKey(attribute)
                ? IntStream.range(0, otherwise.length)
                        .mapToDouble(values(node.getAttribute(attribute).getData()))
                        .toArray()
                : otherwise;
    }

    /** The library widens unsigned integers. */
    private static IntToDoubleFunction values(Object data) {
        return switch (data) {
            case Number scalar -> _ -> scalar.doubleValue();
            case byte[] array -> i -> array[i];
            case short[] array -> i -> array[i];
            case int[] array -> i -> array[i];
            case float[] array -> i -> array[i];
            default -> i -> Array.getDouble(data, i);
        };
    }

    /** Maps the stored range from {@code low} to {@code high} to a real one for each block of voxels. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Scale(double low, double high, double[] min, double[] max) {

        static Scale of(HdfFile hdf, Dataset image, Path file) {
            if (!(image.getDataType() instanceof FixedPoint type)) {
                return new Scale(0, 1, new double[] {0}, new double[] {1});
            }
            double levels = Math.pow(2, Byte.SIZE * type.getSize());
            double lowest = type.isSigned() ? -levels / 2 : 0;
            double[] valid = numbers(image, "valid_range", lowest, lowest + levels - 1);
            Arrays.sort(valid);
            return new Scale(valid[0], valid[1], limits(hdf, "-min", image, file), limits(hdf, "-max", image, file));
        }

        private static double[] limits(HdfFile hdf, String suffix, Dataset image, Path file) {
            Dataset limits = hdf.getDatasetByPath(IMAGE + suffix);
            int[] shape = limits.getDimensions();
            if (shape.length > 0
                    && !(text(image, "dimorder").startsWith(text(limits, "dimorder"))
                            && Arrays.equals(shape, Arrays.copyOf(image.getDimensions(), shape.length)))) {
                throw VolumeFormat.invalid(
                        file, "its image" + suffix + " does not follow its slowest axes; convert it to NIfTI");
            }
            return IntStream.range(0, Math.max(1, (int) limits.getSize()))
                    .mapToDouble(values(shape.length == 0 ? limits.getData() : limits.getDataFlat()))
                    .toArray();
        }

        double real(double stored, int block) {
            return min[block] + (stored - low) * (max[block] - min[block]) / (high - low);
        }

        double rounding() {
            return IntStream.range(0, min.length)
                    .mapToDouble(block -> Math.abs((max[block] - min[block]) / (high - low)))
                    .map(step -> step % 1 == 0 ? 0 : step / 2)
                    .max()
                    .orElseThrow();
        }
    }
}

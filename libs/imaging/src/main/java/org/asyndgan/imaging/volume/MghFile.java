package org.asyndgan.imaging.volume;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.imaging.space.Vector;

/** Reads FreeSurfer's MGH files, which are big endian and in RAS. Their frames count channels. */
final class MghFile implements VolumeFormat {

    private static final int HEADER_BYTES = 284;
    private static final int SIZE_AT = 4;
    private static final int TYPE_AT = 20;
    private static final int IS_PLACED_AT = 28;

    /** The spacings [3], the direction of each axis [3][3], and the position of the voxel at half the size [3]. */
    private static final int GRID_AT = 30;

    private static final Map<Integer, VoxelType> TYPES = Map.of(
            0, VoxelType.UINT8, 1, VoxelType.INT32, 3, VoxelType.FLOAT32, 4, VoxelType.INT16, 10, VoxelType.UINT16);

    @Override
    public String name() {
        return "MGH";
    }

    @Override
    public Optional<String> baseName(Path entry) {
        return VolumeFormat.without("\\.(mgz|mgh(\\.gz)?)", entry);
    }

    @Override
    public List<Volume> read(Path file, Use use) throws IOException {
        try (InputStream in = NiftiFile.open(file)) {
            ByteBuffer header = ByteBuffer.wrap(VoxelType.exactly(in, HEADER_BYTES));
            if (header.getInt(0) != 1) {
                throw VolumeFormat.invalid(file, "it has no MGH header of version 1");
            }
            VoxelType type = TYPES.get(header.getInt(TYPE_AT));
            if (type == null) {
                throw VolumeFormat.invalid(
                        file,
                        "its voxels are of the MGH type " + header.getInt(TYPE_AT)
                                + "; save them as integers or floats");
            }
            int[] size = IntStream.range(0, 4)
                    .map(n -> header.getInt(SIZE_AT + n * Integer.BYTES))
                    .toArray();
            double[] lengths = Arrays.stream(size).asDoubleStream().toArray();
            int count = Volume.count(lengths, Arrays.copyOf(lengths, 3), use, file);
            float[] voxels = type.read(file, in, ByteOrder.BIG_ENDIAN, count, 1, 0);
            boolean isPlaced = header.getShort(IS_PLACED_AT) > 0;
            int[] grid = Arrays.copyOf(size, 3);
            return Volume.of(
                            file,
                            isPlaced ? geometry(header, grid) : Geometry.ofPlane(Plane.AXIAL, grid, 1, 1, 1),
                            isPlaced,
                            0,
                            voxels)
                    .channels(count / size[3]);
        }
    }

    private static Geometry geometry(ByteBuffer header, int[] size) {
        double[][] axes = new double[3][];
        double[] origin = toLps(header, 12);
        for (int n = 0; n < 3; n++) {
            axes[n] = Vector.plus(new double[3], header.getFloat(GRID_AT + n * Float.BYTES), toLps(header, 3 + 3 * n));
            origin = Vector.plus(origin, -size[n] / 2.0, axes[n]);
        }
        return Geometry.ofAxes(size, axes, origin);
    }

    private static double[] toLps(ByteBuffer header, int first) {
        return IntStream.range(0, 3)
                .mapToDouble(n -> (n < 2 ? -1 : 1) * header.getFloat(GRID_AT + (first + n) * Float.BYTES))
                .toArray();
    }
}

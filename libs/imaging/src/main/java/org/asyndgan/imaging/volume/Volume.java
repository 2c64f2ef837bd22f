package org.asyndgan.imaging.volume;

import java.nio.FloatBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.asyndgan.base.ChannelLimit;
import org.asyndgan.imaging.access.SizeLimits;
import org.asyndgan.imaging.volume.VolumeFormat.Use;

/**
 * The voxels and geometry of one channel of a file or DICOM series.
 *
 * @param geometry the voxel grid; if the file has no position, it follows the storage order
 * @param isPlaced whether the file has position and orientation
 * @param sliceAxis the acquisition's slice axis
 * @param isInverted whether the smallest value is shown white
 * @param rounding the largest quantisation error of the stored values
 * @param chunks the values in any unit, with NaN for missing ones; i varies fastest, then j, then k. They are in one array, or
 *     in one for each k
 * @param remarks warnings for the user
 */
@SuppressWarnings("ArrayRecordComponent") // handed from reader to writer, never compared
record Volume(
        Geometry geometry,
        boolean isPlaced,
        int sliceAxis,
        boolean isInverted,
        double rounding,
        float[][] chunks,
        List<String> remarks) {

    Volume(
            Geometry geometry,
            boolean isPlaced,
            int sliceAxis,
            boolean isInverted,
            double rounding,
            float[] voxels,
            List<String> remarks) {
        this(geometry, isPlaced, sliceAxis, isInverted, rounding, new float[][] {voxels}, remarks);
    }

    /** All values in one array. It is a new copy if there are several chunks. */
    float[] voxels() {
        if (chunks.length == 1) {
            return chunks[0];
        }
        FloatBuffer all = FloatBuffer.allocate(chunks.length * chunks[0].length);
        Arrays.stream(chunks).forEach(all::put);
        return all.array();
    }

    /** Creates a volume whose slice axis is inferred; fails with ADG-206 if the grid is singular or not finite. */
    static Volume of(Path file, Geometry geometry, boolean isPlaced, double rounding, float[] voxels) {
        if (!geometry.isProper()) {
            throw VolumeFormat.invalid(file, "its spacing, directions or origin are invalid");
        }
        return new Volume(geometry, isPlaced, isPlaced ? geometry.sliceAxis() : 2, false, rounding, voxels, List.of());
    }

    /** Returns the product of a header's axis lengths; fails with ADG-206 if they are invalid or too large. */
    static int count(double[] lengths, Path file) {
        if (!Arrays.stream(lengths).allMatch(length -> length >= 1 && length % 1 == 0)) {
            throw VolumeFormat.invalid(file, "its axes have the invalid lengths " + Arrays.toString(lengths));
        }
        return SizeLimits.voxels(file, lengths);
    }

    /**
     * Like {@link #count(double[], Path)}, and also fails for an image with too many channels, before any is read.
     *
     * @param spatial the lengths of the axes that do not count channels
     */
    static int count(double[] lengths, double[] spatial, Use use, Path file) {
        int count = count(lengths, file);
        int channels = count / count(spatial, file);
        if (use == Use.IMAGE && channels > ChannelLimit.MAX) {
            throw VolumeFormat.invalid(
                    file,
                    "it holds " + channels + " volumes, but at most " + ChannelLimit.MAX
                            + " channels are supported; split a series into one volume per file");
        }
        return count;
    }

    /** Separates the channels of voxels that were read in file order, where they alternate every {@code run} values. */
    List<Volume> channels(int run) {
        float[] voxels = voxels();
        int length = geometry.size(0) * geometry.size(1) * geometry.size(2);
        int count = voxels.length / length;
        List<Volume> channels = new ArrayList<>();
        for (int c = 0; c < count; c++) {
            float[] channel = count == 1 ? voxels : new float[length];
            for (int at = 0; count > 1 && at < length; at += run) {
                System.arraycopy(voxels, at * count + c * run, channel, at, run);
            }
            channels.add(new Volume(geometry, isPlaced, sliceAxis, isInverted, rounding, channel, remarks));
        }
        return channels;
    }

    /**
     * Extracts one slice, or returns the chunk that is that slice.
     *
     * @param order maps columns, rows and slices to i, j and k
     * @return [rows · columns], row-major
     */
    float[] slice(AxisOrder order, int z) {
        boolean isChunked = chunks.length > 1;
        int[] chunkStride = {0, 0, isChunked ? 1 : 0};
        int[] stride = {1, geometry.size(0), isChunked ? 0 : geometry.size(0) * geometry.size(1)};
        int[] size = new int[3];
        int[] chunkStep = new int[3];
        int[] step = new int[3];
        int firstChunk = 0;
        int first = 0;
        for (int n = 0; n < 3; n++) {
            int axis = order.axis(n);
            int sign = order.isReversed(n) ? -1 : 1;
            size[n] = geometry.size(axis);
            chunkStep[n] = sign * chunkStride[axis];
            step[n] = sign * stride[axis];
            int start = (order.isReversed(n) ? size[n] - 1 : 0) + (n == 2 ? sign * z : 0);
            firstChunk += start * chunkStride[axis];
            first += start * stride[axis];
        }
        if (isChunked && order.axis(0) == 0 && order.axis(1) == 1 && step[0] > 0 && step[1] > 0) {
            return chunks[firstChunk];
        }
        float[] slice = new float[size[0] * size[1]];
        for (int y = 0; y < size[1]; y++) {
            int chunk = firstChunk + y * chunkStep[1];
            int from = first + y * step[1];
            if (step[0] == 1) {
                System.arraycopy(chunks[chunk], from, slice, y * size[0], size[0]);
            } else {
                for (int x = 0; x < size[0]; x++) {
                    slice[y * size[0] + x] = chunks[chunk + x * chunkStep[0]][from + x * step[0]];
                }
            }
        }
        return slice;
    }
}

package org.asyndgan.imaging.volume;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.asyndgan.base.ChannelLimit;
import org.asyndgan.imaging.volume.VolumeFormat.Use;

/**
 * The voxels and geometry of one channel of a file or DICOM series.
 *
 * @param geometry the voxel grid; if the file has no position, it follows the storage order
 * @param isPlaced whether the file has position and orientation
 * @param sliceAxis the acquisition's slice axis
 * @param isInverted whether the smallest value is shown white
 * @param rounding the largest quantisation error of the stored values
 * @param voxels the values in any unit, with NaN for missing ones; i varies fastest, then j, then k
 * @param remarks warnings for the user
 */
@SuppressWarnings("ArrayRecordComponent") // handed from reader to writer, never compared
record Volume(
        Geometry geometry,
        boolean isPlaced,
        int sliceAxis,
        boolean isInverted,
        double rounding,
        float[] voxels,
        List<String> remarks) {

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
     * Extracts one slice.
     *
     * @param order maps columns, rows and slices to i, j and k
     * @return [rows · columns], row-major
     */
    float[] slice(AxisOrder order, int z) {
        int[] stride = {1, geometry.size(0), geometry.size(0) * geometry.size(1)};
        int[] size = new int[3];
        int[] step = new int[3];
        int first = 0;
        for (int n = 0; n < 3; n++) {
            int axis = order.axis(n);
            size[n] = geometry.size(axis);
            step[n] = order.isReversed(n) ? -stride[axis] : stride[axis];
            first += order.isReversed(n) ? (size[n] - 1) * stride[axis] : 0;
        }
        float[] slice = new float[size[0] * size[1]];
        for (int y = 0; y < size[1]; y++) {
            for (int x = 0; x < size[0]; x++) {
                slice[y * size[0] + x] = voxels[first + x * step[0] + y * step[1] + z * step[2]];
            }
        }
        return slice;
    }
}

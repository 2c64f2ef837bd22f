package org.asyndgan.imaging.volume;

import java.nio.ByteBuffer;
import java.util.stream.IntStream;

/** The header fields of nifti1.h and nifti2.h: element count, then offset and type in NIfTI-1 and in NIfTI-2. */
enum NiftiField {
    DIM_INFO(1, 39, VoxelType.INT8, 524, VoxelType.INT8),
    DIM(8, 40, VoxelType.INT16, 16, VoxelType.INT64),
    /** The fields intent_p1 to intent_p3. */
    INTENT_P(3, 56, VoxelType.FLOAT32, 80, VoxelType.FLOAT64),
    INTENT_CODE(1, 68, VoxelType.INT16, 504, VoxelType.INT32),
    DATATYPE(1, 70, VoxelType.INT16, 12, VoxelType.INT16),
    BITPIX(1, 72, VoxelType.INT16, 14, VoxelType.INT16),
    PIXDIM(8, 76, VoxelType.FLOAT32, 104, VoxelType.FLOAT64),
    VOX_OFFSET(1, 108, VoxelType.FLOAT32, 168, VoxelType.INT64),
    SCL_SLOPE(1, 112, VoxelType.FLOAT32, 176, VoxelType.FLOAT64),
    SCL_INTER(1, 116, VoxelType.FLOAT32, 184, VoxelType.FLOAT64),
    XYZT_UNITS(1, 123, VoxelType.INT8, 500, VoxelType.INT32),
    CAL_MAX(1, 124, VoxelType.FLOAT32, 192, VoxelType.FLOAT64),
    CAL_MIN(1, 128, VoxelType.FLOAT32, 200, VoxelType.FLOAT64),
    DESCRIP(80, 148, VoxelType.INT8, 240, VoxelType.INT8),
    AUX_FILE(24, 228, VoxelType.INT8, 320, VoxelType.INT8),
    QFORM_CODE(1, 252, VoxelType.INT16, 344, VoxelType.INT32),
    SFORM_CODE(1, 254, VoxelType.INT16, 348, VoxelType.INT32),
    /** The fields quatern_b to quatern_d, followed by qoffset_x to qoffset_z. */
    QUATERN(6, 256, VoxelType.FLOAT32, 352, VoxelType.FLOAT64),
    /** The fields srow_x to srow_z. */
    SROW(12, 280, VoxelType.FLOAT32, 400, VoxelType.FLOAT64),
    INTENT_NAME(16, 328, VoxelType.INT8, 508, VoxelType.INT8);

    private final int count;
    private final int offset1;
    private final VoxelType type1;
    private final int offset2;
    private final VoxelType type2;

    NiftiField(int count, int offset1, VoxelType type1, int offset2, VoxelType type2) {
        this.count = count;
        this.offset1 = offset1;
        this.type1 = type1;
        this.offset2 = offset2;
        this.type2 = type2;
    }

    /** Reads the first element. The buffer's capacity determines the NIfTI version. */
    double get(ByteBuffer header) {
        return getAll(header)[0];
    }

    double[] getAll(ByteBuffer header) {
        return IntStream.range(0, count)
                .mapToDouble(i -> type(header).get(header, offset(header, i)))
                .toArray();
    }

    /** Sets the elements to the values; the last value fills the remaining elements. */
    void set(ByteBuffer header, double... values) {
        for (int i = 0; i < count; i++) {
            type(header).put(header, offset(header, i), values[Math.min(i, values.length - 1)]);
        }
    }

    private int offset(ByteBuffer header, int element) {
        return (header.capacity() == NiftiHeader.LENGTH_1 ? offset1 : offset2)
                + element * type(header).bytes();
    }

    private VoxelType type(ByteBuffer header) {
        return header.capacity() == NiftiHeader.LENGTH_1 ? type1 : type2;
    }
}

package org.asyndgan.imaging.volume;

import java.nio.ByteBuffer;
import java.util.stream.IntStream;

/** The header fields of nifti1.h and nifti2.h: element count, then offset and type in NIfTI-1 and in NIfTI-2. */
enum NiftiField {
    DIM_INFO(1, 39, Type.CHAR, 524, Type.CHAR),
    DIM(8, 40, Type.SHORT, 16, Type.LONG),
    /** The fields intent_p1 to intent_p3. */
    INTENT_P(3, 56, Type.FLOAT, 80, Type.DOUBLE),
    INTENT_CODE(1, 68, Type.SHORT, 504, Type.INT),
    DATATYPE(1, 70, Type.SHORT, 12, Type.SHORT),
    BITPIX(1, 72, Type.SHORT, 14, Type.SHORT),
    PIXDIM(8, 76, Type.FLOAT, 104, Type.DOUBLE),
    VOX_OFFSET(1, 108, Type.FLOAT, 168, Type.LONG),
    SCL_SLOPE(1, 112, Type.FLOAT, 176, Type.DOUBLE),
    SCL_INTER(1, 116, Type.FLOAT, 184, Type.DOUBLE),
    XYZT_UNITS(1, 123, Type.CHAR, 500, Type.INT),
    CAL_MAX(1, 124, Type.FLOAT, 192, Type.DOUBLE),
    CAL_MIN(1, 128, Type.FLOAT, 200, Type.DOUBLE),
    DESCRIP(80, 148, Type.CHAR, 240, Type.CHAR),
    AUX_FILE(24, 228, Type.CHAR, 320, Type.CHAR),
    QFORM_CODE(1, 252, Type.SHORT, 344, Type.INT),
    SFORM_CODE(1, 254, Type.SHORT, 348, Type.INT),
    /** The fields quatern_b to quatern_d, followed by qoffset_x to qoffset_z. */
    QUATERN(6, 256, Type.FLOAT, 352, Type.DOUBLE),
    /** The fields srow_x to srow_z. */
    SROW(12, 280, Type.FLOAT, 400, Type.DOUBLE),
    INTENT_NAME(16, 328, Type.CHAR, 508, Type.CHAR);

    private final int count;
    private final int offset1;
    private final Type type1;
    private final int offset2;
    private final Type type2;

    NiftiField(int count, int offset1, Type type1, int offset2, Type type2) {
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
        return offsets(header)
                .mapToDouble(at -> switch (type(header)) {
                    case CHAR -> header.get(at);
                    case SHORT -> header.getShort(at);
                    case INT -> header.getInt(at);
                    case LONG -> (double) header.getLong(at);
                    case FLOAT -> header.getFloat(at);
                    case DOUBLE -> header.getDouble(at);
                })
                .toArray();
    }

    /** Sets the elements to the values; the last value fills the remaining elements. */
    void set(ByteBuffer header, double... values) {
        int[] offsets = offsets(header).toArray();
        for (int i = 0; i < count; i++) {
            double value = values[Math.min(i, values.length - 1)];
            switch (type(header)) {
                case CHAR -> header.put(offsets[i], (byte) value);
                case SHORT -> header.putShort(offsets[i], (short) value);
                case INT -> header.putInt(offsets[i], (int) value);
                case LONG -> header.putLong(offsets[i], (long) value);
                case FLOAT -> header.putFloat(offsets[i], (float) value);
                case DOUBLE -> header.putDouble(offsets[i], value);
            }
        }
    }

    private IntStream offsets(ByteBuffer header) {
        int first = header.capacity() == NiftiHeader.LENGTH_1 ? offset1 : offset2;
        return IntStream.range(0, count).map(i -> first + i * type(header).bytes);
    }

    private Type type(ByteBuffer header) {
        return header.capacity() == NiftiHeader.LENGTH_1 ? type1 : type2;
    }

    private enum Type {
        CHAR(1),
        SHORT(2),
        INT(4),
        LONG(8),
        FLOAT(4),
        DOUBLE(8);

        private final int bytes;

        Type(int bytes) {
            this.bytes = bytes;
        }
    }
}

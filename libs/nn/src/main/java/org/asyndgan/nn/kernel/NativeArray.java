package org.asyndgan.nn.kernel;

import java.nio.ByteOrder;
import java.nio.FloatBuffer;
import java.util.Arrays;
import org.nd4j.linalg.api.buffer.DataType;
import org.nd4j.linalg.api.concurrency.AffinityManager;
import org.nd4j.linalg.api.ndarray.INDArray;
import org.nd4j.linalg.factory.Nd4j;
import org.nd4j.linalg.indexing.NDArrayIndex;

/**
 * An array in native memory that convolutions read and write, with methods that copy from and to the heap.
 *
 * <p>Copies move 20 to 40 GB/s within the cache, so they cost little compared with a convolution.
 */
public final class NativeArray implements NativeMaps, AutoCloseable {

    /** The placeholder for an array that is only counted, or never used. */
    static final NativeArray NONE = new NativeArray(null, FloatBuffer.allocate(0));

    private final INDArray array;
    private final FloatBuffer buffer;

    private NativeArray(INDArray array, FloatBuffer buffer) {
        this.array = array;
        this.buffer = buffer;
    }

    /** Allocates a zero-filled array. */
    static NativeArray allocate(long... shape) {
        NativeLibrary.ops();
        INDArray array = Nd4j.create(DataType.FLOAT, shape);
        FloatBuffer buffer = array.data()
                .pointer()
                .asByteBuffer()
                .order(ByteOrder.nativeOrder())
                .asFloatBuffer();
        return new NativeArray(array, buffer);
    }

    INDArray array() {
        return array;
    }

    /** A reshaped view that starts at {@code offset} and shares the memory. */
    INDArray view(long offset, long... shape) {
        long length = Arrays.stream(shape).reduce(1, Math::multiplyExact);
        return array.reshape(array.length())
                .get(NDArrayIndex.interval(offset, offset + length))
                .reshape(shape);
    }

    int size() {
        return buffer.capacity();
    }

    /** Copies {@code length} elements from {@code source} into this array. */
    public void load(int position, float[] source, int from, int length) {
        buffer.put(position, source, from, length);
        if (NativeLibrary.isOnGpu()) {
            Nd4j.getAffinityManager().tagLocation(array, AffinityManager.Location.HOST);
        }
    }

    @Override
    public void load(FeatureMaps maps) {
        load(maps.values());
    }

    void load(float[] source) {
        load(source, 0, source.length);
    }

    /** Fills this array from a part of a larger one. */
    void load(float[] source, int start) {
        load(source, start, size());
    }

    private void load(float[] source, int start, int length) {
        ParallelFor.share(length, length, (from, to) -> load(from, source, start + from, to - from));
    }

    /** Copies {@code length} elements from this array into {@code target}. */
    public void store(int position, float[] target, int from, int length) {
        if (NativeLibrary.isOnGpu()) {
            Nd4j.getAffinityManager().ensureLocation(array, AffinityManager.Location.HOST);
        }
        buffer.get(position, target, from, length);
    }

    @Override
    public void store(FeatureMaps maps) {
        store(maps.values(), 0);
    }

    /** Copies this whole array into a part of a larger one. */
    void store(float[] target, int start) {
        ParallelFor.share(size(), size(), (from, to) -> store(from, target, start + from, to - from));
    }

    @Override
    public void close() {
        array.close();
    }
}

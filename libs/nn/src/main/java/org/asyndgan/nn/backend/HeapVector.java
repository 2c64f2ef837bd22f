package org.asyndgan.nn.backend;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.asyndgan.nn.kernel.ParallelFor;

/** A parameter vector on the Java heap. */
final class HeapVector implements StoredVector {

    private float[] values;

    /** A token that identifies the current values. It is replaced on every change and shared by copies. */
    private Object content;

    HeapVector(float[] values) {
        this(values, new Object());
    }

    HeapVector(float[] values, Object content) {
        this.values = values;
        this.content = content;
    }

    Object content() {
        return content;
    }

    @Override
    public float[] asArray() {
        if (values == null) {
            throw new IllegalStateException("This vector has been closed");
        }
        return values;
    }

    @Override
    public void updateAverage(StoredVector latest, double keep) {
        float[] own = asArray();
        float[] other = latest.asArray();
        share((from, to) -> {
            for (int i = from; i < to; i++) {
                own[i] = (float) (keep * own[i] + (1 - keep) * other[i]);
            }
        });
        content = new Object();
    }

    @Override
    public boolean isFinite() {
        float[] own = asArray();
        AtomicBoolean isFinite = new AtomicBoolean(true);
        share((from, to) -> {
            for (int i = from; i < to; i++) {
                if (!Float.isFinite(own[i])) {
                    isFinite.set(false);
                    return;
                }
            }
        });
        return isFinite.get();
    }

    /** Uses {@code hashCode} to read the bits, so that the code also compiles in the tests' double-precision copy. */
    @Override
    public long checksum() {
        float[] own = asArray();
        AtomicLong all = new AtomicLong();
        share((from, to) -> {
            long sum = 0;
            for (int i = from; i < to; i++) {
                sum += Float.hashCode(own[i]) * PositionFactor.at(i);
            }
            all.addAndGet(sum);
        });
        return all.get();
    }

    private void share(ParallelFor.Part loop) {
        ParallelFor.share(values.length, 2L * values.length, loop);
    }

    @Override
    public void close() {
        values = null;
    }
}

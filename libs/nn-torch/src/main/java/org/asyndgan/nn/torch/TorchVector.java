package org.asyndgan.nn.torch;

import java.util.Set;
import org.asyndgan.nn.backend.StoredVector;
import org.bytedeco.pytorch.Scalar;
import org.bytedeco.pytorch.T_TensorTensor_T;
import org.bytedeco.pytorch.Tensor;
import org.bytedeco.pytorch.global.torch.ScalarType;

/** A copy of one network's weights on the device. */
final class TorchVector implements StoredVector {

    private final Libtorch libtorch;
    private final VectorLayout layout;
    private final Set<TorchVector> open;
    private final Retained retained = new Retained();
    private final Tensor numbers;

    /** A token that identifies the current values. It is replaced on every change and shared by copies. */
    private Object content;

    private boolean isClosed;

    /** Takes ownership of {@code numbers} and stays registered in {@code open} until it is closed. */
    TorchVector(Libtorch libtorch, VectorLayout layout, Set<TorchVector> open, Tensor numbers, Object content) {
        this.libtorch = libtorch;
        this.layout = layout;
        this.open = open;
        this.numbers = retained.keep(numbers);
        this.content = content;
        open.add(this);
    }

    Object content() {
        return content;
    }

    Tensor numbers() {
        if (isClosed) {
            throw new IllegalStateException("This vector has been closed");
        }
        return numbers;
    }

    @Override
    public float[] asArray() {
        return layout.download(numbers());
    }

    @Override
    public void updateAverage(StoredVector latest, double keep) {
        libtorch.run(() -> numbers().lerp_(((TorchVector) latest).numbers(), new Scalar(1 - keep)));
        content = new Object();
    }

    /** Checks only the minimum and maximum, which are both NaN if any element is NaN. */
    @Override
    public boolean isFinite() {
        return libtorch.call(() -> {
            T_TensorTensor_T ends = numbers().aminmax();
            return Double.isFinite(ends.get0().item_double())
                    && Double.isFinite(ends.get1().item_double());
        });
    }

    @Override
    public long checksum() {
        return libtorch.call(() -> {
            Tensor bits = numbers().view(ScalarType.Int);
            Tensor factors = layout.factors();
            long sum = 0;
            for (long from = 0; from < layout.count(); from += layout.chunk()) {
                sum += chunk(bits, from)
                        .to(ScalarType.Long)
                        .mul_(chunk(factors, from))
                        .sum()
                        .item_long();
            }
            return sum;
        });
    }

    private Tensor chunk(Tensor vector, long from) {
        return vector.narrow(0, from, Math.min(layout.chunk(), layout.count() - from));
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            open.remove(this);
            retained.release();
        }
    }
}

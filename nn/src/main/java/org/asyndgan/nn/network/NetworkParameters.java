package org.asyndgan.nn.network;

import java.util.List;
import org.asyndgan.nn.backend.StoredVector;
import org.asyndgan.nn.backend.Weights;
import org.asyndgan.nn.kernel.Parameter;

/** The parameters of a {@link LayeredNetwork}, which an optimiser updates in place. */
public final class NetworkParameters implements Parameters {

    private final List<Parameter> layout;
    private final int count;
    private final Weights weights;

    NetworkParameters(List<Parameter> tensors, Weights weights) {
        this.layout = tensors;
        this.count = tensors.stream().mapToInt(Parameter::size).sum();
        this.weights = weights;
    }

    /** Allocates Adam moments in backend memory. */
    public Weights.Moments moments() {
        return weights.moments();
    }

    @Override
    public int count() {
        return count;
    }

    @Override
    public float[] values() {
        return weights.values();
    }

    @Override
    public void assign(float[] values) {
        requireFit(values);
        weights.assign(values);
    }

    private void requireFit(float[] values) {
        if (values.length != count) {
            throw new IllegalArgumentException("The network has " + count + " parameters, but " + values.length
                    + " values were given; they come from a network with other settings");
        }
    }

    @Override
    public float[] gradients() {
        return weights.gradients();
    }

    @Override
    public void assignGradients(float[] gradients) {
        if (gradients.length != count) {
            throw new IllegalArgumentException(
                    "The network has " + count + " parameters, but the gradient has " + gradients.length + " elements");
        }
        weights.assignGradients(gradients);
    }

    @Override
    public void zeroGradients() {
        weights.zeroGradients();
    }

    @Override
    public StoredVector stored() {
        return weights.stored();
    }

    @Override
    public StoredVector store(float[] values) {
        requireFit(values);
        return weights.store(values);
    }

    @Override
    public void assign(StoredVector values) {
        weights.assign(values);
    }

    @Override
    public List<Parameter> layout() {
        return layout;
    }
}

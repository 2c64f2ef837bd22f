package org.asyndgan.nn.kernel;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.asyndgan.base.CounterRandom;
import org.nd4j.linalg.api.ndarray.INDArray;

/**
 * A network's parameters as one flat vector, with their gradient and a native copy for convolutions.
 *
 * <p>Layers declare their tensors, then {@link #initialize} allocates the vector on the heap. After {@link #changed()},
 * the next {@link #publish()} updates the native copy. Other backends use only the declarations and
 * {@link #initialValues}.
 */
public final class ParameterVector implements AutoCloseable {

    private final List<Parameter> tensors = new ArrayList<>();
    private final List<Initializer> initializers = new ArrayList<>();
    private int count;
    private float[] values = {};
    private float[] gradients = {};
    private NativeArray mirror;
    private NativeArray gradientStaging;
    private float[] gradientScratch = {};
    private long version;
    private long published = -1;

    /** Appends a tensor to the parameter vector. */
    public Parameter declare(String name, Initializer initializer, Integer... shape) {
        double size = Arrays.stream(shape).mapToDouble(side -> side).reduce(1, (a, b) -> a * b);
        var parameter = new Parameter(name, count, List.of(shape));
        tensors.add(parameter);
        initializers.add(initializer);
        count = Workspace.arrayLength(count + size);
        return parameter;
    }

    /** Allocates the vector and samples every tensor from its own random stream. */
    public void initialize(long seed) {
        values = initialValues(seed);
        gradients = new float[count];
        mirror = NativeArray.allocate(Math.max(1, count));
        gradientStaging = NativeArray.allocate(largest());
        gradientScratch = new float[largest()];
    }

    /** Samples the initial values, each tensor from its own stream of the seed. */
    public float[] initialValues(long seed) {
        float[] initial = new float[count];
        for (int i = 0; i < tensors.size(); i++) {
            fill(initial, tensors.get(i), initializers.get(i), new CounterRandom(seed, i));
        }
        return initial;
    }

    private static void fill(float[] initial, Parameter tensor, Initializer initializer, CounterRandom random) {
        // One Gaussian sample costs about as much as a hundred vectorised multiplications.
        ParallelFor.share(tensor.size(), 100L * tensor.size(), (from, to) -> {
            for (int i = from; i < to; i++) {
                initial[tensor.offset() + i] = (float) initializer.at(random, i);
            }
        });
    }

    public int count() {
        return count;
    }

    /** The element count of the largest tensor, which sizes the gradient staging buffer. */
    public int largest() {
        return tensors.stream().mapToInt(Parameter::size).max().orElse(1);
    }

    public List<Parameter> tensors() {
        return List.copyOf(tensors);
    }

    /** The backing array; call {@link #changed()} after writing to it. */
    public float[] values() {
        return values;
    }

    /** The gradient's backing array. */
    public float[] gradients() {
        return gradients;
    }

    /** Returns a counter that is incremented whenever the values change. */
    public long version() {
        return version;
    }

    /** Invalidates all copies derived from the values. */
    public void changed() {
        version++;
    }

    /** Updates the native copy if the values have changed. */
    public void publish() {
        if (published != version) {
            mirror.load(values);
            published = version;
        }
    }

    /** The native copy of one tensor. */
    INDArray nativeValue(Parameter tensor) {
        return mirror.view(tensor.offset(), tensor.dimensions());
    }

    /** The staging buffer for a tensor's gradient; shared by all tensors. */
    INDArray nativeGradient(Parameter tensor) {
        return gradientStaging.view(0, tensor.dimensions());
    }

    /** Adds the contents of {@link #nativeGradient} to the gradient. */
    void collectGradient(Parameter tensor) {
        ParallelFor.share(tensor.size(), tensor.size(), (from, to) -> {
            gradientStaging.store(from, gradientScratch, from, to - from);
            int offset = tensor.offset();
            for (int i = from; i < to; i++) {
                gradients[offset + i] += gradientScratch[i];
            }
        });
    }

    @Override
    public void close() {
        if (mirror != null) {
            mirror.close();
            gradientStaging.close();
        }
    }
}

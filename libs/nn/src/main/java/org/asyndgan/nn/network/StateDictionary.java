package org.asyndgan.nn.network;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.kernel.Parameter;

/**
 * Converts parameters to and from the {@code state_dict} of the reference implementation's PyTorch modules.
 *
 * <p>Convolution weights are [out, in, kH, kW] in PyTorch and [kH, kW, in, out] here; transposed convolutions swap in
 * and out on both sides. All other tensors have the same layout.
 */
public final class StateDictionary {

    private static final int CONVOLUTION_RANK = 4;

    private StateDictionary() {}

    /** A copy of all parameters, in the order of the layout. */
    public static Map<String, FloatTensor> of(Parameters parameters) {
        return of(parameters.layout(), parameters.values());
    }

    /** Splits a vector with the parameters' layout, such as a gradient, into named tensors. */
    public static Map<String, FloatTensor> of(List<Parameter> layout, float[] vector) {
        var tensors = new LinkedHashMap<String, FloatTensor>();
        for (Parameter tensor : layout) {
            int[] shape = shape(tensor);

            float[] values = Arrays.copyOfRange(vector, tensor.offset(), tensor.offset() + tensor.size());
            FloatTensor own = FloatTensor.adopt(values, shape);
            tensors.put(tensor.name(), isConvolution(tensor) ? toReference(own) : own);
        }
        return tensors;
    }

    /**
     * Replaces all parameters, like PyTorch's strict loading.
     *
     * @throws IllegalArgumentException if a tensor is missing, unknown or of the wrong shape
     */
    public static void assign(Parameters parameters, Map<String, FloatTensor> tensors) {
        Set<String> names = parameters.layout().stream().map(Parameter::name).collect(Collectors.toSet());
        tensors.forEach((name, tensor) -> {
            if (!names.contains(name)) {
                throw new IllegalArgumentException("Tensor " + name + ", " + tensor
                        + ", is not in this network; the weights belong to a network with other settings");
            }
        });
        float[] vector = new float[parameters.count()];
        for (Parameter tensor : parameters.layout()) {
            FloatTensor given = tensors.get(tensor.name());
            int[] expected = isConvolution(tensor) ? referenceShape(shape(tensor)) : shape(tensor);
            if (given == null || !Arrays.equals(given.shape(), expected)) {
                throw new IllegalArgumentException("Tensor " + tensor.name() + " should be float32"
                        + Arrays.toString(expected) + " but is " + (given == null ? "missing" : given)
                        + "; the weights belong to a network with other settings");
            }
            FloatTensor own = isConvolution(tensor) ? fromReference(given) : given;
            own.copyTo(0, vector, tensor.offset(), own.size());
        }
        parameters.assign(vector);
    }

    private static boolean isConvolution(Parameter tensor) {
        return tensor.shape().size() == CONVOLUTION_RANK;
    }

    private static int[] shape(Parameter tensor) {
        return tensor.shape().stream().mapToInt(Integer::intValue).toArray();
    }

    private static int[] referenceShape(int[] own) {
        return new int[] {own[3], own[2], own[0], own[1]};
    }

    /** Permutes a weight from [kH, kW, a, b] to PyTorch's layout [b, a, kH, kW]. */
    private static FloatTensor toReference(FloatTensor own) {
        int area = own.dim(0) * own.dim(1);
        return transpose(own, area, own.dim(2), own.dim(3)).reshape(referenceShape(own.shape()));
    }

    /** Permutes a weight from PyTorch's layout [b, a, kH, kW] to [kH, kW, a, b]. */
    private static FloatTensor fromReference(FloatTensor reference) {
        int[] shape = {reference.dim(2), reference.dim(3), reference.dim(1), reference.dim(0)};
        return transpose(reference, reference.dim(0), reference.dim(1), shape[0] * shape[1])
                .reshape(shape);
    }

    /** Permutes a tensor from [p, q, r] to [r, q, p]. */
    private static FloatTensor transpose(FloatTensor tensor, int p, int q, int r) {
        return FloatTensor.generate(i -> tensor.at((i % p * q + i / p % q) * r + i / (p * q)), r, q, p);
    }
}

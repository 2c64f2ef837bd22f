package org.asyndgan.nn.graph;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.asyndgan.base.FloatTensor;

/** The inputs, outputs or output gradients of a network, by name and in insertion order. Immutable. */
public record NamedTensors(Map<String, FloatTensor> byName) {

    public NamedTensors {
        byName = Collections.unmodifiableMap(new LinkedHashMap<>(byName));
    }

    public static NamedTensors of(String name, FloatTensor tensor) {
        return new NamedTensors(Map.of(name, tensor));
    }

    /** Computes one tensor per name. */
    public static NamedTensors generate(Set<String> names, Function<String, FloatTensor> tensor) {
        Map<String, FloatTensor> tensors = new LinkedHashMap<>();
        names.forEach(name -> tensors.put(name, tensor.apply(name)));
        return new NamedTensors(tensors);
    }

    /** Concatenates the tensors of each name along axis 0. */
    public static NamedTensors concatRows(List<NamedTensors> parts) {
        return generate(
                parts.get(0).names(),
                name -> FloatTensor.concatRows(
                        parts.stream().map(part -> part.get(name)).toList()));
    }

    /** Returns a copy with one tensor added or replaced. */
    public NamedTensors with(String name, FloatTensor tensor) {
        Map<String, FloatTensor> tensors = new LinkedHashMap<>(byName);
        tensors.put(name, tensor);
        return new NamedTensors(tensors);
    }

    public Set<String> names() {
        return byName.keySet();
    }

    /** Returns a tensor, or throws {@link IllegalArgumentException} if there is none of this name. */
    public FloatTensor get(String name) {
        FloatTensor tensor = byName.get(name);
        if (tensor == null) {
            throw new IllegalArgumentException("There is no tensor '" + name + "' in " + this);
        }
        return tensor;
    }

    /** The shape of each tensor, in order. */
    public Map<String, int[]> shapes() {
        Map<String, int[]> shapes = new LinkedHashMap<>();
        byName.forEach((name, tensor) -> shapes.put(name, tensor.shape()));
        return shapes;
    }

    /** The number of samples, B. */
    public int batch() {
        return byName.values().iterator().next().dim(0);
    }

    /** Returns rows {@code from} (inclusive) to {@code to} (exclusive) of every tensor. */
    public NamedTensors rows(int from, int to) {
        return generate(names(), name -> get(name).rows(from, to));
    }

    public NamedTensors times(double factor) {
        return generate(names(), name -> get(name).times(factor));
    }

    @Override
    public String toString() {
        return byName.toString();
    }
}

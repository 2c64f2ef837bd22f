package org.asyndgan.nn.torch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.asyndgan.nn.backend.NewtonSchulz;
import org.asyndgan.nn.backend.StoredVector;
import org.asyndgan.nn.backend.Weights;
import org.asyndgan.nn.kernel.Parameter;
import org.bytedeco.pytorch.Scalar;
import org.bytedeco.pytorch.Tensor;
import org.bytedeco.pytorch.TensorVector;

/** One network's weights on the device: a flat vector, its gradient, Adam's moments and stored copies. */
final class TorchWeights implements Weights, AutoCloseable {

    private final Libtorch libtorch;
    private final VectorLayout layout;
    private final Retained retained = new Retained();
    private final Tensor values;
    private final Tensor gradients;
    private final Map<Parameter, Tensor> leaves = new LinkedHashMap<>();

    /** Vectors that were stored and not closed yet. */
    private final Set<TorchVector> stored = Collections.newSetFromMap(new IdentityHashMap<>());

    private Object content = new Object();

    TorchWeights(Libtorch libtorch, List<Parameter> tensors, float[] initial) {
        this.libtorch = libtorch;
        this.layout = new VectorLayout(libtorch, tensors);
        this.values = zeros();
        this.gradients = zeros();
        libtorch.run(() -> tensors.forEach(parameter -> leaves.put(parameter, newLeaf(parameter))));
        assign(initial);
    }

    private Tensor zeros() {
        return libtorch.call(() -> retained.keep(libtorch.zeros(layout.count())));
    }

    /**
     * Creates an autograd leaf. {@code variable_data} shares the memory but not autograd's version counter. A saved
     * pass therefore stays valid if the weights are changed and then restored, which the network verifies.
     */
    private Tensor newLeaf(Parameter parameter) {
        Tensor leaf = VectorLayout.view(values, parameter).variable_data().set_requires_grad(true);
        leaf.mutable_grad().put(VectorLayout.view(gradients, parameter));
        return retained.keep(leaf);
    }

    /** Returns a parameter as an autograd leaf whose value and gradient are views of the flat vectors. */
    Tensor leaf(Parameter parameter) {
        return leaves.get(parameter);
    }

    TensorVector leaves() {
        return new TensorVector(leaves.values().toArray(Tensor[]::new));
    }

    @Override
    public Object content() {
        return content;
    }

    @Override
    public float[] values() {
        return layout.download(values);
    }

    @Override
    public void assign(float[] from) {
        layout.upload(from, values);
        content = new Object();
    }

    @Override
    public float[] gradients() {
        return layout.download(gradients);
    }

    @Override
    public void assignGradients(float[] from) {
        layout.upload(from, gradients);
    }

    @Override
    public void zeroGradients() {
        libtorch.run(gradients::zero_);
    }

    @Override
    public double gradientNorm() {
        return Math.sqrt(libtorch.call(() -> gradients.square().sum().item_double()));
    }

    @Override
    public void scaleGradients(float factor) {
        libtorch.run(() -> gradients.mul_(new Scalar(factor)));
    }

    @Override
    public StoredVector stored() {
        return copy(content);
    }

    private TorchVector copy(Object identity) {
        return libtorch.call(() -> new TorchVector(libtorch, layout, stored, values.clone(), identity));
    }

    @Override
    public StoredVector store(float[] from) {
        TorchVector vector = copy(new Object());
        layout.upload(from, vector.numbers());
        return vector;
    }

    @Override
    public void assign(StoredVector from) {
        if (!(from instanceof TorchVector given)) {
            assign(from.asArray());
        } else if (!given.content().equals(content)) {
            libtorch.run(() -> values.copy_(given.numbers()));
            content = given.content();
        }
    }

    @Override
    public Moments moments(List<Parameter> muonTensors) {
        return new TorchMoments(muonTensors);
    }

    @Override
    public void close() {
        List.copyOf(stored).forEach(TorchVector::close);
        layout.release();
        retained.release();
    }

    /** An optimiser's moments in device memory. They are freed together with the weights. */
    private final class TorchMoments implements Moments {

        private final Tensor first = zeros();
        private final Tensor second = zeros();
        private final List<Chunk> chunks = new ArrayList<>();

        private final List<Parameter> muonTensors;

        TorchMoments(List<Parameter> muonTensors) {
            this.muonTensors = muonTensors;
            libtorch.run(() -> {
                long length = layout.chunk();
                for (Range range : Range.outside(muonTensors, (int) layout.count())) {
                    for (long from = range.from(); from < range.to(); from += length) {
                        chunks.add(chunk(from, Math.min(length, range.to() - from)));
                    }
                }
            });
        }

        private Chunk chunk(long from, long length) {
            return new Chunk(
                    retained.keep(values.narrow(0, from, length)),
                    retained.keep(gradients.narrow(0, from, length)),
                    retained.keep(first.narrow(0, from, length)),
                    retained.keep(second.narrow(0, from, length)));
        }

        @Override
        public void descend(AdamStep step) {
            libtorch.run(() -> {
                var keep1 = new Scalar(step.beta1());
                var keep2 = new Scalar(step.beta2());
                var take1 = new Scalar(1 - step.beta1());
                var take2 = new Scalar(1 - step.beta2());
                var epsilon = new Scalar(step.epsilon());
                var rootFactor = new Scalar(step.rootFactor());
                var minusRate = new Scalar(-step.rate());
                for (Chunk chunk : chunks) {
                    Tensor g = chunk.gradient();
                    chunk.first().mul_(keep1).add_(g, take1);
                    chunk.second().mul_(keep2).addcmul_(g, g, take2);
                    Tensor root = chunk.second().sqrt().mul_(rootFactor).add_(epsilon);
                    chunk.value().addcdiv_(chunk.first(), root, minusRate);
                }
            });
            content = new Object();
        }

        @Override
        public void descend(MuonStep step) {
            for (Parameter tensor : muonTensors) {
                libtorch.run(() -> {
                    Tensor g = matrix(gradients, tensor);
                    Tensor m = matrix(first, tensor).lerp_(g, new Scalar(1 - step.beta()));
                    Tensor update = orthogonalize(m.lerp(g, new Scalar(step.lookAhead())));
                    matrix(values, tensor).mul_(new Scalar(step.keep())).add_(update, new Scalar(-step.rate()));
                });
            }
            content = new Object();
        }

        /** A view of a convolution's weight as [out, in · kH · kW], the transpose of the matrix in {@link MuonStep}. */
        private static Tensor matrix(Tensor vector, Parameter tensor) {
            return VectorLayout.view(vector, tensor).flatten(1, -1);
        }

        private static Tensor orthogonalize(Tensor direction) {
            Tensor x = direction.div(direction.square().sum().sqrt().add_(new Scalar(NewtonSchulz.EPSILON)));
            for (int iteration = 0; iteration < NewtonSchulz.ITERATIONS; iteration++) {
                Tensor gram = x.mm(x.t());
                Tensor polynomial = gram.addmm(gram, gram, new Scalar(NewtonSchulz.B), new Scalar(NewtonSchulz.C));
                x = x.addmm(polynomial, x, new Scalar(NewtonSchulz.A), new Scalar(1));
            }
            return x;
        }

        @Override
        public float[] first() {
            return layout.download(first);
        }

        @Override
        public float[] second() {
            return layout.download(second);
        }

        @Override
        public void restore(float[] ofFirst, float[] ofSecond) {
            layout.upload(ofFirst, first);
            layout.upload(ofSecond, second);
        }
    }

    /** Matching slices of the value, gradient, first-moment and second-moment vectors. */
    private record Chunk(Tensor value, Tensor gradient, Tensor first, Tensor second) {}
}

package org.asyndgan.nn.backend;

import java.util.Arrays;
import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.kernel.Matrix;
import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.Parameter;

/** Weights on the Java heap. */
public final class HeapWeights implements Weights {

    private final float[] values;
    private final float[] gradients;
    private final Runnable onChange;

    private Object content = new Object();

    /** Works on the arrays of a network in place, and calls {@code onChange} after every change to the values. */
    public HeapWeights(float[] values, float[] gradients, Runnable onChange) {
        this.values = values;
        this.gradients = gradients;
        this.onChange = onChange;
    }

    @Override
    public Object content() {
        return content;
    }

    @Override
    public float[] values() {
        return values.clone();
    }

    @Override
    public void assign(float[] from) {
        assign(from, new Object());
    }

    private void assign(float[] from, Object now) {
        System.arraycopy(from, 0, values, 0, from.length);
        onChange.run();
        content = now;
    }

    @Override
    public float[] gradients() {
        return gradients.clone();
    }

    @Override
    public void assignGradients(float[] from) {
        System.arraycopy(from, 0, gradients, 0, from.length);
    }

    @Override
    public void zeroGradients() {
        Arrays.fill(gradients, 0);
    }

    @Override
    public double gradientNorm() {
        return FloatTensor.adopt(gradients, gradients.length).norm();
    }

    @Override
    public void scaleGradients(float factor) {
        for (int i = 0; i < gradients.length; i++) {
            gradients[i] *= factor;
        }
    }

    @Override
    public StoredVector stored() {
        return new HeapVector(values.clone(), content);
    }

    @Override
    public StoredVector store(float[] from) {
        return new HeapVector(from);
    }

    @Override
    public void assign(StoredVector from) {
        Object given = ((HeapVector) from).content();
        if (!given.equals(content)) {
            assign(from.asArray(), given);
        }
    }

    @Override
    public Moments moments(List<Parameter> muonTensors) {
        return new HeapMoments(muonTensors);
    }

    private final class HeapMoments implements Moments {

        private final float[] firstMoment = new float[values.length];
        private final float[] secondMoment = new float[values.length];
        private final List<Parameter> muonTensors;

        HeapMoments(List<Parameter> muonTensors) {
            this.muonTensors = muonTensors;
        }

        @Override
        public void descend(AdamStep step) {
            for (Range range : Range.outside(muonTensors, values.length)) {
                int count = range.to() - range.from();
                ParallelFor.share(
                        count, 4L * count, (from, to) -> descend(step, range.from() + from, range.from() + to));
            }
            onChange.run();
            content = new Object();
        }

        @Override
        public void descend(MuonStep step) {
            muonTensors.forEach(tensor -> descend(step, tensor));
            onChange.run();
            content = new Object();
        }

        private void descend(MuonStep step, Parameter tensor) {
            int from = tensor.offset();
            int to = from + tensor.size();
            float beta = (float) step.beta();
            for (int i = from; i < to; i++) {
                firstMoment[i] = beta * firstMoment[i] + (1 - beta) * gradients[i];
            }
            int outputs = tensor.shape().getLast();
            Matrix direction = Matrix.copyOf(firstMoment, from, tensor.size() / outputs, outputs);
            float[] x = direction.values();
            float lookAhead = (float) step.lookAhead();
            for (int i = 0; i < x.length; i++) {
                x[i] += lookAhead * (gradients[from + i] - x[i]);
            }
            float[] update = NewtonSchulz.orthogonalize(direction, outputs).values();
            float keep = (float) step.keep();
            float rate = (float) step.rate();
            for (int i = from; i < to; i++) {
                values[i] = keep * values[i] - rate * update[i - from];
            }
        }

        private void descend(AdamStep step, int from, int to) {
            float[] m = firstMoment;
            float[] v = secondMoment;
            float rate = (float) step.rate();
            float rootFactor = (float) step.rootFactor();
            float keep1 = (float) step.beta1();
            float keep2 = (float) step.beta2();
            float take1 = (float) (1 - step.beta1());
            float take2 = (float) (1 - step.beta2());
            float epsilon = (float) step.epsilon();
            for (int i = from; i < to; i++) {
                float g = gradients[i];
                m[i] = keep1 * m[i] + take1 * g;
                v[i] = keep2 * v[i] + take2 * (g * g);
                values[i] -= rate * m[i] / ((float) Math.sqrt(v[i]) * rootFactor + epsilon);
            }
        }

        @Override
        public float[] first() {
            return firstMoment.clone();
        }

        @Override
        public float[] second() {
            return secondMoment.clone();
        }

        @Override
        public void restore(float[] first, float[] second) {
            System.arraycopy(first, 0, firstMoment, 0, firstMoment.length);
            System.arraycopy(second, 0, secondMoment, 0, secondMoment.length);
        }
    }
}

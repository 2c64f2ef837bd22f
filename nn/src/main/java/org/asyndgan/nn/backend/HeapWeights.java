package org.asyndgan.nn.backend;

import org.asyndgan.nn.kernel.ParallelFor;
import org.asyndgan.nn.kernel.ParameterVector;

/** Weights on the Java heap. */
final class HeapWeights implements Weights {

    private final ParameterVector vector;

    private Object content = new Object();

    HeapWeights(ParameterVector vector) {
        this.vector = vector;
    }

    @Override
    public Object content() {
        return content;
    }

    @Override
    public float[] values() {
        return vector.values().clone();
    }

    @Override
    public void assign(float[] values) {
        assign(values, new Object());
    }

    private void assign(float[] values, Object now) {
        System.arraycopy(values, 0, vector.values(), 0, values.length);
        vector.changed();
        content = now;
    }

    @Override
    public float[] gradients() {
        return vector.gradients().clone();
    }

    @Override
    public void assignGradients(float[] gradients) {
        System.arraycopy(gradients, 0, vector.gradients(), 0, gradients.length);
    }

    @Override
    public void zeroGradients() {
        vector.zeroGradients();
    }

    @Override
    public StoredVector stored() {
        return new HeapVector(vector.values().clone(), content);
    }

    @Override
    public StoredVector store(float[] values) {
        return new HeapVector(values);
    }

    @Override
    public void assign(StoredVector values) {
        Object given = ((HeapVector) values).content();
        if (given != content) {
            assign(values.asArray(), given);
        }
    }

    @Override
    public Moments moments() {
        return new HeapMoments();
    }

    private final class HeapMoments implements Moments {

        private final float[] firstMoment = new float[vector.count()];
        private final float[] secondMoment = new float[vector.count()];

        @Override
        public void descend(AdamStep step) {
            int count = firstMoment.length;
            ParallelFor.share(count, 4L * count, (from, to) -> descend(step, from, to));
            vector.changed();
            content = new Object();
        }

        private void descend(AdamStep step, int from, int to) {
            float[] values = vector.values();
            float[] gradients = vector.gradients();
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

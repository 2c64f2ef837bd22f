package org.asyndgan.nn.backend;

/** Receives the parameter gradient of each sample of a batch. */
@FunctionalInterface
public interface SampleGradientConsumer {

    /**
     * Receives one sample's gradient.
     *
     * @param row the sample's index, ascending from 0
     * @param gradient one element per parameter; read-only and valid only during this call
     */
    void accept(int row, float[] gradient);
}

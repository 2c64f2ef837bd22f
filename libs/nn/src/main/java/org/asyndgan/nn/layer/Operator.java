package org.asyndgan.nn.layer;

/** A step of a graph. A network computes each sample independently of its batch, so only losses may use {@link BatchSum}. */
public sealed interface Operator permits BinaryLayer, Layer, LinearOperator {

    /** Whether the result for one sample depends on the rest of the batch. */
    default boolean mixesSamples() {
        return false;
    }

    /** Whether the result has the signs of the operand wherever the gradient is not 0. */
    default boolean keepsSigns() {
        return false;
    }

    /** Whether the result can be computed in the buffer of the first operand. */
    default boolean worksInPlace() {
        return false;
    }

    /**
     * Whether the next operator may work in place on this one's result. In general, this operator's backward pass must
     * then neither read the result nor modify its gradient.
     */
    default boolean allowsInPlace(Operator next) {
        return false;
    }
}

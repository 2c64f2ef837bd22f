package org.asyndgan.base.method;

/** The generators that a run can select. */
public enum GeneratorKind {
    /** Refines a draft of the image. */
    REFINER,
    /** Needs no draft. */
    DIRECT,
    /** The paper's ResNet, with transposed convolutions. */
    TRANSPOSED
}

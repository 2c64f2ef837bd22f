package org.asyndgan.base.method;

/** The discriminators that a run can select. */
public enum DiscriminatorKind {
    /** Scores each class at three scales. */
    MULTI_SCALE,
    /** Conditional PatchGAN on mask and image. */
    PATCH
}

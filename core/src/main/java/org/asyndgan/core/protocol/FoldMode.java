package org.asyndgan.core.protocol;

/** When the generator takes a step. */
public enum FoldMode {
    /** As soon as any gradient has arrived; all pending gradients are folded together. */
    ASYNC,
    /** Once a quorum of sites (by default all) has answered, or any site after the optional deadline. */
    SYNC
}

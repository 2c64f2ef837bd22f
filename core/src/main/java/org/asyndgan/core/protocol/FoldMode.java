package org.asyndgan.core.protocol;

/** When the generator takes a step. */
public enum FoldMode {
    /** As soon as any gradient has arrived; all that wait are folded together. */
    ASYNC,
    /** Once a quorum of sites has answered, by default all; after the deadline, if one is set, any are enough. */
    SYNC
}

package org.asyndgan.protocol;

/** When the generator takes a step. */
public enum FoldMode {
    /** Steps as soon as any gradient has arrived. All pending gradients are folded together. */
    ASYNC,
    /** Steps once a quorum of sites (by default all) has answered. After the optional deadline, one answer suffices. */
    SYNC
}

package org.asyndgan.protocol;

/** What the generator's next step trains. A run passes through the stages in this order. */
public enum RunStage {
    /** No site has joined, and nothing has been trained. */
    JOINING,
    /** The draft network learns from the sites' denoisers. A run without a draft skips this stage. */
    DRAFTING,
    /** The generator learns from the sites' discriminators. The draft network, if any, no longer changes. */
    ADVERSARIAL;

    /** Returns the stage of a run that sites have joined, after this many of its steps. */
    public static RunStage after(long step, long draftSteps) {
        return step < draftSteps ? DRAFTING : ADVERSARIAL;
    }

    /** Whether a site with or without a denoiser gets batches in this stage. */
    public boolean needsSite(boolean hasDenoiser) {
        return this != DRAFTING || hasDenoiser;
    }
}

package org.asyndgan.discriminator.stage;

/** What a site does instead of an approved run. */
public enum OtherWork {
    NEWER_RUN("works on a newer run"),
    ROUNDS("first finishes the rounds of another run");

    private final String reason;

    OtherWork(String reason) {
        this.reason = reason;
    }

    String reason() {
        return reason;
    }
}

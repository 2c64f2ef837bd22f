package org.asyndgan.discriminator.stage;

/** The furthest that a site has ever gone with a run file. */
public enum Commitment {
    NONE,
    APPROVED,
    /** The centre may have the site's masks. */
    JOINED
}

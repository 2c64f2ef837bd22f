package org.asyndgan.core.site;

/** Which masks a site shares. */
public enum MaskSource {
    /** The original masks. */
    OWN,

    /** Mixed and warped masks; see {@link MaskMorph}. */
    MORPHED
}

package org.asyndgan.protocol;

/** The intensities that a run's U-Nets learn from. */
public enum UNetNormalization {
    /** Those of the generator. Its curve compresses errors in bone and hot lesions, from which other networks suffer. */
    GENERATOR,

    /** The exported ones, normalised by nnU-Net's rules. */
    NNUNET
}

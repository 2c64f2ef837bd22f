package org.asyndgan.discriminator.worker;

/** What differential privacy protects. */
public enum PrivacyUnit {
    /** An image. All images of a patient together are protected less. */
    IMAGE,

    /** A patient, with all images. */
    PATIENT
}

package org.asyndgan.discriminator.worker;

/** The unit of data that differential privacy protects. */
public enum PrivacyUnit {
    /** One image. The guarantee is weaker for a patient with several images. */
    IMAGE,

    /** All images of one patient. */
    PATIENT
}

package org.asyndgan.imaging.scan;

/** Whether the modality in a DICOM header decides what the values of a volume mean. A run stores the name. */
public enum DicomUnits {
    /** PET is converted to SUV, and gets a fixed range. CT is in Hounsfield units even without air, and MR never is. */
    DECLARED,
    /** PET keeps the unit of its files, and only names and values decide, as for NIfTI. */
    IGNORED
}

package org.asyndgan.imaging.patients;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.base.PrivateNames;
import org.asyndgan.imaging.scan.ScanFiles;

/**
 * The paths of one case: a picture or a volume, and its label.
 *
 * @param label a file, or a folder with a DICOM series or one file per structure
 * @param metadata the other manifest columns by name, such as {@code patient}
 * @param group what counts as one patient in splits, scores and counts: the {@link #namedPatient}, or that of a
 *     near-duplicate picture. It never leaves the site
 */
public record CaseFiles(ScanFiles scan, Path label, Split split, Map<String, String> metadata, String group) {

    /** The metadata that names the person of a DICOM series, after the first case with its PatientID. */
    static final String DICOM_PATIENT = "dicom patient";

    public CaseFiles {
        metadata = Map.copyOf(metadata);
        PrivateNames.add(String.valueOf(label.getFileName()));
        PrivateNames.add(group);
        PrivateNames.add(metadata.getOrDefault("patient", ""));
    }

    public CaseFiles with(Split other) {
        return new CaseFiles(scan, label, other, metadata, group);
    }

    public CaseFiles inGroup(String other) {
        return new CaseFiles(scan, label, split, metadata, other);
    }

    CaseFiles withDeclaredPatient(String patient) {
        return withPatient("patient", patient);
    }

    CaseFiles withDicomPatient(String patient) {
        return withPatient(DICOM_PATIENT, patient);
    }

    private CaseFiles withPatient(String column, String patient) {
        Map<String, String> more = new HashMap<>(metadata);
        more.put(column, patient);
        return new CaseFiles(scan, label, split, more, patient);
    }

    /** Whether neither a manifest, a DICOM header nor a BIDS name says whose case this is. */
    public boolean isPatientAssumed() {
        return declaredPatient().isEmpty() && !hasDicomPatient() && !PatientNames.isBids(name());
    }

    /** Whether the patient is known from a DICOM PatientID. */
    public boolean hasDicomPatient() {
        return metadata.containsKey(DICOM_PATIENT);
    }

    /** The base name of the files; it never leaves the site. */
    public String name() {
        return scan.name();
    }

    /** The file of the first channel. */
    public Path image() {
        return scan.first();
    }

    /** The patient's id in the manifest. Unlike a file name, it means the same person at every site. */
    public Optional<String> declaredPatient() {
        return Optional.ofNullable(metadata.get("patient")).filter(id -> !id.isBlank());
    }

    /** The {@link #namedPatient}, if it is known to be a patient: for pictures a guess is not enough. It never leaves the site. */
    public Optional<String> patient() {
        boolean isKnown = !isPatientAssumed() || scan.isVolume();
        return isKnown ? Optional.of(namedPatient()) : Optional.empty();
    }

    /** The manifest's patient, or else the one in the DICOM header or in the name, or else the case itself. */
    public String namedPatient() {
        return declaredPatient().orElseGet(() -> metadata.getOrDefault(DICOM_PATIENT, PatientNames.patientIn(name())));
    }
}

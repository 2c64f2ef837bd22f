package org.asyndgan.imaging.dataset;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The paths of one case: a picture or a volume, and its label.
 *
 * @param label a file, or a folder with a DICOM series or one file per structure
 * @param metadata the other manifest columns by name, such as {@code patient}
 */
public record CaseFiles(ScanFiles scan, Path label, Split split, Map<String, String> metadata) {

    /** BIDS file names, such as sub-01_ses-02_T1w. */
    private static final Pattern SUBJECT = Pattern.compile("(sub-[A-Za-z0-9]+)(_.*)?");

    public CaseFiles {
        metadata = Map.copyOf(metadata);
    }

    CaseFiles with(Split other) {
        return new CaseFiles(scan, label, other, metadata);
    }

    /** The base name of the files; it never leaves the site. */
    public String name() {
        return scan.name();
    }

    /** The file of the first channel. */
    public Path image() {
        return scan.first();
    }

    /** The patient: the manifest's id, or else the BIDS subject, or else a volume's name. It never leaves the site. */
    public Optional<String> patient() {
        Matcher subject = SUBJECT.matcher(name());
        return Optional.ofNullable(metadata.get("patient"))
                .filter(name -> !name.isBlank())
                .or(() -> subject.matches() ? Optional.of(subject.group(1)) : Optional.empty())
                .or(() -> Optional.of(name()).filter(name -> scan.isVolume()));
    }

    /** The unit of splitting and scoring: the patient if known, otherwise the case itself. */
    public String group() {
        return patient().orElse(name());
    }
}

package org.asyndgan.imaging.dataset;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The paths of one image and its label.
 *
 * @param name the base name of both files; it never leaves the site
 * @param metadata the other manifest columns by name, such as {@code patient}; empty without a manifest
 */
public record CaseFiles(String name, Path image, Path label, Split split, Map<String, String> metadata) {

    public CaseFiles {
        metadata = Map.copyOf(metadata);
    }

    CaseFiles with(Split other) {
        return new CaseFiles(name, image, label, other, metadata);
    }

    /** The patient id from the manifest; it never leaves the site. */
    public Optional<String> patient() {
        return Optional.ofNullable(metadata.get("patient")).filter(name -> !name.isBlank());
    }
}

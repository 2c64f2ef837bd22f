package org.asyndgan.imaging.layout;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.scan.ScanFiles;

/**
 * The folders of MONAI Label, which stores the labels that a person has submitted in {@code labels/final}. Their siblings, such
 * as {@code labels/original}, hold its own predictions. An image without a label is waiting for its annotation.
 *
 * @param images the site's folder {@code images}, or the site's folder itself
 */
record MonaiLabel(Path images, Path labels) {

    private static final String FINAL = "final";

    /** Empty if the site has another layout, in which {@code final} may be the name of a case or of a spare folder. */
    static Optional<MonaiLabel> in(Path site) {
        Path images = Files.isDirectory(site.resolve("images")) ? site.resolve("images") : site;
        Path tags = (Files.isDirectory(site.resolve("labels")) ? site : images).resolve("labels");
        boolean isOne = !NnUnet.isOne(site)
                && Files.isDirectory(tags.resolve(FINAL))
                && Listing.all(tags).stream()
                        .filter(Files::isRegularFile)
                        .allMatch(file -> ScanFiles.baseName(file).isEmpty())
                && Listing.all(images).stream()
                        .noneMatch(image -> Listing.name(image).matches(FINAL + "(_\\d{4})?(\\..*)?"));
        return isOne ? Optional.of(new MonaiLabel(images, tags.resolve(FINAL))) : Optional.empty();
    }
}

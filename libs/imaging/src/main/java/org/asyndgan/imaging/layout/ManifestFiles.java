package org.asyndgan.imaging.layout;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.problem.DatasetException;

/**
 * Finds the {@link Manifest} that governs a site. A manifest may leave out patients who must not be used, so one that
 * could be meant for the site is either applied or refused, with ADG-212.
 */
final class ManifestFiles {

    /** What a spreadsheet saves by default, or an editor that hides the extension. */
    private static final List<String> OTHER_ENDINGS = List.of("xlsx", "xls", "ods", "numbers");

    private static final List<String> OTHER_TEXT_ENDINGS = List.of("tsv", "txt", "csv.csv", "csv.txt");

    private ManifestFiles() {}

    /** Reads the manifest of a folder. */
    static Optional<Manifest> in(Path folder) {
        Optional<Path> file = Listing.named(folder, Manifest.FILE_NAME, ErrorCode.MANIFEST_INVALID);
        if (file.isEmpty()) {
            requireNoOtherFormat(folder);
        }
        return file.map(Manifest::read);
    }

    private static void requireNoOtherFormat(Path folder) {
        for (Path file : Listing.beginningWith(folder, "manifest.")) {
            String ending = Listing.name(file).substring("manifest.".length()).toLowerCase(Locale.ROOT);
            if (OTHER_ENDINGS.contains(ending)
                    || (OTHER_TEXT_ENDINGS.contains(ending) && ManifestTable.hasHeader(file))) {
                throw invalid("File " + file + " is not read as a manifest. Save it as manifest.csv in UTF-8 or,"
                        + " if it does not list the images, give it another name.");
            }
        }
    }

    /** Returns the site's rows of the manifest in its folder or in the parent; empty only if there is none. */
    static Optional<Manifest> ofSite(Path site) {
        Path folder = site.toAbsolutePath().normalize();
        Optional<Manifest> own = in(site).map(manifest -> manifest.ofSite(folder, List.of(folder)));
        Path parent = folder.getParent();
        if (parent == null) {
            return own;
        }
        if (own.isEmpty()) {
            return in(parent).map(manifest -> ofSite(manifest, folder));
        }
        Listing.named(parent, Manifest.FILE_NAME, ErrorCode.MANIFEST_INVALID)
                .filter(ManifestTable::hasHeader)
                .map(Manifest::read)
                .filter(above ->
                        !above.ofSite(folder, withSiblings(folder)).rows().isEmpty())
                .ifPresent(above -> {
                    throw invalid("Manifests " + above.path() + " and "
                            + own.get().path() + " both list the site's images. Keep one of them.");
                });
        return own;
    }

    private static Manifest ofSite(Manifest above, Path site) {
        List<Path> folders = withSiblings(site);
        if (folders.stream().anyMatch(other -> !other.equals(site) && DatasetFolder.hasSiteLayout(other))) {
            requireSiteColumn(above);
        }
        return above.ofSite(site, folders);
    }

    /** Rejects a manifest above several sites that does not say whose rows it has. */
    static void requireSiteColumn(Manifest above) {
        if (!above.has(Manifest.SITE)) {
            throw invalid("Manifest " + above.path() + " is in the parent of the site folders but has no site"
                    + " column. Add the column, or put a manifest into each site's folder.");
        }
    }

    static List<Path> foldersIn(Path parent) {
        return Listing.all(parent).stream()
                .filter(entry -> Files.isDirectory(entry) && !Listing.isHidden(entry))
                .toList();
    }

    /** The site and the folders beside it, as far as this user may see them. */
    private static List<Path> withSiblings(Path site) {
        List<Path> visible = Files.isReadable(site.getParent()) ? foldersIn(site.getParent()) : List.of();
        return Stream.concat(Stream.of(site), visible.stream()).distinct().toList();
    }

    private static DatasetException invalid(String message) {
        return new DatasetException(ErrorCode.MANIFEST_INVALID, message);
    }
}

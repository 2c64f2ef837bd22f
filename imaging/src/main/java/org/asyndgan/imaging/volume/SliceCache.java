package org.asyndgan.imaging.volume;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.imaging.dataset.NnUnet;

/** Imports nnU-Net data sets of NIfTI volumes on demand and caches their slices. */
public final class SliceCache {

    private SliceCache() {}

    /**
     * Returns the folder to load: {@code data} itself if it has no volumes, otherwise the cache.
     *
     * <p>Volumes are imported again when their files change.
     *
     * @param data a site folder, or the parent of several
     * @param slices the cache folder of this data set; created if needed
     * @param reports receives the report of each import
     * @throws CodedException ADG-630 to 637 if an import fails
     */
    public static Path of(Path data, Path slices, Consumer<ImportReport> reports) {
        if (hasVolumes(data)) {
            return cut(data, slices, reports);
        }
        List<Path> inside = Files.isDirectory(data) ? listing(data) : List.of();
        if (inside.stream().noneMatch(SliceCache::hasVolumes)) {
            return data;
        }
        for (Path entry : inside) {
            if (hasVolumes(entry)) {
                cut(entry, slices, reports);
            } else {
                link(slices.resolve(entry.getFileName()), entry);
            }
        }
        return slices;
    }

    private static boolean hasVolumes(Path folder) {
        return NnUnet.isOne(folder)
                && listing(folder.resolve("imagesTr")).stream()
                        .anyMatch(file -> NiftiFile.baseName(Listing.name(file)).isPresent());
    }

    private static List<Path> listing(Path folder) {
        return Listing.of(folder, "", new UnusedFiles());
    }

    private static Path cut(Path dataset, Path slices, Consumer<ImportReport> reports) {
        String site = NnUnet.site(dataset);
        Path cut = slices.resolve(site);
        Path cutOf = slices.resolve(site + ".files");
        try {
            List<String> files = files(dataset);
            if (!Files.exists(cut)
                    || !Files.exists(cutOf)
                    || !Files.readAllLines(cutOf).equals(files)) {
                reports.accept(new VolumeImport(ImportSettings.defaults(site), slices).take(dataset));
                Files.write(cutOf, files);
            }
            return cut;
        } catch (IOException e) {
            throw unwritable(slices, e);
        }
    }

    /** The cache key: names, sizes and modification times of the volumes. */
    private static List<String> files(Path dataset) throws IOException {
        List<String> files = new ArrayList<>();
        for (String ending : NnUnet.endings(dataset)) {
            for (String kind : List.of("images", "labels")) {
                for (Path file : listing(dataset.resolve(kind + ending))) {
                    files.add(file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file));
                }
            }
        }
        return files;
    }

    private static void link(Path link, Path entry) {
        try {
            Files.createDirectories(link.getParent());
            Files.deleteIfExists(link);
            Files.createSymbolicLink(link, entry.toRealPath());
        } catch (IOException e) {
            throw unwritable(link.getParent(), e);
        }
    }

    private static CodedException unwritable(Path slices, IOException cause) {
        return new CodedException(
                ErrorCode.SLICES_NOT_WRITTEN,
                "The slices of volumes cannot be written to " + slices + ": " + FileErrors.reason(cause) + ".",
                cause);
    }
}

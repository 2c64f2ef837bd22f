package org.asyndgan.imaging.layout;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.format.Json;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.scan.ScanFiles;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Recognises the layouts of labels that are not read, and says how to convert them. */
final class OtherLayouts {

    private OtherLayouts() {}

    /** Fails with ADG-204 if a site has a COCO file. Call it only if labels are missing, because it reads JSON files. */
    static void requireNoCoco(Path site) {
        Optional<Path> coco = Stream.of("labels", "annotations", "images", "")
                .map(site::resolve)
                .flatMap(folder -> Listing.beginningWith(folder, "").stream())
                .filter(file -> Listing.name(file).endsWith(".json") && isCoco(file))
                .findFirst();
        if (coco.isPresent()) {
            throw new DatasetException(
                    ErrorCode.UNPAIRED_FILE,
                    "The labels in " + coco.get()
                            + " are in COCO format, which is not read. Convert them to one PNG per"
                            + " class: in the folder " + site + ", run the script for COCO that docs/troubleshooting.md"
                            + " shows under ADG-204.");
        }
    }

    private static boolean isCoco(Path file) {
        Set<String> missing = new HashSet<>(Set.of("images", "annotations", "categories"));
        try (JsonParser json = Json.MAPPER.createParser(file)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                return false;
            }
            while (!missing.isEmpty() && json.nextToken() == JsonToken.PROPERTY_NAME) {
                missing.remove(json.currentName());
                json.nextToken();
                json.skipChildren();
            }
            return missing.isEmpty();
        } catch (JacksonException _) {
            return false;
        }
    }

    /** Fails with ADG-204 if the labels are stored as {@code CLASS/CASE}, where {@code CASE/CLASS} is expected. */
    static void requireNoClassFolders(Path labels, Set<String> cases) {
        List<Path> folders = Files.isDirectory(labels) ? ManifestFiles.foldersIn(labels) : List.of();
        boolean isByClass = !folders.isEmpty()
                && folders.stream()
                        .allMatch(folder -> !cases.contains(Listing.name(folder))
                                && Listing.all(folder).stream()
                                        .filter(Files::isRegularFile)
                                        .flatMap(file -> ScanFiles.baseName(file).stream())
                                        .anyMatch(cases::contains));
        if (isByClass) {
            throw new DatasetException(
                    ErrorCode.UNPAIRED_FILE,
                    "The labels in " + labels + " are in the subfolders "
                            + Listing.some(folders.stream().map(Listing::name).toList())
                            + ", which are not named after cases. If each is a class, run the script for folders of classes"
                            + " that docs/troubleshooting.md shows under ADG-204 in the folder " + labels
                            + ". Otherwise move their files up.");
        }
    }
}

package org.asyndgan.imaging.layout;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.asyndgan.base.CodedException;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.scan.ScanFiles;

/**
 * Counts the ignored entries of a site's folder for reporting.
 *
 * @param counts by reason, without zeros
 * @param types unsupported files by extension, such as {@code .npy}
 * @param images the skipped entries that are or contain images
 * @param ownOutput the names of the cases that have a {@code Watermark}
 * @param undecided those of them whose predicted mask may have been corrected
 * @param columns unused manifest columns
 */
public record SkippedFiles(
        Map<Reason, Integer> counts,
        Map<String, Integer> types,
        List<Path> images,
        List<String> ownOutput,
        List<String> undecided,
        List<String> columns) {

    static final String OWN_OUTPUT =
            "are synthetic, or have a predicted mask that shows no correction. What AsynDGAN has made is never trained on, tested on or counted as a patient.";

    static final String HOW_TO_USE =
            "To use a mask that you have checked, save it without AsynDGAN's text in its header, as docs/data.md shows.";

    /** The levels of a skipped folder that are searched for images. */
    private static final int SEARCH_DEPTH = 2;

    private static final String WEBP = ".webp";

    public SkippedFiles {
        counts = Map.copyOf(counts);
        types = Map.copyOf(types);
        images = List.copyOf(images);
        ownOutput = List.copyOf(ownOutput);
        undecided = List.copyOf(undecided);
        columns = List.copyOf(columns);
    }

    public enum Reason {
        /** A dot file, or a file that the operating system created. */
        HIDDEN("hidden"),
        BROKEN_LINK("broken links"),
        FOLDER("folders inside images and labels"),
        /** A file in an unsupported format. */
        OTHER_TYPE("of other types"),
        NOT_LISTED("not listed in the manifest"),
        UNLABELLED("without a final label"),
        UNREFERENCED("scans without RTSTRUCT or SEG"),
        UNUSED_LABEL("labels that are rejected or are unchecked predictions"),
        /** A dose, a plan or any other file of a DICOM export. */
        EXPORTED("that are neither scans nor labels"),
        BESIDE("outside images and labels");

        private final String words;

        Reason(String words) {
            this.words = words;
        }
    }

    public int count(Reason reason) {
        return counts.getOrDefault(reason, 0);
    }

    /** Formats the counts, such as {@code 4 hidden, 20 of other types (.npy 20)}; empty if there are none. */
    public String description() {
        StringJoiner words = new StringJoiner(", ");
        for (Reason reason : Reason.values()) {
            if (count(reason) > 0) {
                words.add(count(reason) + " " + reason.words
                        + (reason == Reason.OTHER_TYPE ? " (" + typeWords() + ")" : ""));
            }
        }
        return words.toString();
    }

    private String typeWords() {
        StringJoiner words = new StringJoiner(", ");
        new TreeMap<>(types).forEach((type, count) -> words.add(type + " " + count));
        return words.toString();
    }

    /** Returns warnings about skipped entries that the user probably meant to include. */
    public List<Warning> warnings(String site) {
        List<Warning> warnings = new ArrayList<>();
        List<String> certain =
                ownOutput.stream().filter(name -> !undecided.contains(name)).toList();
        if (!certain.isEmpty()) {
            warnings.add(new Warning(
                    WarningCode.OWN_OUTPUT,
                    "Site " + site + ": " + certain.size() + " cases are skipped (" + Listing.some(certain)
                            + "), because they " + OWN_OUTPUT));
        }
        if (!undecided.isEmpty()) {
            warnings.add(new Warning(
                    WarningCode.UNVERIFIED_MASKS,
                    "Site " + site + ": " + undecided.size() + " cases are skipped (" + String.join(", ", undecided)
                            + "), although their predicted masks may have been corrected. They were cropped or"
                            + " resampled, or their header records only a sum, which has not changed. " + HOW_TO_USE
                            + " Move the other cases out of the folder."));
        }
        if (count(Reason.BROKEN_LINK) > 0) {
            warnings.add(new Warning(
                    WarningCode.BROKEN_LINKS,
                    "Site " + site + ": " + count(Reason.BROKEN_LINK)
                            + " images and labels are broken links and are skipped; fetch their content first, for example with"
                            + " git annex get or dvc pull."));
        }
        if (count(Reason.OTHER_TYPE) > 0) {
            warnings.add(new Warning(
                    WarningCode.SKIPPED_FILES,
                    "Site " + site + ": " + count(Reason.OTHER_TYPE)
                            + " files have unsupported types (" + typeWords()
                            + ") and are skipped; convert images to PNG, TIFF or NIfTI"
                            + (types.containsKey(WEBP) ? ", WebP for example with dwebp IN.webp -o OUT.png." : ".")));
        }
        if (count(Reason.FOLDER) > 0) {
            warnings.add(new Warning(
                    WarningCode.SKIPPED_FILES,
                    "Site " + site + ": " + count(Reason.FOLDER)
                            + " folders inside images and labels are not searched; move their files up and give them unique"
                            + " names."));
        }
        if (!images.isEmpty()) {
            warnings.add(new Warning(
                    WarningCode.SKIPPED_FILES,
                    "Site " + site + ": " + images.size() + " files or folders with images are skipped ("
                            + Listing.some(images.stream()
                                    .map(Listing::name)
                                    .distinct()
                                    .toList())
                            + "). A case needs an image and a label, and a line in the manifest, if any."));
        }
        return warnings;
    }

    /** Returns a warning if folders beside the sites contain images. */
    public static List<Warning> warnings(DatasetFolder data) {
        List<String> folders = data.skipped().stream()
                .filter(name -> holdsImages(data.root().resolve(name), SEARCH_DEPTH))
                .toList();
        if (folders.isEmpty()) {
            return List.of();
        }
        return List.of(
                new Warning(
                        WarningCode.SKIPPED_FILES,
                        "The folders " + String.join(", ", folders)
                                + " contain images but are skipped. A site needs the subfolders"
                                + " images and labels, or a DICOM export and a dataset.json, and lines in the manifest, if any."));
    }

    private static boolean holdsImages(Path entry, int depth) {
        if (Listing.isHidden(entry)) {
            return false;
        }
        try {
            return ScanFiles.baseName(entry).isPresent()
                    || (depth > 0
                            && Files.isDirectory(entry)
                            && Listing.all(entry).stream().anyMatch(inner -> holdsImages(inner, depth - 1)));
        } catch (CodedException e) {
            // An unreadable folder that is not used must not stop a run.
            return false;
        }
    }

    /** Accumulates the counts while a folder is listed. */
    static final class Count {

        private final Map<Reason, Integer> counts = new EnumMap<>(Reason.class);
        private final Map<String, Integer> types = new TreeMap<>();
        private final List<Path> images = new ArrayList<>();
        private final List<String> ownOutput = new ArrayList<>();
        private final List<String> undecided = new ArrayList<>();

        void addUndecided(String name) {
            ownOutput.add(name);
            undecided.add(name);
        }

        void addOwnOutput(String name) {
            ownOutput.add(name);
        }

        void addUnlisted(Path entry) {
            add(Reason.NOT_LISTED);
            images.add(entry);
        }

        void addUnlabelled(Path image) {
            add(Reason.UNLABELLED);
            images.add(image);
        }

        void addUnreferenced(Path scan) {
            add(Reason.UNREFERENCED);
            images.add(scan);
        }

        void addUnusedLabel() {
            add(Reason.UNUSED_LABEL);
        }

        void addExported(Path file) {
            if (!Listing.name(file).matches("(?i)manifest\\.csv|dataset\\.json")) {
                Reason reason = reason(file);
                add(reason == Reason.OTHER_TYPE ? Reason.EXPORTED : reason);
            }
        }

        private void add(Reason reason) {
            counts.merge(reason, 1, Integer::sum);
        }

        void addInside(Path entry) {
            Reason reason = reason(entry);
            add(reason);
            if (reason == Reason.OTHER_TYPE) {
                types.merge(type(entry), 1, Integer::sum);
            }
        }

        void addBeside(Path entry) {
            add(Listing.isHidden(entry) ? Reason.HIDDEN : Reason.BESIDE);
            if (holdsImages(entry, SEARCH_DEPTH)) {
                images.add(entry);
            }
        }

        private static Reason reason(Path entry) {
            if (Listing.isHidden(entry)) {
                return Reason.HIDDEN;
            }
            if (Files.notExists(entry) && Files.exists(entry, LinkOption.NOFOLLOW_LINKS)) {
                return Reason.BROKEN_LINK;
            }
            return Files.isDirectory(entry) ? Reason.FOLDER : Reason.OTHER_TYPE;
        }

        private static String type(Path entry) {
            String name = entry.getFileName().toString();
            int dot = name.lastIndexOf('.');
            return dot < 0 ? "without extension" : name.substring(dot).toLowerCase(Locale.ROOT);
        }

        SkippedFiles total(List<String> columns) {
            return new SkippedFiles(counts, types, images, ownOutput, undecided, columns);
        }
    }
}

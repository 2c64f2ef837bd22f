package org.asyndgan.imaging.layout;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.Parallel;
import org.asyndgan.base.PrivateNames;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.annotation.DicomLabel;
import org.asyndgan.imaging.annotation.DicomLabels;
import org.asyndgan.imaging.annotation.DicomLabels.Summary;
import org.asyndgan.imaging.annotation.References;
import org.asyndgan.imaging.names.Names;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.patients.Watermark;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.scan.ScanFiles;
import org.asyndgan.imaging.volume.DicomScan;
import org.asyndgan.imaging.volume.SharedFolder;
import org.asyndgan.imaging.volume.VolumeFiles;

/**
 * A site's folder as a planning system or a PACS has exported it: DICOM files in any tree, without a folder {@code labels}.
 *
 * <p>Each scan to which an RTSTRUCT or SEG refers is a case. It is named after the path of its folder or, if it shares that with
 * other labelled scans, of its first file. Use only once.
 */
final class DicomExport {

    private static final int MAX_DEPTH = 8;

    /** A subfolder with so many patients is a site, and one with fewer is a part of one. */
    private static final int MIN_SITE_PATIENTS = 3;

    private final Path root;
    private final SkippedFiles.Count skipped;
    private final List<Found> scans = new ArrayList<>();
    private final List<Summary> labels = new ArrayList<>();

    /** Reads the header of every file. Fails with ADG-206 if one is damaged. */
    DicomExport(Path root, SkippedFiles.Count skipped) {
        this.root = root;
        this.skipped = skipped;
        List<Path> folders = foldersIn(root, MAX_DEPTH).toList();
        folders.forEach(folder -> hideInLogs(root.relativize(folder).toString()));
        Parallel.forEach("DICOM folders listed", folders, Content::of, (_, content) -> {
            scans.addAll(content.scans());
            labels.addAll(content.labels());
            content.others().forEach(skipped::addExported);
        });
    }

    /** Archives name folders after patients, so the whole path of an entry below the site's folder is private. */
    static void hideInLogs(String path) {
        if (!path.matches("(images|labels)(Tr|Ts)?")) {
            PrivateNames.add(path);
        }
    }

    /** Whether the folder has no other layout, and holds an RTSTRUCT or a SEG at any depth. */
    static boolean isOne(Path folder) {
        return !Files.isDirectory(folder.resolve("labels"))
                && !NnUnet.isOne(folder)
                && !FrozenSite.isOne(folder)
                && labelsIn(folder).findAny().isPresent();
    }

    /**
     * Whether the subfolders of an export are sites, and not patients or studies. They are if most of them hold several
     * patients, unless a label, a {@code DICOMDIR} or a {@code dataset.json} beside them says that they belong together.
     */
    static boolean hasSites(Path folder) {
        boolean isWhole = Listing.all(folder).stream()
                .anyMatch(entry -> Listing.name(entry).matches("(?i)DICOMDIR|dataset\\.json|images") || isLabel(entry));
        if (isWhole) {
            return false;
        }
        List<List<String>> ids = ManifestFiles.foldersIn(folder).stream()
                .map(inner -> labelsIn(inner)
                        .map(label -> VolumeFiles.patientId(label).orElse(""))
                        .toList())
                .filter(own -> !own.isEmpty())
                .toList();
        // An anonymiser may give everybody the same id.
        boolean areIdsKept = ids.stream().flatMap(List::stream).distinct().count() > 1;
        long sites = ids.stream()
                .filter(own -> (areIdsKept ? Set.copyOf(own).size() : own.size()) >= MIN_SITE_PATIENTS)
                .count();
        return 2 * sites >= ids.size();
    }

    private static Stream<Path> labelsIn(Path folder) {
        return foldersIn(folder, MAX_DEPTH)
                .flatMap(inner -> Listing.beginningWith(inner, "").stream())
                .filter(DicomExport::isLabel);
    }

    private static boolean isLabel(Path file) {
        try {
            return DicomLabels.isOne(file);
        } catch (CodedException _) {
            // If the folder is a site, listing it will fail, and explain why.
            return false;
        }
    }

    private static Stream<Path> foldersIn(Path folder, int depth) {
        List<Path> inner = depth > 0 && Files.isReadable(folder) ? ManifestFiles.foldersIn(folder) : List.of();
        return Stream.concat(Stream.of(folder), inner.stream().flatMap(one -> foldersIn(one, depth - 1)));
    }

    /**
     * Returns the labelled scans by name, or those that a manifest lists.
     *
     * @throws DatasetException ADG-204 if a label has no scan or could belong to several, ADG-213 if a scan has rival labels or
     *     the name of another
     */
    List<CaseFiles> cases(Optional<Manifest> manifest, Map<Integer, String> channelNames) {
        Map<Found, List<Summary>> labelled = new LinkedHashMap<>();
        for (Summary label : labels) {
            List<Found> own = label.references().scansAmong(scans, Found::identifiers);
            if (label.review() == DicomLabel.Review.REJECTED) {
                skipped.addUnusedLabel();
            } else if (own.size() == 1) {
                labelled.computeIfAbsent(own.getFirst(), _ -> new ArrayList<>()).add(label);
            } else if (manifest.isPresent() || Watermark.originOf(label.file()) != Watermark.Origin.USER) {
                skipped.addUnlisted(label.file());
            } else {
                throw unmatched(label, own);
            }
        }
        scans.stream()
                .filter(found -> !labelled.containsKey(found))
                .forEach(found -> skipped.addUnreferenced(found.entry()));
        SortedMap<String, Found> byName = byName(labelled.keySet());
        List<CaseFiles> cases = new ArrayList<>();
        Map<String, Manifest.Row> rows =
                manifest.map(own -> rows(own, byName.keySet())).orElse(Map.of());
        byName.forEach((name, found) -> {
            Optional<Manifest.Row> row = Optional.ofNullable(rows.get(name));
            if (manifest.isPresent() && row.isEmpty()) {
                skipped.addUnlisted(found.entry());
                return;
            }
            Split split = row.flatMap(own -> manifest.orElseThrow().split(own)).orElse(null);
            var files = new CaseFiles(
                    new ScanFiles(name, new TreeMap<>(Map.of(0, found.entry())), channelNames),
                    labelOf(found, labelled.get(found)),
                    split,
                    row.map(Manifest.Row::metadata).orElse(Map.of()),
                    name);
            cases.add(files.inGroup(files.namedPatient()));
        });
        return cases;
    }

    private DatasetException unmatched(Summary label, List<Found> candidates) {
        return new DatasetException(
                ErrorCode.UNPAIRED_FILE,
                candidates.isEmpty()
                        ? "Label " + label.file() + " refers to a scan that is not in " + root
                                + ". Export that scan too, or remove the label. If an anonymiser has broken its references,"
                                + " pair the files by name, as images/CASE and labels/CASE.dcm."
                        : "Label " + label.file() + " could belong to " + candidates.size() + " scans ("
                                + Listing.some(candidates.stream()
                                        .map(found ->
                                                root.relativize(found.entry()).toString())
                                        .toList())
                                + "), because its references fit them all. Keep only the one on which it was drawn.");
    }

    private SortedMap<String, Found> byName(Set<Found> labelled) {
        SortedMap<String, Found> byName = new TreeMap<>();
        for (Found found : labelled) {
            String name = name(found, labelled);
            Found other = byName.put(name, found);
            if (other != null) {
                throw new DatasetException(
                        ErrorCode.DUPLICATE_CASE,
                        "Scans " + other.entry() + " and " + found.entry() + " would both be the case " + name
                                + ", because a case is named after its path. Move one into a folder with another name.");
            }
        }
        return byName;
    }

    private String name(Found found, Set<Found> labelled) {
        Path folder = found.scan().entry();
        boolean isAlone = !folder.equals(root)
                && (folder.equals(found.entry())
                        || labelled.stream()
                                        .filter(other -> other.scan().entry().equals(folder))
                                        .count()
                                == 1);
        Path path = root.relativize(isAlone ? folder : found.scan().files().getFirst());
        return Names.composed(path.toString()).replaceFirst("^images/", "").replaceFirst("(?i)\\.dcm$", "");
    }

    private static Map<String, Manifest.Row> rows(Manifest manifest, Set<String> names) {
        Map<String, Manifest.Row> rows = new TreeMap<>();
        for (Manifest.Row row : manifest.rows()) {
            if (!names.contains(row.file()) || rows.put(row.file(), row) != null) {
                throw new DatasetException(
                        ErrorCode.MANIFEST_INVALID,
                        "Line " + row.line() + " of manifest " + manifest.path() + " names " + row.file()
                                + ", which is "
                                + (names.contains(row.file()) ? "listed already" : "not a labelled scan")
                                + ". List each case once, by the path of its scan, such as " + Listing.some(names)
                                + ".");
            }
        }
        return rows;
    }

    /** An unchecked prediction gives way to any other label. Several labels are one only as a folder of their own. */
    private Path labelOf(Found found, List<Summary> all) {
        List<Path> files = all.stream().map(Summary::file).toList();
        List<Path> checked = files.stream()
                .filter(file -> Watermark.originOf(file) == Watermark.Origin.USER)
                .toList();
        IntStream.range(Math.max(1, checked.size()), files.size()).forEach(_ -> skipped.addUnusedLabel());
        if (checked.size() <= 1) {
            return (checked.isEmpty() ? files : checked).getFirst();
        }
        Path folder = checked.getFirst().getParent();
        if (DicomLabels.in(folder).stream().map(Summary::file).toList().equals(checked)) {
            return folder;
        }
        throw new DatasetException(
                ErrorCode.DUPLICATE_CASE,
                "Scan " + found.entry() + " has " + checked.size() + " labels ("
                        + Listing.some(checked.stream().map(Path::toString).toList())
                        + "), and only you know which is right. Remove the others or, if they hold different structures,"
                        + " move them all into one folder without other labels.");
    }

    /** @param entry the scan's folder if it has that to itself */
    private record Found(DicomScan scan, Path entry, References identifiers) {}

    /** What lies directly in one folder. */
    private record Content(List<Found> scans, List<Summary> labels, List<Path> others) {

        static Content of(Path folder) {
            List<DicomScan> scans = DicomScan.in(folder);
            Set<Path> used = new HashSet<>();
            scans.forEach(scan -> used.addAll(scan.files()));
            List<Summary> labels = new ArrayList<>();
            List<Path> others = new ArrayList<>();
            for (Path file : Listing.all(folder)) {
                if (!used.contains(file) && !Files.isDirectory(file)) {
                    List<Summary> own = DicomLabels.in(file);
                    labels.addAll(own);
                    if (own.isEmpty()) {
                        others.add(file);
                    }
                }
            }
            return new Content(
                    scans.stream()
                            .map(scan -> new Found(
                                    scan, scans.size() == 1 ? folder : SharedFolder.entryOf(scan), scan.identifiers()))
                            .toList(),
                    labels,
                    others);
        }
    }
}

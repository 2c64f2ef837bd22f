package org.asyndgan.imaging.layout;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.names.Names;
import org.asyndgan.imaging.names.SiteName;
import org.asyndgan.imaging.patients.HeldOut;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.problem.WarningCode;

/**
 * A data set: one folder per site, each with {@code images} and {@code labels}.
 *
 * <p>A {@code manifest.csv} with a site column lists the sites. Without it, every subfolder that has {@code images} or
 * {@code labels}, or the nnU-Net v2 layout, is a site. The root itself may be the only site.
 *
 * @param sites sorted by name
 * @param skipped names of the subfolders that are not sites
 */
public record DatasetFolder(Path root, List<SiteFolder> sites, List<String> skipped) {

    public DatasetFolder {
        sites = List.copyOf(sites);
        skipped = List.copyOf(skipped);
    }

    public DatasetFolder(Path root, List<SiteFolder> sites) {
        this(root, sites, List.of());
    }

    /** The data set of one site alone. */
    public static DatasetFolder of(SiteFolder site) {
        return new DatasetFolder(site.path(), List.of(site));
    }

    /**
     * Finds the sites and their cases, as {@link SiteFolder#open(Path)} does.
     *
     * @throws DatasetException ADG-203, 204, 212 or 213 if the folders, files or manifest are invalid, ADG-218 if a
     *     folder name gives no valid site name of its own
     */
    public static DatasetFolder open(Path root) {
        return open(root, HeldOut.FIFTH);
    }

    /** Finds the sites as {@link #open(Path)} does; {@code heldOut} selects the test cases if no manifest does. */
    public static DatasetFolder open(Path root, HeldOut heldOut) {
        requireFolder(root);
        if (isSite(root) || isOneExport(root)) {
            return new DatasetFolder(root, List.of(SiteFolder.open(root, heldOut)));
        }
        Optional<Manifest> manifest = ManifestFiles.in(root);
        List<String> names = manifest.filter(found -> found.has(Manifest.SITE))
                .map(found -> listedFolders(root, found))
                .orElseGet(() -> siteFolders(root));
        if (names.size() > 1) {
            manifest.ifPresent(ManifestFiles::requireSiteColumn);
        }
        if (names.isEmpty()) {
            OtherLayouts.requireNoCoco(root);
            throw new DatasetException(
                    ErrorCode.NO_IMAGES,
                    "Folder " + root
                            + " contains no site. A site is a folder with the subfolders images and labels, or a DICOM export with RTSTRUCT or SEG.");
        }
        if (manifest.isEmpty()) {
            requireNoSplitFolders(root, names);
        }
        requireUniqueNames(root, names);
        List<SiteFolder> sites = new ArrayList<>();
        for (String name : names) {
            Path folder = child(root, name);
            requireAllowed(root, NnUnet.site(folder, name));
            sites.add(SiteFolder.find(folder, heldOut));
        }
        sites.sort(Comparator.comparing(SiteFolder::name));
        List<SiteFolder> numbered = Structures.numberedAlike(sites);
        boolean isOfRun = names.stream().anyMatch(name -> SiteFolder.isOfRun(child(root, name)));
        return new DatasetFolder(root, isOfRun ? numbered : OverlapOrder.applyTo(numbered), others(root, names));
    }

    /** Rejects folders named train, val and test, because treating them as sites would train on every split. */
    private static void requireNoSplitFolders(Path root, List<String> names) {
        List<Split> splits =
                names.stream().flatMap(name -> Split.ofWord(name).stream()).toList();
        if (names.size() > 1 && splits.size() == names.size() && splits.contains(Split.TRAIN)) {
            throw new DatasetException(
                    ErrorCode.NO_IMAGES,
                    "The folders " + names + " in " + root
                            + " are splits of one data set, not sites: each would be"
                            + " trained on. Move their images into one site folder and add a manifest.csv with the"
                            + " columns file and split.");
        }
    }

    private static void requireUniqueNames(Path root, List<String> folders) {
        Map<String, String> bySite = new HashMap<>();
        for (String folder : folders) {
            String site = NnUnet.site(child(root, folder), folder);
            String other = bySite.put(site, folder);
            if (other != null) {
                throw new DatasetException(
                        ErrorCode.SITE_NAME_INVALID,
                        "The folders \"" + other + "\" and \"" + folder + "\" in " + root + " would both be the site "
                                + site + ", because a site name has no capitals, accents, spaces or nnU-Net number."
                                + " Rename one of them.");
            }
        }
    }

    /** Finds a folder even if its accents are encoded differently, as on macOS. */
    private static Path child(Path root, String name) {
        return Listing.all(root).stream()
                .filter(entry -> Listing.name(entry).equals(name))
                .findFirst()
                .orElseGet(() -> root.resolve(name));
    }

    private static void requireAllowed(Path root, String name) {
        if (!SiteName.isAllowed(name)) {
            throw new DatasetException(
                    ErrorCode.SITE_NAME_INVALID,
                    SiteName.refusal(name) + ". Rename its folder in " + root + " and update the manifest, if any.");
        }
    }

    private static List<String> others(Path root, List<String> sites) {
        return Listing.all(root).stream()
                .filter(entry -> !Files.isRegularFile(entry))
                .map(entry -> entry.getFileName().toString())
                .filter(name -> !name.startsWith(".") && !sites.contains(Names.composed(name)))
                .toList();
    }

    /**
     * Returns a copy that applies a label mapping.
     *
     * @throws DatasetException ADG-218 if a rule names an unknown site
     */
    public DatasetFolder with(LabelMapping mapping) {
        for (String site : mapping.sites()) {
            if (sites.stream().noneMatch(folder -> folder.name().equals(site))) {
                throw new DatasetException(
                        ErrorCode.SITE_NAME_INVALID,
                        "The label mapping names the site " + site + ", but " + root + " has only "
                                + sites.stream().map(SiteFolder::name).collect(Collectors.joining(", "))
                                + ". Use the site's folder name in --label-map.");
            }
        }
        return new DatasetFolder(
                root, sites.stream().map(site -> site.with(mapping)).toList(), skipped);
    }

    /** Returns a copy whose sites are {@linkplain SiteFolder#numberedAs numbered as in a run}. */
    public DatasetFolder numberedAs(ClassTable run) {
        return new DatasetFolder(
                root, sites.stream().map(site -> site.numberedAs(run)).toList(), skipped);
    }

    /** Fails with ADG-220 if the class names of a site contradict a run's, unless the user has accepted that. */
    public void requireNoConflictWith(ClassTable run, Set<WarningCode> accepted) {
        if (!accepted.contains(WarningCode.CLASS_NAMES)) {
            sites.forEach(site -> site.conflictWith(run).ifPresent(conflict -> {
                throw new CodedException(ErrorCode.DATA_WARNINGS, conflict + ".");
            }));
        }
    }

    /** Class names by label value; the first site wins if sites disagree. */
    public Map<Integer, String> classNames() {
        Map<Integer, String> names = new TreeMap<>();
        sites.forEach(site -> site.classNames().forEach(names::putIfAbsent));
        return names;
    }

    private static List<String> listedFolders(Path root, Manifest manifest) {
        if (manifest.rows().isEmpty()) {
            throw new DatasetException(
                    ErrorCode.MANIFEST_INVALID,
                    "Manifest " + manifest.path() + " lists no images. Add them, or remove it to use all files.");
        }
        List<Path> folders = ManifestFiles.foldersIn(root);
        return manifest.sites().stream()
                .map(site -> Manifest.folderOf(site, folders)
                        .orElseThrow(() -> new DatasetException(
                                ErrorCode.MANIFEST_INVALID,
                                "Manifest " + manifest.path() + " names the site \"" + site + "\", but " + root
                                        + " has no folder of that name. Add the folder, or remove the site's lines.")))
                .map(Listing::name)
                .distinct()
                .sorted()
                .toList();
    }

    private static List<String> siteFolders(Path root) {
        List<Path> folders = ManifestFiles.foldersIn(root);
        requireExpectedCase(root);
        folders.forEach(DatasetFolder::requireExpectedCase);
        // Beside other sites, an export may be what they were converted from, so it must declare itself.
        boolean hasOthers = folders.stream().anyMatch(DatasetFolder::hasSiteLayout);
        return folders.stream()
                .filter(folder -> hasSiteLayout(folder)
                        || ((!hasOthers || !DatasetJson.asWritten(folder).equals(DatasetJson.NONE))
                                && DicomExport.isOne(folder)))
                .map(Listing::name)
                .toList();
    }

    static boolean hasSiteLayout(Path folder) {
        return hasImageFolders(folder) || FrozenSite.isOne(folder);
    }

    static boolean hasImageFolders(Path folder) {
        return Files.isDirectory(folder.resolve("images"))
                || Files.isDirectory(folder.resolve("labels"))
                || NnUnet.isOne(folder);
    }

    /** Rejects names such as {@code Images} and {@code imagesTS}, because the site or its split would be skipped. */
    static void requireExpectedCase(Path folder) {
        for (Path entry : Files.isReadable(folder) ? ManifestFiles.foldersIn(folder) : List.<Path>of()) {
            for (String wanted : List.of("images", "labels", "imagesTr", "labelsTr", "imagesTs", "labelsTs")) {
                if (Listing.name(entry).equalsIgnoreCase(wanted) && !Files.isDirectory(folder.resolve(wanted))) {
                    throw new DatasetException(
                            ErrorCode.NO_IMAGES,
                            "Folder " + folder + " has a folder " + Listing.name(entry) + " but " + wanted
                                    + " is expected. Rename it.");
                }
            }
        }
    }

    private static boolean isSite(Path folder) {
        return NnUnet.isOne(folder)
                || FrozenSite.isOne(folder)
                || MonaiLabel.in(folder).isPresent()
                || (Files.isDirectory(folder.resolve("images")) && Files.isDirectory(folder.resolve("labels")));
    }

    private static boolean isOneExport(Path folder) {
        return ManifestFiles.foldersIn(folder).stream().noneMatch(DatasetFolder::hasSiteLayout)
                && ManifestFiles.in(folder)
                        .filter(manifest -> manifest.has(Manifest.SITE))
                        .isEmpty()
                && DicomExport.isOne(folder)
                && !DicomExport.hasSites(folder);
    }

    static void requireFolder(Path folder) {
        if (!Files.isDirectory(folder)) {
            throw new DatasetException(
                    ErrorCode.NO_IMAGES,
                    "There is no folder " + folder + ". Specify a folder with the subfolders images and labels, or a"
                            + " DICOM export, or a parent folder with one such folder per site.");
        }
    }

    /** The sites that have training cases. */
    public List<SiteFolder> trainingSites() {
        return sites.stream().filter(site -> !site.cases(Split.TRAIN).isEmpty()).toList();
    }
}

package org.asyndgan.runs.plan;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.Progress;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.FileList;
import org.asyndgan.imaging.layout.FrozenSite;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;

/**
 * The folder {@code data} of a local run, with one {@link FrozenSite} per site. Files that the user adds later are ignored,
 * and a changed or missing one is an error.
 */
record RunData(Path path) {

    /** Writes the folder atomically, and returns the cases as the run's workers will find them. */
    DatasetFolder freeze(DatasetFolder data) throws IOException {
        FolderTree.write(path, fresh -> {
            for (SiteFolder site : data.sites()) {
                new FrozenSite(fresh.resolve(site.name())).write(site);
            }
        });
        return listedCases();
    }

    /** Returns the run's cases, or fails with ADG-711 if a file is missing or has changed. */
    DatasetFolder open() {
        if (LinkedData.isOne(path)) {
            LinkedData.requireUnchanged(path);
            return DatasetFolder.open(path);
        }
        for (FrozenSite site : sites()) {
            FileList list = listWithProgress(site);
            List<String> changes = list.changes();
            if (!changes.isEmpty()) {
                throw new CodedException(
                        ErrorCode.RUN_DATA_CHANGED,
                        "Files in " + list.folder() + " have changed since the run started: " + Listing.some(changes)
                                + ". Restore them, resume with the --data to which they have moved, or start a new run.");
            }
        }
        return listedCases();
    }

    private DatasetFolder listedCases() {
        return new DatasetFolder(path, sites().stream().map(FrozenSite::open).toList());
    }

    private List<FrozenSite> sites() {
        return Listing.all(path).stream()
                .filter(entry -> Files.isDirectory(entry) && !Listing.isHidden(entry))
                .map(FrozenSite::new)
                .toList();
    }

    private static FileList listWithProgress(FrozenSite site) {
        int total = site.list(Sha256::ofFile).size();
        var checked = new AtomicLong();
        return site.list(file -> {
            Progress.report("files checked", checked.incrementAndGet(), total);
            return Sha256.ofFile(file);
        });
    }

    /**
     * Points the run to the same files below another folder. Nothing changes until every file has been found with its checksum,
     * and repeating an interrupted move completes it.
     *
     * @throws CodedException ADG-711 if a file is not there
     */
    void follow(Path moved) throws IOException {
        if (LinkedData.isOne(path)) {
            LinkedData.follow(path, moved);
            return;
        }
        Map<FrozenSite, FileList> lists = new LinkedHashMap<>();
        for (FrozenSite site : sites()) {
            FileList before = listWithProgress(site);
            Path below = moved.resolve(before.folder().getFileName());
            FileList after = before.movedTo(Files.isDirectory(below) ? below : moved);
            List<String> changes = after.changes();
            if (!changes.isEmpty()) {
                throw new CodedException(
                        ErrorCode.RUN_DATA_CHANGED,
                        after.folder() + " has no unchanged copy of the files in " + before.folder() + ": "
                                + Listing.some(changes)
                                + ". Set --data to the folder with which the run began, wherever it is now, or start a new run.");
            }
            lists.put(site, after);
        }
        for (Map.Entry<FrozenSite, FileList> list : lists.entrySet()) {
            list.getKey().write(list.getValue());
        }
    }

    /** Describes how the user's folder differs from the data with which the run began, in whole sentences. */
    List<String> changes(Path original) {
        try {
            Map<String, SiteFolder> before = new TreeMap<>();
            open().sites().forEach(site -> before.put(site.name(), site));
            List<String> changes = new ArrayList<>();
            for (SiteFolder site : DatasetFolder.open(original).sites()) {
                SiteFolder earlier = before.remove(site.name());
                Optional<String> change = earlier == null ? Optional.of("is new") : change(earlier, site);
                change.ifPresent(what -> changes.add("Site " + site.name() + " " + what + "."));
            }
            before.keySet().forEach(site -> changes.add("Site " + site + " is gone."));
            return List.copyOf(changes);
        } catch (CodedException e) {
            return List.of(e.getMessage());
        }
    }

    private static Optional<String> change(SiteFolder before, SiteFolder now) {
        Set<String> added = new TreeSet<>(assignments(now).keySet());
        added.removeAll(assignments(before).keySet());
        if (!added.isEmpty()) {
            return Optional.of("has " + added.size() + " new cases: " + Listing.some(added));
        }
        if (!assignments(before).equals(assignments(now))) {
            return Optional.of("has fewer cases, another split or other patients");
        }
        boolean isNamedAlike = before.description()
                        .labels()
                        .equals(now.description().labels())
                && before.description().channelNames().equals(now.description().channelNames());
        return isNamedAlike ? Optional.empty() : Optional.of("has other names for its classes or channels");
    }

    /** The split and the declared patient of each case, by its name. */
    private static Map<String, String> assignments(SiteFolder site) {
        return site.cases().stream()
                .collect(Collectors.toMap(
                        RunData::nameOf,
                        files -> files.split() + files.declaredPatient().orElse("")));
    }

    /** The name without any subfolder of images/, which {@link LinkedData} does not keep. */
    private static String nameOf(CaseFiles files) {
        return Path.of(files.name()).getFileName().toString();
    }
}

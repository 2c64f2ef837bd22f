package org.asyndgan.imaging.prepared;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.base.FolderTree;
import org.asyndgan.base.Parallel;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.base.Progress;
import org.asyndgan.base.Sha256;
import org.asyndgan.imaging.access.FileMemo;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.volume.SharedFolder;
import org.asyndgan.imaging.volume.VolumeFiles;
import tools.jackson.core.JacksonException;

/**
 * Keeps a site's prepared cases on disk, so that they need no heap and are prepared only once. It holds real images.
 *
 * <p>There is one folder per combination of settings and survey, and at most two: the one last {@linkplain #pin pinned} and the one
 * last loaded. An entry is named by a hash of the case's files, so changed data never finds an old entry. Not thread-safe.
 */
public final class CaseCache {

    /** Raise it with any change to how cases are read, surveyed, prepared or stored. */
    private static final int FORMAT = 17;

    /** Disk space that is left for snapshots and the audit log. */
    private static final long RESERVE_BYTES = 512L << 20;

    /** The number of cases from which the size of the others is estimated. */
    private static final int MIN_ESTIMATE_CASES = 10;

    private final Path root;
    private final Path pinFile;
    private final long reserveBytes;
    private final FileMemo<String> hashes;
    private final FileMemo<Boolean> intact;
    private String lastLoaded = "";
    private String inUse = "";
    private volatile boolean isFull;

    /** Uses this folder, which is created on first use and must hold nothing else. */
    public CaseCache(Path root) {
        this(root, RESERVE_BYTES, InstantSource.system());
    }

    CaseCache(Path root, long reserveBytes, InstantSource clock) {
        this.root = root;
        this.pinFile = root.resolve("pinned");
        this.reserveBytes = reserveBytes;
        this.hashes = new FileMemo<>(clock, Sha256::ofFile);
        this.intact = new FileMemo<>(clock, file -> new CacheEntry(file).isIntact());
    }

    /** Returns the site's cases in order, and prepares only those that have no intact entry. */
    List<PreparedCase> load(Preparation preparation, CaseSurvey<?> survey) {
        SiteFolder site = preparation.site();
        lastLoaded = hash(FORMAT, preparation.rule(), survey.type().getSimpleName());
        isFull = false;
        Path folder = root.resolve(lastLoaded);
        Map<CaseFiles, Path> entries = new LinkedHashMap<>();
        Progress.forEach(
                "cases of " + site.name() + " compared with the cache",
                site.cases(),
                file -> entries.put(file, folder.resolve(key(file))));
        List<PreparedCase> cases = new ArrayList<>();
        try {
            evict(folder, entries.values());
            Set<CaseFiles> missing = new HashSet<>();
            for (CaseFiles file : site.cases()) {
                if (!Files.exists(entries.get(file)) || !intact.get(entries.get(file))) {
                    missing.add(file);
                }
            }
            var bytes = new AtomicLong();
            Set<CaseFiles> waiting = new HashSet<>(missing);
            Parallel.forEach(
                    preparation.progressUnit(),
                    site.cases(),
                    file -> {
                        var entry = new CacheEntry(entries.get(file));
                        if (missing.contains(file)) {
                            prepare(entry, preparation.read(file), preparation, survey);
                        }
                        return entry;
                    },
                    (file, entry) -> {
                        cases.add(open(entry, file, survey));
                        waiting.remove(file);
                        long mean = bytes.addAndGet(entry.path().toFile().length()) / cases.size();
                        if (cases.size() >= MIN_ESTIMATE_CASES && !waiting.isEmpty()) {
                            requireRoom(mean * waiting.size());
                        }
                    });
        } catch (CodedException e) {
            // A run that the site has not joined must not keep the disk full.
            if (isFull && !lastLoaded.equals(pinned())) {
                FolderTree.discard(folder);
            }
            throw e;
        } catch (IOException e) {
            throw unusable(root, e);
        }
        return cases;
    }

    private <F> PreparedCase open(CacheEntry entry, CaseFiles file, CaseSurvey<F> survey) {
        try {
            CacheEntry.Index index = entry.index();
            survey.consumer().accept(file, index.factsAs(survey.type()));
            return entry.open(index, file);
        } catch (IOException | JacksonException e) {
            throw unusable(root, e);
        }
    }

    /**
     * Gives another cache on the same disk the entries of the last load, as hard links. If the disk has none, that cache
     * prepares the cases again.
     */
    public void shareWith(CaseCache other) {
        try {
            Path target = PrivateFiles.createFolder(
                    PrivateFiles.createFolder(other.root).resolve(lastLoaded));
            for (Path entry :
                    list(root.resolve(lastLoaded), own -> Files.notExists(target.resolve(own.getFileName())))) {
                Files.createLink(target.resolve(entry.getFileName()), entry);
            }
        } catch (IOException | UnsupportedOperationException e) {
            // Sharing only saves time and space.
        }
    }

    /** Keeps the last loaded data set readable until {@link #release}, and its folder until another one is pinned. */
    public void pin() {
        inUse = lastLoaded;
        try {
            if (!pinned().equals(inUse)) {
                AtomicFile.write(pinFile, file -> Files.writeString(file, inUse));
            }
        } catch (IOException e) {
            throw unusable(root, e);
        }
    }

    /** Returns the SHA-256 of a file, which is read again only if it has changed. */
    public String checksum(Path file) throws IOException {
        return hashes.get(file);
    }

    /** Allows the next load to delete the entries of cases that have changed or were removed. */
    public void release() {
        inUse = "";
    }

    /** Deletes all images, as far as possible, and the parent folder if that is then empty. */
    public void discard() {
        FolderTree.discard(root);
        try {
            Files.delete(root.getParent());
        } catch (IOException e) {
            // It holds other caches.
        }
    }

    private String pinned() {
        try {
            return Files.exists(pinFile) ? Files.readString(pinFile, StandardCharsets.ISO_8859_1) : "";
        } catch (IOException e) {
            throw unusable(root, e);
        }
    }

    /** A case has the same key under all settings, so a removed case is also deleted from the pinned folder. */
    private void evict(Path folder, Collection<Path> entries) throws IOException {
        PrivateFiles.createFolder(root);
        PrivateFiles.createFolder(folder);
        Set<Path> keys = entries.stream().map(Path::getFileName).collect(Collectors.toSet());
        List<String> kept = List.of(lastLoaded, pinned());
        for (Path other : list(root, Files::isDirectory)) {
            String name = other.getFileName().toString();
            if (!kept.contains(name)) {
                FolderTree.remove(other);
            } else if (!name.equals(inUse)) {
                for (Path stale : list(other, entry -> !keys.contains(entry.getFileName()))) {
                    Files.delete(stale);
                }
            }
        }
        hashes.forgetDeleted();
        intact.forgetDeleted();
    }

    private static List<Path> list(Path folder, Predicate<Path> filter) throws IOException {
        try (Stream<Path> paths = Files.list(folder)) {
            return paths.filter(filter).toList();
        }
    }

    private void prepare(CacheEntry entry, LoadedCase loaded, Preparation preparation, CaseSurvey<?> survey) {
        if (!entry.path().endsWith(key(loaded.file()))) {
            throw new CodedException(
                    ErrorCode.CACHE_UNUSABLE,
                    "The site's files changed while they were being prepared. Restart the worker once they are complete.");
        }
        Object facts = survey.measure().apply(loaded);
        DatasetSettings settings = preparation.settings();
        Resize size = loaded.scan().scaled(settings);
        long pixels =
                (long) Math.max(settings.imageSize(), size.height()) * Math.max(settings.imageSize(), size.width());
        requireRoom(CaseMemory.keptBytes(loaded.scan().slices() * pixels, settings));
        PreparedCase prepared = preparation.prepare(loaded);
        try {
            // The checksum detects what a power failure leaves behind.
            AtomicFile.writeWithoutSync(
                    entry.path(),
                    temporary -> new CacheEntry(temporary)
                            .write(prepared, loaded.scan().spacing()[0], facts));
        } catch (IOException e) {
            throw unusable(root, e);
        }
    }

    private void requireRoom(long bytes) {
        long free = root.toFile().getUsableSpace();
        if (free - reserveBytes < bytes) {
            isFull = true;
            throw new CodedException(
                    ErrorCode.CACHE_UNUSABLE,
                    "The image cache in " + root + " needs at least " + ((bytes + reserveBytes) >> 20)
                            + " MiB of free disk space to continue, but there are " + (free >> 20)
                            + " MiB. Free up space and restart the worker, or use a run with a larger --image-spacing.");
        }
    }

    /** Hashes the paths and contents of all files that a case is read from. */
    private String key(CaseFiles file) {
        List<Path> paths = new ArrayList<>(file.scan().files().values());
        paths.add(file.label());
        Map<Path, String> contents = new TreeMap<>();
        for (Path path : paths.stream()
                .flatMap(entry -> SharedFolder.filesOf(entry).stream())
                .toList()) {
            try (Stream<Path> inside = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
                for (Path part : inside.filter(Files::isRegularFile)
                        .filter(Files::isReadable)
                        .toList()) {
                    contents.put(part, hashes.get(part));
                    Path voxels = VolumeFiles.dataFile(part).orElse(part);
                    if (!voxels.equals(part)) {
                        contents.put(voxels, hashes.get(voxels));
                    }
                }
            } catch (IOException | UncheckedIOException e) {
                // Matches no entry, so the case is read, which explains the problem.
                contents.put(path, UUID.randomUUID().toString());
            }
        }
        return hash(file.scan().files(), file.label(), new TreeMap<>(file.scan().channelNames()), contents);
    }

    private static String hash(Object... parts) {
        return Sha256.hex(Arrays.toString(parts).getBytes(StandardCharsets.UTF_8));
    }

    static CodedException unusable(Path folder, Exception e) {
        return new CodedException(
                ErrorCode.CACHE_UNUSABLE,
                "The image cache in " + folder + " cannot be used: " + FileErrors.reason(e)
                        + ". Check its permissions and free disk space, and restart the worker, which rebuilds it.",
                e);
    }
}

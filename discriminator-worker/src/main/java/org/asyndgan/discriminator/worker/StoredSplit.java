package org.asyndgan.discriminator.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.PrivateFiles;
import org.asyndgan.base.format.Json;
import org.asyndgan.discriminator.algorithm.secret.KeyedRandom;
import org.asyndgan.discriminator.approval.SiteLayout;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.HeldOut;
import org.asyndgan.imaging.patients.Split;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;

/**
 * The split that each case of a site had at its first use, so that added patients move no other between training and
 * test. A manifest overrules it. Errors are ADG-511, and ADG-411 if the site's secret is needed and unusable.
 *
 * <p>The file names cases, so it is private, and a purge replaces it by hashes that are keyed with the site's secret.
 */
public record StoredSplit(Path file, Path hashFile, Path secretFile) {

    /** The split in the state folder of a site's worker. */
    public static StoredSplit in(Path state, String site) {
        var layout = new SiteLayout(state, site);
        return new StoredSplit(
                layout.of(SiteLayout.Part.SPLIT),
                layout.of(SiteLayout.Part.SPLIT_HASHES),
                layout.of(SiteLayout.Part.SECRET));
    }

    /** The split of those cases that are known, by their names. */
    public Map<String, Split> of(List<CaseFiles> cases) {
        Map<String, Split> known = new HashMap<>();
        if (Files.exists(hashFile)) {
            var key = new KeyedRandom(SiteSecret.read(secretFile));
            Map<String, Split> byHash = hashes(key);
            cases.forEach(files -> known.compute(files.name(), (name, _) -> byHash.get(hash(key, name))));
        }
        Map<String, Split> byName = names();
        cases.forEach(files ->
                Optional.ofNullable(byName.get(files.name())).ifPresent(split -> known.put(files.name(), split)));
        return known;
    }

    HeldOut heldOut() {
        return HeldOut.keeping((_, cases) -> of(cases));
    }

    /** Adds the cases that the site is about to train on. Cases that are absent at the moment are remembered. */
    public void add(SiteFolder used) {
        Map<String, Split> before = names();
        Map<String, Split> all = new TreeMap<>(before);
        used.cases().forEach(files -> all.put(files.name(), files.split()));
        if (!all.equals(before)) {
            write(file, all);
        }
    }

    /** Adds all named cases to the {@link #hashFile}, so that the file with their names can be deleted. */
    void keepAsHashes() {
        Map<String, Split> byName = names();
        if (!byName.isEmpty()) {
            var key = new KeyedRandom(SiteSecret.keptIn(secretFile));
            // Sorted by hash, because the order of the names would help to guess them.
            Map<String, Split> byHash = new TreeMap<>(Files.exists(hashFile) ? hashes(key) : Map.of());
            byName.forEach((name, split) -> byHash.put(hash(key, name), split));
            write(hashFile, new Hashes(hash(key, ""), byHash));
        }
    }

    private static String hash(KeyedRandom key, String name) {
        return HexFormat.of().formatHex(key.mark("split", name.getBytes(UTF_8)));
    }

    private Map<String, Split> names() {
        return Files.exists(file) ? read(file, new TypeReference<Map<String, Split>>() {}) : Map.of();
    }

    private Map<String, Split> hashes(KeyedRandom key) {
        Hashes stored = read(hashFile, new TypeReference<Hashes>() {});
        if (!stored.keyCheck().equals(hash(key, ""))) {
            throw unusable(
                    hashFile,
                    "read, because it was hashed with another secret than " + secretFile
                            + ". Restore that secret, or delete the split and give each case its split in manifest.csv.",
                    null);
        }
        return stored.cases();
    }

    private static <T> T read(Path path, TypeReference<T> type) {
        try {
            return Json.MAPPER.readValue(path, type);
        } catch (JacksonException e) {
            throw unusable(path, "read. Restore it, or delete it and give each case its split in manifest.csv.", e);
        }
    }

    private static void write(Path path, Object value) {
        try {
            PrivateFiles.write(path, Json.MAPPER.writeValueAsBytes(value));
        } catch (IOException e) {
            throw unusable(path, "written. Free disk space, or fix the folder's permissions.", e);
        }
    }

    private static CodedException unusable(Path path, String what, Exception cause) {
        return new CodedException(
                ErrorCode.STATE_FOLDER_UNUSABLE, "The site's split in " + path + " cannot be " + what, cause);
    }

    /** {@code keyCheck} is the hash of the empty name. Without it, another secret would make every case look new. */
    record Hashes(String keyCheck, Map<String, Split> cases) {

        Hashes {
            Objects.requireNonNull(keyCheck);
            Objects.requireNonNull(cases);
        }
    }
}

package org.asyndgan.cli.run;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.asyndgan.base.AtomicFile;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.FileErrors;
import org.asyndgan.imaging.dataset.CaseFiles;
import org.asyndgan.imaging.dataset.Scan;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.volume.Plane;

/**
 * The privacy ledgers of local runs, each of which lists the pixel hashes of all images ever assigned to it.
 *
 * <p>A site gets the ledger that lists any of its training images. Patient ids are not used, because unrelated data
 * sets reuse them.
 */
final class LocalLedgers {

    private static final String IMAGES = "images.sha256";

    private final Path folder;
    private final Map<Path, Set<String>> images = new TreeMap<>();

    private LocalLedgers(Path folder) throws IOException {
        this.folder = folder;
        try (Stream<Path> ledgers = Files.list(folder)) {
            for (Path ledger : ledgers.toList()) {
                if (Files.exists(ledger.resolve(IMAGES))) {
                    images.put(ledger, new TreeSet<>(Files.readAllLines(ledger.resolve(IMAGES))));
                }
            }
        }
    }

    /**
     * Returns the ledger folder of each site by name, and records the site's images in it.
     *
     * @throws CodedException ADG-713 unless each site has exactly one ledger to itself; ADG-422 on an I/O error
     */
    static Map<String, Path> assign(Path folder, List<SiteFolder> sites) {
        try (FileChannel lock = FileChannel.open(
                Files.createDirectories(folder).resolve(".lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE)) {
            lock.lock();
            return new LocalLedgers(folder).assignAll(sites);
        } catch (IOException e) {
            throw new CodedException(
                    ErrorCode.LEDGER_UNUSABLE,
                    "The privacy ledgers in " + folder + " cannot be updated: " + FileErrors.reason(e)
                            + ". Free space or fix the permissions, then start again.",
                    e);
        }
    }

    private Map<String, Path> assignAll(List<SiteFolder> sites) throws IOException {
        Map<String, Path> ledgers = new HashMap<>();
        Map<Path, String> owners = new HashMap<>();
        for (SiteFolder site : sites) {
            Set<String> hashes = hashes(site);
            Path ledger = find(site.name(), hashes);
            String other = owners.put(ledger, site.name());
            if (other != null) {
                throw conflict("Sites " + other + " and " + site.name() + " would spend the same privacy budget twice:"
                        + " they share an image, or were one site in an earlier run");
            }
            images.computeIfAbsent(ledger, unused -> new TreeSet<>()).addAll(hashes);
            ledgers.put(site.name(), ledger);
        }
        for (Path ledger : ledgers.values()) {
            Files.createDirectories(ledger);
            AtomicFile.write(ledger.resolve(IMAGES), file -> Files.write(file, images.get(ledger)));
        }
        return ledgers;
    }

    private static Set<String> hashes(SiteFolder site) {
        Set<String> hashes = new TreeSet<>();
        for (CaseFiles files : site.cases(Split.TRAIN)) {
            hashes.addAll(Scan.read(files.scan(), Plane.AXIAL).channelHashes());
        }
        return hashes;
    }

    /** Returns the ledger that lists any of these images, or else an unused folder. */
    private Path find(String site, Set<String> hashes) {
        List<Path> known = new ArrayList<>(images.keySet());
        known.removeIf(ledger -> Collections.disjoint(images.get(ledger), hashes));
        if (known.size() > 1) {
            throw conflict("Site " + site + " has images from several privacy ledgers, " + known
                    + ", but can charge only one");
        }
        if (known.size() == 1) {
            return known.get(0);
        }
        Path unused = folder.resolve(site);
        for (int number = 2; images.containsKey(unused); number++) {
            unused = folder.resolve(site + "-" + number);
        }
        return unused;
    }

    private static CodedException conflict(String what) {
        return new CodedException(
                ErrorCode.LEDGER_CONFLICT, what + ". Keep each image in one site, grouped as in earlier runs.");
    }
}

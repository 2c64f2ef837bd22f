package org.asyndgan.cli.plan;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.generator.algorithm.image.References;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.Scan;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.reference.ReferenceScan;
import org.asyndgan.protocol.RunSettings;

/** Reads the references of {@code train} and {@code experiment}, which can check them against the sites' files. */
public final class LocalReferences {

    private LocalReferences() {}

    /**
     * Reads and checks the references for a new run.
     *
     * @param withholdsStatistics whether the sites keep their class statistics, as they do under differential privacy
     * @throws CodedException ADG-224 to ADG-226
     */
    public static References read(
            RunSettings run,
            Optional<Path> folder,
            DatasetFolder data,
            boolean withholdsStatistics,
            Consumer<String> notes) {
        if (folder.isPresent() && withholdsStatistics) {
            throw new CodedException(
                    ErrorCode.REFERENCE_MISFIT,
                    "--reference needs class statistics, which sites do not share under differential privacy or with"
                            + " withhold-statistics. Remove that setting or --reference.");
        }
        References references = References.forNewRun(run, folder);
        if (folder.isEmpty()) {
            return references;
        }
        Map<String, List<LabelMap>> masks = new TreeMap<>();
        for (SiteFolder site : data.sites()) {
            site.cases()
                    .forEach(one ->
                            requireNoCopy(Scan.read(one.scan(), run.image().plane()), references));
            masks.put(site.name(), SiteDataset.sampleMasks(site, run.classTable(), run.dataset()));
        }
        references.requireFit(run, masks);
        notes.accept(references.describe());
        return references;
    }

    private static void requireNoCopy(Scan ofSite, References references) {
        List<String> hashes = ofSite.channelHashes();
        for (ReferenceScan scan : references.scans()) {
            if (hashes.contains(scan.voxelHash())) {
                throw new CodedException(
                        ErrorCode.REFERENCE_INVALID,
                        "Reference " + scan.file() + " is a copy of a site's case "
                                + ofSite.files().name()
                                + ", whose anatomy the data set would show. Use scans that are public or the centre's own.");
            }
        }
    }
}

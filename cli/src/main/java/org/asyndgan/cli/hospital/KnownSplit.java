package org.asyndgan.cli.hospital;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.cli.option.WorkerFlags;
import org.asyndgan.discriminator.approval.AuditLog;
import org.asyndgan.discriminator.worker.StoredSplit;
import org.asyndgan.imaging.access.Listing;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.CaseFiles;
import org.asyndgan.imaging.patients.Split;

/** The splits that the sites' workers have stored in a state folder, for an evaluation after their run. */
public record KnownSplit(Path state) {

    private static final String STATE_FOLDER = "state";

    /** Uses the given folder, or that of the local run or the evaluation which has written a data set or a model, or else the default one. */
    public static KnownSplit find(Optional<Path> given, Path result) {
        if (given.isPresent() && AuditLog.sitesIn(given.get()).isEmpty()) {
            throw new IllegalArgumentException("--state " + given.get()
                    + " is not the state folder of a site's worker; give that one, or leave the option out");
        }
        Path ofRun = result.toAbsolutePath().normalize().resolveSibling(STATE_FOLDER);
        return new KnownSplit(given.orElseGet(() -> Files.isDirectory(ofRun) ? ofRun : WorkerFlags.defaultState()));
    }

    /** Stores the split of these cases beside a U-Net that learns from them, where {@link #find} looks for it. */
    static void storeBeside(Path model, DatasetFolder data) {
        Path state = model.resolveSibling(STATE_FOLDER);
        data.sites().forEach(site -> StoredSplit.in(state, site.name()).add(site));
    }

    /** The split of a site's cases, by name. A hospital's data folder need not have the name of its only site. */
    Map<String, Split> of(String site, List<CaseFiles> cases) {
        List<String> sites = AuditLog.sitesIn(state);
        return StoredSplit.in(state, sites.size() == 1 ? sites.get(0) : site).of(cases);
    }

    /** Whether some case of each site is known. */
    boolean covers(DatasetFolder data) {
        return data.sites().stream()
                .allMatch(site -> !of(site.name(), site.cases()).isEmpty());
    }

    /** Fails with ADG-620 if a manifest has made a test case of one that was trained on. */
    public void requireUnseenTestCases(SiteFolder site) {
        Map<String, Split> known = of(site.name(), site.cases());
        List<String> seen = site.cases(Split.TEST).stream()
                .map(CaseFiles::name)
                .filter(name -> known.get(name) == Split.TRAIN)
                .toList();
        if (!seen.isEmpty()) {
            throw new CodedException(
                    ErrorCode.PATIENT_LEAKAGE,
                    "According to " + state + ", these test cases of site " + site.name()
                            + " were training cases in the run, so their scores would be too high: "
                            + Listing.some(seen) + ". Give them the split train in manifest.csv.");
        }
    }
}

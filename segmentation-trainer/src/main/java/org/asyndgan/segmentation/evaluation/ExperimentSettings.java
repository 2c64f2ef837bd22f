package org.asyndgan.segmentation.evaluation;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.backend.Engine;
import org.asyndgan.protocol.RunSettings;

/**
 * Everything that the results of an experiment depend on.
 *
 * @param run run settings that include the labels and channels of the data
 * @param data the data set; the test cases of all sites are used, including sites that do not train
 * @param summary the statistics of that data set
 */
public record ExperimentSettings(RunSettings run, DatasetFolder data, DatasetSummary summary) {

    /** Must be raised whenever the code trains U-Nets differently, so that cached scores are not mixed with new ones. */
    private static final int U_NET_METHOD = 8;

    /** Fails with ADG-208 if there are none. */
    public void requireTrainingCases() {
        if (data.trainingSites().isEmpty()) {
            throw lacking(data, "train");
        }
    }

    public boolean hasTestCases() {
        return data.sites().stream().anyMatch(site -> !site.cases(Split.TEST).isEmpty());
    }

    /** Fails with ADG-208 if there are none. */
    public void requireTestCases() {
        if (!hasTestCases()) {
            throw lacking(data, "test");
        }
    }

    private static CodedException lacking(DatasetFolder data, String split) {
        return new CodedException(
                ErrorCode.TOO_FEW_CASES,
                "Folder " + data.root() + " has no cases to " + split + " on. Mark some \"" + split
                        + "\" in the manifest's split column.");
    }

    /** The names of the sites that have training cases. */
    public List<String> sites() {
        return siteFolders().stream().map(SiteFolder::name).toList();
    }

    public List<SiteFolder> siteFolders() {
        return data.trainingSites();
    }

    /** Returns the settings as text, keyed by name. Includes the engine and a hash of the data, but not the seed. */
    public Map<String, String> describe() {
        Map<String, String> all = new TreeMap<>();
        run.values().forEach((path, value) -> all.put(path, value.toString()));
        all.keySet().removeAll(Set.of("name", "seed"));
        all.put("u-net-patch", Integer.toString(new RunNetworks(run).uNetFrame().rows()));
        all.put("u-net-method", Integer.toString(U_NET_METHOD));
        for (DatasetSummary.Site site : summary.sites()) {

            all.put(
                    "site " + site.name(),
                    site.cases(Split.TRAIN) + " training, " + site.cases(Split.TEST) + " test cases, hash "
                            + Integer.toHexString(site.contentHash()));
        }

        all.put("engine", Engine.describe());
        return all;
    }
}

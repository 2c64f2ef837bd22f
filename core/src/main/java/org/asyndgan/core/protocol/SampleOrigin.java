package org.asyndgan.core.protocol;

import java.util.Optional;
import org.asyndgan.base.ErrorCode;

/**
 * The provenance of a release, for its data card.
 *
 * @param seed of the run
 * @param sites whose discriminators the generator learnt from, at least 1
 * @param morphed true if all sites shared morphed masks
 * @param sitesWithoutAlarm whose copy check was on throughout the run and raised no alarm
 * @param sitesWithAlarm whose copy check raised an alarm; at the remaining sites it was off for all or part of the run
 * @param privacy the bound for all that the generator has learnt, its initial weights included; empty if there is none
 * @param initialWeights their origin; empty if the run began with random weights
 */
public record SampleOrigin(
        long seed,
        int sites,
        boolean morphed,
        int sitesWithoutAlarm,
        int sitesWithAlarm,
        Optional<PrivacyStatement> privacy,
        Optional<WeightsOrigin> initialWeights) {

    public SampleOrigin {
        if (sites < 1) {
            throw new IllegalArgumentException("Samples come from " + sites + " sites; there must be at least 1");
        }
        if (sitesWithoutAlarm < 0 || sitesWithAlarm < 0 || sitesWithAlarm > sites - sitesWithoutAlarm) {
            throw new IllegalArgumentException("Samples come from " + sites + " sites, but state the copy checks of "
                    + sitesWithoutAlarm + " and " + sitesWithAlarm);
        }
        if (privacy.isPresent()
                && initialWeights.filter(origin -> origin.privacy().isEmpty()).isPresent()) {
            throw new IllegalArgumentException("Samples state a privacy bound, but their initial weights have none");
        }
    }

    /** The result of the sites' copy checks in whole sentences, for data cards and reports. */
    public String copyCheck() {
        int off = sites - sitesWithoutAlarm - sitesWithAlarm;
        if (off == sites) {
            return "No site compared the synthetic images with its real ones throughout the training.";
        }
        String ofSites = " of " + sites + (sites == 1 ? " site" : " sites");
        String result = sitesWithAlarm == 0
                ? "The copy check ran at " + sitesWithoutAlarm + ofSites + " and raised no alarm."
                : "The copy check raised an ALARM (" + ErrorCode.COPY_ALARM + ") at " + sitesWithAlarm + ofSites
                        + " and none at " + sitesWithoutAlarm
                        + ": the released images may contain copies of real ones.";
        return result + (off == 0 ? "" : " At " + off + " it was off for all or part of the run.");
    }
}

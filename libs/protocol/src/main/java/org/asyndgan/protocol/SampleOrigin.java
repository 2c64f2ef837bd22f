package org.asyndgan.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.imaging.mask.MaskComparison;

/**
 * The provenance of a synthetic data set, for its data card.
 *
 * @param shares one entry for each site that the generator was trained with, at least 1; largest first, without names
 * @param sitesWithoutAlarm number of sites whose copy check was on throughout the run and raised no alarm
 * @param sitesWithAlarm number of sites whose check raised an alarm; the remaining sites had it off at some point
 * @param withdrawals the sites that are left out by their own decision, earliest first
 * @param revision rises if a site withdraws or returns after the last step; a higher revision replaces all earlier samples
 * @param masks how the new masks compare with the real ones
 * @param denoisers number of sites from whose denoisers the draft was learnt; 0 in a run without a draft
 * @param unlearntClasses indices of the classes that the masks have, but for which no denoiser has answered
 */
public record SampleOrigin(
        long seed,
        List<SiteShare> shares,
        int sitesWithoutAlarm,
        int sitesWithAlarm,
        List<Withdrawal> withdrawals,
        int revision,
        MaskComparison masks,
        int denoisers,
        List<Integer> unlearntClasses) {

    public SampleOrigin {
        shares = List.copyOf(shares);
        withdrawals = List.copyOf(withdrawals);
        unlearntClasses = List.copyOf(unlearntClasses);
        int sites = shares.size();
        if (sites < 1) {
            throw new IllegalArgumentException("Samples come from " + sites + " sites; there must be at least 1");
        }
        if (sitesWithoutAlarm < 0 || sitesWithAlarm < 0 || sitesWithAlarm > sites - sitesWithoutAlarm) {
            throw new IllegalArgumentException("Samples come from " + sites + " sites, but the copy check counts are "
                    + sitesWithoutAlarm + " and " + sitesWithAlarm);
        }
        if (denoisers < 0 || denoisers > sites) {
            throw new IllegalArgumentException(
                    "Samples come from " + sites + " sites, but from " + denoisers + " denoisers");
        }
    }

    public int sites() {
        return shares.size();
    }

    /** Says which generator made the images, for data cards and reports. */
    public String generator() {
        if (denoisers == 0) {
            return "The generator made the images directly from the masks, without a draft.";
        }
        return "Each image is a refined draft. The draft network learnt from the "
                + (denoisers == 1 ? "denoiser of 1 site" : "denoisers of " + denoisers + " sites") + ".";
    }

    /** Warns if no style was checked, if some sites have none of their own, and of classes that the draft lacks. */
    public List<String> styleWarnings(RunSettings run) {
        List<String> warnings = new ArrayList<>();
        if (denoisers == 0 || run.draft().unchecked()) {
            warnings.add(
                    "Warning: no site has checked that the images of this run show their masks, so they may be useless."
                            + (denoisers == 0
                                    ? " The style check needs a denoiser."
                                    : " --draft-unchecked has turned the style check off."));
        }
        if (denoisers > 0 && denoisers < sites()) {
            warnings.add("Warning: the draft has learnt the styles of only " + denoisers + " of the " + sites()
                    + " sites. The others joined too late or gave no denoiser, for example because it had not learnt the site's style."
                    + " The data set has no cases in their styles, so it may suit them less.");
        }
        IntStream.range(0, run.classes())
                .filter(unlearntClasses::contains)
                .forEach(
                        k -> warnings.add(
                                "Warning: no denoiser has taught class " + run.className(k)
                                        + ", so the images may not show it where the masks do. Do not rely on this data set for that class."));
        return warnings;
    }

    /** Returns the {@link #copyCheck} if it has raised an alarm, and otherwise nothing. */
    public List<String> alarms() {
        return sitesWithAlarm > 0 ? List.of(copyCheck()) : List.of();
    }

    /** Describes the result of the sites' copy checks, for data cards and reports. */
    public String copyCheck() {
        int sites = sites();
        int off = sites - sitesWithoutAlarm - sitesWithAlarm;
        if (off == sites) {
            return "No site compared the synthetic images with its real ones throughout the training.";
        }
        String ofSites = " of " + sites + (sites == 1 ? " site" : " sites");
        String result = sitesWithAlarm == 0
                ? "The copy check ran at " + sitesWithoutAlarm + ofSites + " and raised no alarm."
                : "The copy check raised an ALARM (" + ErrorCode.COPY_ALARM + ") at " + sitesWithAlarm + ofSites
                        + " and none at " + sitesWithoutAlarm
                        + ": the synthetic images may contain copies of real ones." + afterAlarm();
        return result + (off == 0 ? "" : " At " + off + " it was off for all or part of the run.");
    }

    private String afterAlarm() {
        long unresolved = withdrawals.stream().filter(Withdrawal::isCopyAlarm).count();
        return unresolved < sitesWithAlarm
                ? " A site whose operator has accepted the risk and resumed it still supplies masks and style (the look of its images) to the data set."
                : " The data set has no masks or style of these sites, but the generator was trained with them.";
    }
}

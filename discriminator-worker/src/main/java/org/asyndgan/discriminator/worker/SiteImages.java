package org.asyndgan.discriminator.worker;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.discriminator.algorithm.LocalSite;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.inspect.Conventions;
import org.asyndgan.imaging.inspect.DataProfile;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.imaging.inspect.LabelLegend;
import org.asyndgan.imaging.inspect.NameCheck;
import org.asyndgan.imaging.inspect.ProfileChecks;
import org.asyndgan.imaging.inspect.SiteSurvey;
import org.asyndgan.imaging.labels.LabelMapping;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.patients.Split;
import org.asyndgan.imaging.prepared.CaseCache;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.imaging.problem.DatasetException;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.runtime.setting.Settings;
import org.asyndgan.runtime.setting.SettingsException;
import org.asyndgan.unet.FineTuning;
import org.asyndgan.unet.SampleAugmentation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A site's images, loaded with the settings of one run.
 *
 * @param heapBytes upper bound of the heap for their indexes; the pixels are on disk
 * @param differences from the run's conventions. The centre must not learn of them, or it could probe the site's
 *     measurements with invented profiles. Staff may pass the log to the centre, so it gets only their number
 * @param smallest the training case with the lowest resolution
 */
record SiteImages(
        RunSettings run,
        SiteDataset dataset,
        long heapBytes,
        CaseSize smallest,
        SiteFolder cases,
        LabelLegend legend,
        List<Warning> differences) {

    private static final Logger LOG = LoggerFactory.getLogger(SiteImages.class);

    /** Lists the site's files and runs the checks that do not depend on a run. */
    static SiteFolder list(SiteProperties properties) {
        SiteFolder folder = checked(properties, () -> SiteFolder.open(Path.of(properties.data())));
        if (!folder.skipped().ownOutput().isEmpty()) {
            LOG.warn(
                    "Skipped synthetic cases or predicted masks, which `asyndgan inspect` lists count={}",
                    folder.skipped().ownOutput().size());
        }
        return folder;
    }

    /** Like {@link #list}, for cases that need not come from a scan of the folder. */
    static SiteFolder checked(SiteProperties properties, Supplier<SiteFolder> cases) {
        LabelMapping mapping =
                Settings.mapped(SiteProperties.PREFIX + ".label-map", () -> LabelMapping.parse(properties.labelMap()));
        if (!mapping.sites().stream().allMatch(properties.name()::equals)) {
            throw SettingsException.refused("label-map " + mapping + " names another site than " + properties.name()
                    + ", so it would not apply; remove the prefix SITE: from this site's rules, and the other rules");
        }
        SiteFolder folder = cases.get().named(properties.name()).with(mapping);
        folder.require(Split.TRAIN, 1);
        return folder;
    }

    /** Loads the images or throws a {@link CodedException}. {@code heldBytes} is the heap used by another run. */
    static SiteImages read(
            SiteProperties properties, SiteFolder cases, CaseCache cache, RunSettings run, long heldBytes) {
        try {
            return load(properties, cases, cache, run, heldBytes);
        } catch (OutOfMemoryError e) {
            throw new CodedException(
                    ErrorCode.OUT_OF_MEMORY,
                    "One of the site's cases does not fit into the heap at the run's scale. Raise the limit with"
                            + " JDK_JAVA_OPTIONS=-Xmx4g, or use a run with a larger --image-spacing.",
                    e);
        }
    }

    private static SiteImages load(
            SiteProperties properties, SiteFolder cases, CaseCache cache, RunSettings run, long heldBytes) {
        new RunNetworks(run).requireFit();
        if (run.hasRounds()) {
            // Fails before the approval, and not weeks later in the rounds.
            SampleAugmentation.parse(run.segmentation().augmentation());
            FineTuning.memory(run).require();
        }
        SiteFolder folder = cases.numberedAs(run.classTable());
        Optional<String> conflict = folder.conflictWith(run.classTable());
        if (conflict.isPresent() && !properties.accepted().contains(WarningCode.CLASS_NAMES)) {
            // Inferred classes are named after label files, so the text is no longer about settings alone.
            throw folder.description().isInferred()
                    ? new DatasetException(ErrorCode.SETTING_INVALID, conflict.get() + ".")
                    : SettingsException.refused(conflict.get());
        }
        DatasetFolder alone = DatasetFolder.of(folder);
        Inspection channels = NameCheck.ofChannels(alone, run.dataset());
        channels.findings().forEach(finding -> LOG.warn("{}", finding));
        channels.requireAccepted(properties.accepted());
        boolean skipsBody = run.image().body() && properties.withholdBody();
        DatasetSettings settings = (skipsBody ? run.with("image.body", false) : run).dataset();
        var progress = new LoadProgress(run, folder, heldBytes, !properties.withholdDenoiser());
        Preparation preparation = Preparation.of(folder, run.classTable(), settings);
        var survey = new SiteSurvey(folder, preparation.labels());
        SiteDataset prepared = preparation.cachedIn(cache, progress.feeding(survey));
        DatasetSummary summary = survey.summary(run.classTable());
        Inspection inspection = Inspection.of(alone, summary);
        SiteDataset dataset = skipsBody ? prepared.withEmptyBody() : prepared;
        requireSameMeaning(run, dataset);
        List<Warning> differences = differences(run, summary.profile());
        if (!differences.isEmpty()) {
            LOG.warn("Some conventions differ from the run's, which the dry run lists count={}", differences.size());
        }

        int warnings = inspection.warnings().size();
        if (warnings > 0) {
            LOG.warn("The data has warnings, which `asyndgan inspect` or the dry run lists count={}", warnings);
        }
        try {
            inspection.requireAccepted(properties.accepted());
        } catch (DatasetException e) {
            // A renumbered class also looks like a missing one, whose remedy would be wrong. Both errors have one code.
            Warning.requireAccepted(differences, properties.accepted());
            throw e;
        }
        return new SiteImages(
                run,
                dataset,
                progress.heapBytes(),
                progress.smallest(),
                folder,
                LabelLegend.of(run.classTable(), summary),
                differences);
    }

    /** These hold measurements, and class names that can come from file names, so they are not for logs. */
    private static List<Warning> differences(RunSettings run, DataProfile site) {
        List<Warning> differences = new ArrayList<>(new Conventions(run.profile()).compare(site));
        differences.addAll(ProfileChecks.lostClasses(site, run.dataset()));
        if (run.image().symmetry().compareTo(site.symmetryLimit()) > 0) {
            differences.add(
                    new Warning(
                            WarningCode.CLASS_POSITION,
                            "A class keeps to one side of the images, but the run flips them. Ask the centre for --image-symmetry none."));
        }
        return differences;
    }

    /** Describes how the site's names are matched to each other and to a run's. It names files, so it is not for logs. */
    static List<String> names(SiteProperties properties, RunSettings run) {
        SiteFolder folder = list(properties).numberedAs(run.classTable());
        return NameCheck.of(DatasetFolder.of(folder), run.dataset()).findings();
    }

    /** Refuses a run in which the site's classes or missing channels would silently spoil the synthetic images. */
    private static void requireSameMeaning(RunSettings run, SiteDataset dataset) {
        if (!dataset.missingChannels().isEmpty() && run.generator().siteCode() > 0) {
            throw new CodedException(
                    ErrorCode.STYLE_WITHOUT_CHANNEL,
                    "The site lacks the channels " + dataset.missingChannels() + ", so nothing would train them in its"
                            + " own style. Use a run with generator.siteCode 0, in which all sites share one style.");
        }
        if (dataset.patientsWithAllClasses() == 0 && run.generator().siteCode() > 0) {
            throw new CodedException(
                    ErrorCode.STYLE_WITHOUT_CHANNEL,
                    "The site leaves classes unlabelled, so nothing would train them in its own style. Use a run that was planned from the sites' profiles, or one with generator.siteCode 0.");
        }
    }

    /** Returns the masks that the site would share. */
    SharedMasks shared(SiteProperties properties, byte[] secret) {
        SharedMasks masks = SharedMasks.of(run, dataset, secret);
        masks.requirePackedBytesAtMost(SharedMask.MAX_BYTES_PER_SITE);
        return properties.withholdSliceOrder() ? masks.withoutSliceOrder() : masks;
    }

    /** Returns how the site would train its denoiser on these masks. */
    DenoiserPlan denoiserPlan(SiteProperties properties, SharedMasks masks, byte[] secret) {
        DenoiserPlan plan = LocalSite.denoiserPlan(run, masks, secret);
        return properties.withholdDenoiser() ? plan.withheld() : plan;
    }

    /** Returns the number of patients, as {@link SiteDataset#imagesByPatient} counts them. */
    long patientCount() {
        return dataset.imagesByPatient().size();
    }

    /** The longer side of a case at the run's scale, before padding or cropping. The name must not leave the site. */
    record CaseSize(String name, int pixels) {

        CaseSize min(CaseSize other) {
            return other.pixels < pixels ? other : this;
        }
    }
}

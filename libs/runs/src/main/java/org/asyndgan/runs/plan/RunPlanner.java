package org.asyndgan.runs.plan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.ErrorCode;
import org.asyndgan.base.method.GeneratorKind;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserGuard;
import org.asyndgan.discriminator.algorithm.denoiser.MemorisationCheck;
import org.asyndgan.discriminator.algorithm.gradient.DiscriminatorAugmentation;
import org.asyndgan.imaging.inspect.Conventions;
import org.asyndgan.imaging.inspect.DataProfile;
import org.asyndgan.imaging.inspect.Grid;
import org.asyndgan.imaging.inspect.ProfileChecks;
import org.asyndgan.imaging.problem.Warning;
import org.asyndgan.imaging.problem.WarningCode;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.diffusion.Denoiser;
import org.asyndgan.protocol.DraftLength;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteWeighting;
import org.asyndgan.unet.SampleAugmentation;

/**
 * Derives a run file from the sites' profiles and a preset, as nnU-Net derives its plans from a data set's fingerprint.
 *
 * <p>The result does not depend on the machine or on the command that asks for it. There is no budget that the stages
 * compete for, so a longer or wider stage never makes another one smaller.
 *
 * @param overrides the user's settings by path, which take precedence over both the data and the preset
 */
public record RunPlanner(Preset preset, Map<String, Object> overrides) {

    /** The settings of a preset that are fitted to the data and the overrides. All its others are kept. */
    private static final Set<String> FITTED =
            Set.of("steps", "draft.steps", "draft.size", "batchSize", "segmentation.batchSize");

    /** As in nnU-Net, larger images than this halve the U-Net's batch rather than what it sees of each. */
    private static final int MAX_SIZE_OF_FULL_BATCH = 256;

    /** Beyond this many denoisers, the draft's training grows with their number. Each then gives 50 answers by default, and its sampling chains pass through all noise levels twice. */
    private static final int DENOISERS_PER_PRESET = 16;

    /** The demo has this many. With 15 from each denoiser, its drafts ended as saturated blots. */
    private static final long MIN_ANSWERS_PER_DENOISER = 25;

    /** The smallest size that the sites' default policy allows. */
    private static final int MIN_DRAFT_SIZE = 32;

    /** A preset's U-Net suits up to this many training patients. Beyond, its steps grow in proportion. */
    private static final double PATIENTS_PER_PRESET = 50;

    /** It also suits up to this many training images. Beyond, its steps grow with the square root. */
    private static final double IMAGES_PER_PRESET = 2000;

    /** The most by which the data multiplies a preset's steps of the draft. */
    private static final double MAX_DRAFT_LENGTHENING = 10;

    /** The most steps that the sites' default policy allows a U-Net. */
    private static final double MAX_UNET_STEPS = 5000;

    /** A draft holds a class that is this many of its pixels wide, and any class unless it is enlarged more than twice. */
    private static final double MIN_HELD_WIDTH = 6;

    /** Returns the settings that the data cannot change, by path. */
    public Map<String, Object> fixed() {
        Map<String, Object> fixed = preset.read();
        fixed.keySet().removeAll(FITTED);
        fixed.putAll(overrides);
        return fixed;
    }

    /**
     * Returns what is known before the data is read, such as the run's name and plane. Its steps are not planned yet.
     *
     * @throws IllegalArgumentException if an override is invalid
     */
    public RunSettings requested() {
        // With these two values, an override of either one alone is valid.
        RunSettings unscheduled = preset.settings().with(Map.of("steps", RunSettings.MAX_STEPS, "draft.steps", 0));
        RunSettings run = unscheduled.with(overrides);
        SampleAugmentation.parse(run.segmentation().augmentation());
        return run;
    }

    /**
     * Returns the run for these sites.
     *
     * @param data measured in the {@link #requested} plane, if there is one
     * @throws IllegalArgumentException if an override is invalid, or the networks do not fit the images
     * @throws org.asyndgan.base.CodedException ADG-210 if the sites' units differ and no override chooses the channels
     */
    public RunSettings plan(DataProfile data) {
        RunSettings run = DataSettings.apply(requested(), fixed().keySet(), data);
        run = withDraftSize(run, data);
        run = withSteps(run, data);
        run = choose(run, "segmentation.steps", Math.round(run.segmentation().steps() * uNetLengthening(data)));
        run = choose(run, "generator.seesMask", run.draftSteps() > 0 && losesThinnestClass(run, data));
        if (run.generator().kind() != GeneratorKind.TRANSPOSED) {
            run = withFreshGradients(run, data.trainingSites());
        }
        if (run.image().size() > MAX_SIZE_OF_FULL_BATCH) {
            run = choose(run, "segmentation.batchSize", (run.segmentation().batchSize() + 1) / 2);
        }
        boolean augments = DiscriminatorAugmentation.helps(discriminatorEpochs(run, data));
        run = choose(run, "discriminator.augmented", augments);
        run = choose(
                run,
                "discriminator.totalWeight",
                run.weighting() == SiteWeighting.EQUAL ? data.trainingSites() : data.trainingImages());
        new RunNetworks(run).requireFit();
        return choose(run, "image.classProfiles", new Conventions(run.profile()).describe(data));
    }

    /** Keeps only as many batches open as suit Muon, but one for each site. */
    private RunSettings withFreshGradients(RunSettings run, int sites) {
        int staleness = RunSettings.STALENESS_PER_OPEN_BATCH * Math.max(sites, RunSettings.STABLE_OPEN_BATCHES);
        return run.mode() == FoldMode.ASYNC && staleness < run.allowedStaleness(sites)
                ? choose(run, "maxStaleness", staleness)
                : run;
    }

    /** The draft holds no padding, so it needs no more pixels than a typical slice has. */
    private RunSettings withDraftSize(RunSettings run, DataProfile data) {
        int multiples = Math.min(run.image().size() / Denoiser.SIZE_MULTIPLE, (int)
                Math.ceil(typicalSide(run, data) / Denoiser.SIZE_MULTIPLE));
        return choose(
                run,
                "draft.size",
                Math.max(MIN_DRAFT_SIZE, Math.min(run.draft().size(), multiples * Denoiser.SIZE_MULTIPLE)));
    }

    /** The side of a square with the area of a typical slice, in the run's pixels. Pictures are scaled to the run's size. */
    private static double typicalSide(RunSettings run, DataProfile data) {
        Grid grid = data.grid();
        double millimetres = grid.shorterSide() * Math.sqrt(grid.aspect()) * grid.pixelSpacing();
        return grid.hasVolumes()
                ? Math.min(run.image().size(), millimetres / run.image().spacing())
                : run.image().size();
    }

    private static boolean losesThinnestClass(RunSettings run, DataProfile data) {
        return typicalSide(run, data) > 2 * run.geometry().draftSize()
                && data.relativeWidthOfThinnestClass() * run.geometry().draftSize() < MIN_HELD_WIDTH;
    }

    /** A total that the user has set includes the draft's steps, which then take at most half of it. */
    private RunSettings withSteps(RunSettings run, DataProfile data) {
        RunSettings standard = preset.settings();
        if (run.generator().kind() != GeneratorKind.REFINER) {
            // The default's steps are too few for a generator that starts from nothing.
            return choose(run, "steps", (preset == Preset.DEFAULT ? Preset.PAPER.settings() : standard).steps());
        }
        int denoisers = denoisers(run, data);
        long refinerSteps = standard.steps() - standard.draft().steps();
        long draftSteps = draftSteps(run, denoisers, draftLengthening(run, data));
        long minSteps = draftSteps(run, denoisers, 1);
        if (minSteps < draftSteps && !fixed().containsKey("steps") && !fixed().containsKey("draft.steps")) {
            run = choose(run, "draft.minSteps", minSteps);
        }
        RunSettings drafted = choose(run, "draft.steps", Math.min(draftSteps, run.steps() / 2));
        // An override of 0 asks for a sixth of the usual total.
        long planned = drafted.draft().steps() > 0 ? drafted.draft().steps() : draftSteps;

        return choose(drafted, "steps", planned + refinerSteps);
    }

    private long draftSteps(RunSettings run, int denoisers, double lengthening) {
        long answers = Math.round(
                preset.settings().draft().steps() * Math.max(lengthening, (double) denoisers / DENOISERS_PER_PRESET));
        // The draft network trains on each answer separately, so it learns as much in either mode.
        return Math.max(answers, MIN_ANSWERS_PER_DENOISER * denoisers) / run.answersPerStep(Math.max(1, denoisers));
    }

    private double draftLengthening(RunSettings run, DataProfile data) {
        long denoiserSteps = denoiserSteps(run, data).sum();
        return lengthening(
                DraftLength.ANSWERS_PER_DENOISER_STEP
                        * denoiserSteps
                        / preset.settings().draft().steps(),
                MAX_DRAFT_LENGTHENING);
    }

    private double uNetLengthening(DataProfile data) {
        double byImages = Math.sqrt(data.trainingImages() / IMAGES_PER_PRESET);
        return lengthening(
                Math.max(byImages, data.trainingPatients() / PATIENTS_PER_PRESET),
                MAX_UNET_STEPS / preset.settings().segmentation().steps());
    }

    /** Only these two presets grow with the data. The others are chosen for their cost, or follow the paper. */
    private double lengthening(double factor, double max) {
        return preset == Preset.DEFAULT || preset == Preset.LARGE ? Math.max(1, Math.min(max, factor)) : 1;
    }

    /** How often the discriminators see each pixel of the real images. */
    private static double discriminatorEpochs(RunSettings run, DataProfile data) {
        long steps = run.steps() - run.draftSteps();
        double seen = (double) steps * run.batchSize() * run.answersPerStep(data.trainingSites());
        double patchesPerImage =
                Math.pow((double) run.image().size() / run.geometry().patchSize(), 2);
        return seen / patchesPerImage / data.trainingImages() / run.image().views();
    }

    private RunSettings choose(RunSettings run, String path, Object value) {
        return fixed().containsKey(path) ? run : run.with(path, value);
    }

    /** Counts the sites that have enough patients for a denoiser; 0 in a run without a draft. */
    public static int denoisers(RunSettings run, DataProfile data) {
        return (int) denoiserSteps(run, data).count();
    }

    /** The planned steps of each of those denoisers. */
    static LongStream denoiserSteps(RunSettings run, DataProfile data) {
        return data.sites().values().stream()
                .filter(site -> run.draftSteps() > 0 && site.trainingCases() > 0)
                .filter(site -> site.patients() >= DenoiserGuard.STANDARD.minPatients())
                .mapToLong(site -> DenoiserGuard.STANDARD.steps(run, site.patients()));
    }

    /** Warns about the sites that may have no denoiser, and the classes that the run's draft could learn from no site. */
    public static List<Warning> draftWarnings(RunSettings run, DataProfile data) {
        List<Warning> warnings = new ArrayList<>();
        if (run.draftSteps() > 0) {
            smallSites(data).ifPresent(warnings::add);
        }
        if (denoisers(run, data) > 0) {
            ProfileChecks.rareClasses(data).ifPresent(warnings::add);
        }
        return warnings;
    }

    private static Optional<Warning> smallSites(DataProfile data) {
        int enough = MemorisationCheck.MIN_PATIENTS_OF_USUAL_LIMIT;
        String sites = data.sites().entrySet().stream()
                .filter(site ->
                        site.getValue().trainingCases() > 0 && site.getValue().patients() < enough)
                .map(site -> site.getKey() + " (" + site.getValue().patients() + ")")
                .collect(Collectors.joining(", "));
        return sites.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Warning(
                                WarningCode.SMALL_SITE,
                                "These sites have fewer than " + enough + " training patients: " + sites
                                        + ". Such a site's denoiser often memorises them before its images are usable, and below "
                                        + DenoiserGuard.STANDARD.minPatients()
                                        + " patients there is none. The data set then has no cases in that site's style. Add patients if you can."));
    }

    /** Throws {@link CodedException} (ADG-313) if the run has a draft, and no denoiser to learn it from. */
    public static void requireDenoiser(RunSettings run, int denoisers) {
        if (run.draftSteps() > 0 && denoisers == 0) {
            throw new CodedException(
                    ErrorCode.NO_DENOISER,
                    "The run learns its draft from the sites' denoisers, but no site can have one: that needs "
                            + DenoiserGuard.STANDARD.minPatients()
                            + " training patients at one site, without --withhold-denoiser. Use --preset paper, which"
                            + " needs no denoiser.");
        }
    }

    /** Describes the stages of a run in one line. */
    public static String describeStages(RunSettings run, DataProfile data) {
        if (run.draftSteps() == 0) {
            return "Stages: all " + run.steps() + " steps train the generator, without a draft";
        }
        int denoisers = denoisers(run, data);
        long shortest = DraftLength.of(run, denoisers, 0);
        return "Stages: up to " + denoiserSteps(run, data).max().orElse(0) + " steps (at most "
                + DenoiserGuard.STEPS_PER_PATIENT
                + " per patient) for the denoisers at " + denoisers
                + (denoisers == 1 ? " site, " : " sites, ") + (shortest < run.draftSteps() ? shortest + " to " : "")
                + run.draftSteps() + " for a draft of "
                + run.geometry().draftSize() + " pixels, and " + (run.steps() - run.draftSteps())
                + " for the refiner";
    }
}

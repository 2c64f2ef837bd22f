package org.asyndgan.cli.plan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserGuard;
import org.asyndgan.imaging.inspect.DataProfile;
import org.asyndgan.imaging.inspect.SiteProfile;
import org.asyndgan.nn.diffusion.Denoiser;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.RunSettings;

/**
 * The draft's width and size, and the lengths of all stages, which follow from the length of the sites' own training.
 *
 * <p>The stages keep the proportions of the standard schedule: 1,000 steps at each site, 800 answers for the draft
 * network, and at least 3,000 async steps for the refiner. A wider or larger draft needs a longer schedule.
 *
 * @param siteSteps the maximum number of steps for which each site trains its denoiser
 * @param shape the draft's width and size, unless the user sets them or the images are smaller
 */
public record DraftSchedule(long siteSteps, Shape shape) {

    /** The number of sync steps that the defaults were tuned for. A sync step folds one gradient per site. */
    private static final long SYNC_STEPS = 4000;

    private static final long INCREMENT = 100;
    private static final double ANSWERS_PER_SITE_STEP = 0.8;

    /** A site's 32 sampling chains need this many answers to pass through all noise levels once. */
    private static final long MIN_ANSWERS_PER_SITE = 48;

    /** The refiner's part of {@link #defaultSteps} in the standard schedule. */
    private static final double REFINER_SHARE = 0.3;

    /** The smallest size that the sites' default policy allows. */
    private static final int MIN_SIZE = 32;

    /**
     * On tuning patients, 1,000 steps at 32 pixels beat 400 at 64, so the size grows only with a nearly standard length.
     * Sizes above 64 pixels have not been evaluated.
     */
    private static final List<Shape> SHAPES = List.of(
            new Shape(5000, 64, 128),
            new Shape(3000, 48, 96),
            new Shape(2000, 48, 64),
            new Shape(1000, 32, 64),
            new Shape(800, 16, 64),
            new Shape(0, 16, MIN_SIZE));

    static final DraftSchedule SHORTEST = of(300);
    static final DraftSchedule STANDARD = of(1000);
    static final DraftSchedule LONGEST = of(10_000);

    /** The schedule of a federation, and the longest of a local run without {@code --hours}. */
    public static final DraftSchedule DEFAULT = of(1500);

    /** Returns the schedule of this length with the largest draft that it can train. */
    private static DraftSchedule of(long siteSteps) {
        Shape shape = SHAPES.stream()
                .filter(one -> siteSteps >= one.minSiteSteps)
                .findFirst()
                .orElseThrow();
        return new DraftSchedule(siteSteps, shape);
    }

    /** The number of steps that the defaults were tuned for. */
    static long defaultSteps(RunSettings run) {
        return run.mode() == FoldMode.SYNC ? SYNC_STEPS : RunSettings.DEFAULT.steps();
    }

    /** The next shorter schedule, which may have a smaller draft. */
    DraftSchedule shorter() {
        return of(siteSteps - INCREMENT);
    }

    /** The next longer schedule with the same draft. */
    DraftSchedule longer() {
        return new DraftSchedule(siteSteps + INCREMENT, shape);
    }

    /** The fewest steps that the refiner gets. */
    long refinerSteps(RunSettings run) {
        return Math.round(REFINER_SHARE * defaultSteps(run) * siteSteps / STANDARD.siteSteps);
    }

    /**
     * Returns the run with this schedule's draft, and with more steps if the refiner would have too few. A run whose steps
     * the user has specified is unchanged, because its draft takes a sixth of them.
     *
     * @param isGiven whether the user has specified the setting at a path
     * @param denoisers the number of sites that are expected to have a denoiser
     */
    public RunSettings applyTo(RunSettings run, Predicate<String> isGiven, int denoisers) {
        if (!run.hasDraft() || denoisers == 0 || isGiven.test("steps")) {
            return run;
        }
        int ofImage = run.image().size() / Denoiser.SIZE_MULTIPLE * Denoiser.SIZE_MULTIPLE;
        long answers = Math.max(Math.round(ANSWERS_PER_SITE_STEP * siteSteps), MIN_ANSWERS_PER_SITE * denoisers);
        // The user's 0 asks for a sixth of all steps, which are not known yet.
        long draftSteps = isGiven.test("draft.steps") && run.draft().steps() > 0
                ? run.draft().steps()
                : answers / (run.mode() == FoldMode.SYNC ? denoisers : 1);
        Map<String, Object> chosen = new HashMap<>(Map.of(
                "draft.width",
                shape.width,
                "draft.size",
                Math.max(MIN_SIZE, Math.min(shape.size, ofImage)),
                "draft.siteSteps",
                siteSteps,
                "draft.steps",
                draftSteps,
                "steps",
                Math.max(run.steps(), draftSteps + refinerSteps(run))));
        chosen.keySet().removeIf(isGiven);
        return run.with(chosen);
    }

    /** Describes the stages of a run in one line. */
    public static String describe(RunSettings run, int denoisers) {
        if (!run.hasDraft()) {
            return "Stages: all " + run.steps() + " steps train the paper's generator";
        }
        if (denoisers == 0) {
            return "No site can have a denoiser, which needs " + DenoiserGuard.STANDARD.minPatients()
                    + " training patients and neither differential privacy nor --withhold-denoiser, so all "
                    + run.steps() + " steps train the paper's generator";
        }
        return "Stages: up to " + run.denoiserSteps() + " steps for the denoisers at " + denoisers
                + (denoisers == 1 ? " site, " : " sites, ") + run.draftSteps() + " for a draft of width "
                + run.draft().width() + " at " + run.draftSize() + " pixels, and " + (run.steps() - run.draftSteps())
                + " for the refiner";
    }

    /** Counts the sites that have enough patients for a denoiser. */
    public static int denoisers(DataProfile data) {
        return (int) data.sites().values().stream()
                .filter(site -> allowsDenoiser(site, DenoiserGuard.STANDARD))
                .count();
    }

    /** Whether a site has enough training patients for a denoiser. */
    public static boolean allowsDenoiser(SiteProfile site, DenoiserGuard guard) {
        return site.trainingCases() > 0 && site.patients() >= guard.minPatients();
    }

    /** A draft network's width and its size in pixels, with the shortest schedule that gets it. */
    record Shape(long minSiteSteps, int width, int size) {}
}

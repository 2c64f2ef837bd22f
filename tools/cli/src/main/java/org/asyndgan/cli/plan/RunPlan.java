package org.asyndgan.cli.plan;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.asyndgan.discriminator.algorithm.gradient.DiscriminatorAugmentation;
import org.asyndgan.imaging.dataset.SiteDataset;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.NameCheck;
import org.asyndgan.imaging.inspect.ProfileChecks;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.TrainingSet;

/**
 * Chooses the settings that the user did not specify, based on the images and the speed of this machine.
 *
 * <p>The data set and the U-Nets each get at most a fixed share of the time. Then the largest draft that fits is
 * chosen, with the longest {@link DraftSchedule} that fits, and the refiner gets the rest.
 *
 * @param given paths of the settings that the user specified
 * @param hours the time budget; if empty, the budget is one hour and the default step count is the maximum
 */
public record RunPlan(Set<String> given, OptionalDouble hours, LocalSettings local) {

    /** The longest schedule, as a multiple of the default. Longer ones have not been tried. */
    private static final long MAX_STEP_FACTOR = 10;

    /** Without a draft, fewer steps give no useful images, so this minimum takes priority over the time budget. */
    private static final long MIN_STEPS = 1000;

    private static final long MIN_U_NET_STEPS = 200;

    /** The U-Nets only measure the data set, so they are shortened until the GAN has more than half of the time. */
    private static final double MAX_U_NET_SHARE = 0.45;

    /** A run should end within 1.2 times its budget, and needs some of that margin for its report. */
    private static final double MAX_OVERRUN = 1.1;

    private static final double MIN_BUDGET_USE = 0.9;

    private static final double MAX_DATASET_SHARE = 0.2;
    private static final long MIN_SAMPLES = 2000;

    private static final Set<String> SCHEDULE = Set.of("steps", "image.size");
    private static final Set<String> DRAFT_SHAPE = Set.of("draft.width", "draft.size");
    private static final List<Integer> SIZES = List.of(128, 96, 64);

    public RunPlan {
        if (!(hours.orElse(1) > 0)) {
            throw new IllegalArgumentException("--hours must be above 0, such as 0.5");
        }
        if (hours.isPresent() && given.containsAll(SCHEDULE)) {
            throw new IllegalArgumentException(
                    "--hours chooses the steps, but flags, --preset or --run-file already set them and the image size;"
                            + " remove --hours, or leave the steps unset");
        }
    }

    /**
     * Chooses all unspecified settings. Runs a short benchmark, unless both the image size and the step count are given.
     *
     * @param notes receives one message per choice, and the estimated time
     */
    public RunSettings settle(RunSettings requested, LocalData data, Consumer<String> notes) {
        DatasetSummary images = data.summary();
        int sites = data.sites().size();
        RunSettings run = DataSettings.apply(requested, given, images.profile(), local.hasDifferentialPrivacy());
        int denoisers = denoisers(run, data);
        if (!given.containsAll(SCHEDULE)) {
            // The sites' U-Nets on both kinds of images share one pre-training.
            int laterUNets = 1 + (local.fineTuning() ? 1 + sites : 0);
            int uNets = laterUNets
                    + (local.baselines()
                            ? TrainingSet.baselines(data.siteNames()).size()
                            : 0);
            int cores = Runtime.getRuntime().availableProcessors();
            StepTimes times = StepTimes.measure(denoisers > 0 ? run : run.withoutDraft());
            RunForecast forecast = new RunForecast(
                    local.hasDifferentialPrivacy() ? times.withDifferentialPrivacy() : times,
                    Overheads.TYPICAL,
                    sites,
                    denoisers,
                    uNets,
                    laterUNets,
                    cores,
                    RunForecast.Images.of(images));
            run = withSchedule(run, maxPatch(run), forecast, candidate -> RunMemory.of(candidate, sites, denoisers)
                    .fits());
            notes.accept(describeTime(run, forecast));
            if (run.generator().samples() != requested.generator().samples()) {
                notes.accept("To fit the time, the data set has about "
                        + run.generator().samples() + " images; `asyndgan generate` makes more");
            }
        }
        if (run.hasDraft() && denoisers == 0) {
            notes.accept(DraftSchedule.describe(run, denoisers));
        }
        run = withAugmentation(run, sites, denoisers, images.trainImages());
        ProfileChecks.lostClasses(images.profile(), run.dataset()).forEach(warning -> notes.accept(warning.toString()));
        NameCheck.unusedChannels(data.folder(), run.dataset()).forEach(notes);
        if (run.image().body() && !local.withholdsBody()) {
            for (SiteFolder site : data.sites()) {
                SiteDataset.sampleBodyCoverage(site, run.dataset())
                        .warning(site.name())
                        .ifPresent(notes);
            }
        }
        return run;
    }

    /** Describes the settings that follow from the images, which the user should check. */
    public static List<String> describeImages(RunSettings run, LocalData data) {
        return List.of(
                DataSettings.describe(run, data.summary().profile()),
                "Augmentation: " + run.image().symmetry().description() + " (--image-symmetry)"
                        + (run.discriminator().augmented() ? ", with discriminator augmentation" : ""));
    }

    /** The time after which a run that began at {@code start} gives up optional work; empty without {@code --hours}. */
    public Optional<Instant> deadline(Instant start) {
        return hours.isEmpty()
                ? Optional.empty()
                : Optional.of(start.plusSeconds((long) (MAX_OVERRUN * Math.min(seconds(), Integer.MAX_VALUE))));
    }

    /** States the estimated time, and why it differs from the budget if it does. */
    String describeTime(RunSettings run, RunForecast forecast) {
        double estimate = forecast.seconds(run);
        if (hours.isPresent()) {
            // The deadline ends the combined U-Nets.
            estimate = Math.min(
                    estimate,
                    Math.max(
                            MAX_OVERRUN * seconds(),
                            forecast.withoutCombinedUNets().seconds(run)));
        }
        String time = "about " + RunForecast.time(estimate) + " on " + forecast.cores()
                + (forecast.cores() == 1 ? " core" : " cores");
        String budget = hours.isPresent() ? "--hours " + hours.getAsDouble() : "the default of --hours 1";
        if (estimate > MAX_OVERRUN * seconds()) {
            return "This run cannot keep to " + budget + ": it needs " + time
                    + ", although every stage that you have not set is as short as it can be. For a better data set,"
                    + " raise --hours; for a faster run, " + (local.baselines() ? "add --no-baselines or " : "")
                    + "lower --image-size.";
        }
        if (hours.isPresent() && estimate < MIN_BUDGET_USE * seconds()) {
            return "This run will not use all of " + budget + ": it takes " + time
                    + (given.contains("steps")
                            ? ", because --steps is set."
                            : ", because longer training needs --steps.");
        }
        return "This run will take " + time + (hours.isEmpty() ? "; --hours changes that" : "");
    }

    /** The number of sites that will train a denoiser. */
    public int denoisers(RunSettings run, LocalData data) {
        return run.hasDraft() && !local.withholdsDenoisers()
                ? DraftSchedule.denoisers(data.summary().profile())
                : 0;
    }

    /**
     * Picks the largest patch at which the default steps fit the budget. The image size and the spacing are never
     * changed. The combined U-Nets and a longer draft count towards the budget, but have no influence on the patch.
     *
     * @param hasMemoryFor whether a run with a larger draft than the standard one fits into memory
     */
    RunSettings withSchedule(
            RunSettings requested, int maxPatch, RunForecast forecast, Predicate<RunSettings> hasMemoryFor) {
        RunForecast simpler = forecast.withoutCombinedUNets();
        long wanted = given.contains("steps") ? requested.steps() : DraftSchedule.defaultSteps(requested);
        RunSettings sized = requested;
        for (int size : sizes(requested, maxPatch)) {
            sized = choose(requested, "image.patch", size);
            RunSettings run = schedule(sized, DraftSchedule.STANDARD, simpler);
            if (run.segmentation().equals(requested.segmentation())
                    && simpler.draftSteps(run) + simpler.stepsWithin(seconds(), run) >= wanted) {
                break;
            }
        }
        return schedule(sized, longestDraft(sized, forecast, hasMemoryFor), forecast);
    }

    /** Picks the largest draft that fits the time and the memory, and then trains it for as long as the time allows. */
    private DraftSchedule longestDraft(RunSettings sized, RunForecast forecast, Predicate<RunSettings> hasMemoryFor) {
        DraftSchedule longest = hours.isPresent() ? DraftSchedule.LONGEST : DraftSchedule.DEFAULT;
        DraftSchedule draft = longest;
        for (; !draft.equals(DraftSchedule.SHORTEST); draft = draft.shorter()) {
            if (fitsTheTime(sized, draft, forecast)
                    && (draft.siteSteps() <= DraftSchedule.DEFAULT.siteSteps()
                            || hasMemoryFor.test(schedule(sized, draft, forecast)))) {
                break;
            }
        }
        while (draft.siteSteps() < longest.siteSteps() && fitsTheTime(sized, draft.longer(), forecast)) {
            draft = draft.longer();
        }
        return draft;
    }

    private boolean fitsTheTime(RunSettings sized, DraftSchedule draft, RunForecast forecast) {
        RunSettings run = schedule(sized, draft, forecast);
        return forecast.stepsWithin(seconds(), run) >= draft.refinerSteps(run) && forecast.seconds(run) <= seconds();
    }

    /** Shortens the data set and the U-Nets to their shares of the budget, and gives the refiner what the draft leaves. */
    private RunSettings schedule(RunSettings sized, DraftSchedule draft, RunForecast forecast) {
        RunSettings run = draft.applyTo(sized, this::isFixed, forecast.denoisers());
        long samples = Math.max(MIN_SAMPLES, (long) (MAX_DATASET_SHARE * seconds() / forecast.sample(run)));
        if (samples < forecast.samples(run)) {
            run = choose(run, "generator.samples", (int) samples);
        }
        long uNetSteps = forecast.uNetStepsWithin(MAX_U_NET_SHARE * seconds(), run);
        run = choose(
                run,
                "segmentation.steps",
                Math.min(sized.segmentation().steps(), Math.max(MIN_U_NET_STEPS, uNetSteps)));
        long draftSteps = forecast.draftSteps(run);
        long minSteps = draftSteps > 0
                ? draftSteps + draft.refinerSteps(run)
                : Math.max(MIN_STEPS, run.draft().steps() + 1);
        // Under differential privacy, more steps require more noise per step.
        long factor = hours.isPresent() && !local.hasDifferentialPrivacy() ? MAX_STEP_FACTOR : 1;
        long fitting =
                Math.min(forecast.stepsWithin(seconds(), run), factor * DraftSchedule.defaultSteps(run) - draftSteps);
        return choose(run, "steps", Math.max(minSteps, draftSteps + fitting));
    }

    /** Initial weights fit only one width of the draft network, and were trained at one size. */
    private boolean isFixed(String path) {
        return given.contains(path) || (local.hasInitialWeights() && DRAFT_SHAPE.contains(path));
    }

    private double seconds() {
        return hours.orElse(1) * 3600;
    }

    /** Decides whether to use discriminator augmentation. Differential privacy makes it unnecessary. */
    RunSettings withAugmentation(RunSettings run, int sites, int denoisers, int images) {
        long steps = run.steps() - (denoisers > 0 ? run.draftSteps() : 0);
        double timesSeen = (double) steps
                * run.batchSize()
                * answersPerStep(run, sites)
                / images
                / run.image().views();
        return choose(
                run,
                "discriminator.augmented",
                !local.hasDifferentialPrivacy() && DiscriminatorAugmentation.helps(timesSeen));
    }

    /** An async step usually folds one answer. */
    static int answersPerStep(RunSettings run, int sites) {
        return run.mode() == FoldMode.SYNC ? sites : 1;
    }

    private RunSettings choose(RunSettings run, String path, Object value) {
        return given.contains(path) ? run : run.with(path, value);
    }

    private static List<Integer> sizes(RunSettings run, int maxPatch) {
        int unit = Math.max(8, 1 << run.segmentation().depth());
        List<Integer> sizes = SIZES.stream()
                .filter(size -> size <= maxPatch && size % unit == 0)
                .toList();
        return sizes.isEmpty() ? List.of(Math.max(Math.max(16, unit), maxPatch / unit * unit)) : sizes;
    }

    /** The defaults were measured at the data's patch size, so larger ones are chosen only with a time budget. */
    private int maxPatch(RunSettings run) {
        return hours.isEmpty()
                ? run.image().patch()
                : Math.max(run.image().patch(), run.image().size());
    }
}

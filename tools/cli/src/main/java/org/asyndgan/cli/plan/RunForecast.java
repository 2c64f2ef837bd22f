package org.asyndgan.cli.plan;

import java.util.Locale;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.generator.algorithm.draft.DraftTraining;
import org.asyndgan.generator.algorithm.folding.DraftPool;
import org.asyndgan.imaging.dataset.Split;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.NoiseLevel;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.segmentation.algorithm.SegmentationTraining;

/**
 * Estimates the duration of a local run, whose baseline U-Nets are trained on the cores that its GAN leaves idle.
 *
 * @param sites number of discriminators
 * @param denoisers number of sites that train a denoiser; with none, the times must be those of the paper's generator
 * @param uNets number of U-Nets
 * @param laterUNets how many of them need the synthetic images, and so start after the GAN
 * @param cores number of cores shared by the workers, each counted as using one, so more {@link ComputeThreads} may end a run earlier
 */
public record RunForecast(
        StepTimes times,
        Overheads overheads,
        int sites,
        int denoisers,
        int uNets,
        int laterUNets,
        int cores,
        Images images) {

    /** Overhead factor of a discriminator's answer and of a sample, for augmentation, losses and encoding. */
    private static final double GAN_OVERHEAD = 2.25;

    /** Overhead factor of the generator's step, for its inputs, its earlier weights and their average. */
    private static final double UPDATE_OVERHEAD = 1.5;

    /** Overhead factor of the denoisers and the draft network, for noise, augmentation, checks and shared cores. */
    private static final double DRAFT_OVERHEAD = 1.4;

    /** The part of a denoiser's time, at the measured width, that does not depend on the width. */
    private static final double WIDTH_FREE_SHARE = 0.55;

    /** The rest grows with this power of the width: less than 2, because wide convolutions are more efficient. */
    private static final double WIDTH_EXPONENT = 1.8;

    /** The part of a denoiser's time, at the measured size, that does not depend on the size. */
    private static final double SIZE_FREE_SHARE = 0.15;

    /** Overhead factor for augmentation. */
    private static final double U_NET_OVERHEAD = 1.2;

    /** The time of a U-Net's prediction, relative to a training step on the same pixels. */
    private static final double PREDICTION_SHARE = 0.45;

    /** A site's U-Nets validate on its own images only, so all U-Nets together see each image at most this often. */
    private static final double VALIDATING_U_NETS = 5;

    /** Estimates the stages of one generator and one U-Net on a single core. */
    public static RunForecast ofOneCore(StepTimes times, int sites, int denoisers, Images images) {
        return new RunForecast(times, Overheads.TYPICAL, sites, denoisers, 1, 1, 1, images);
    }

    /** Omits the U-Nets on synthetic plus real images, so that only one follows the GAN. */
    RunForecast withoutCombinedUNets() {
        return new RunForecast(times, overheads, sites, denoisers, uNets - laterUNets + 1, 1, cores, images);
    }

    /** Seconds for all stages of one generator's training, and for its data set. */
    public double generator(RunSettings run) {
        return siteTraining(run) + training(run) + dataset(run);
    }

    /** Seconds for the discriminators' warm-up and for the denoisers, unless the stopping rule ends those earlier. */
    double siteTraining(RunSettings run) {
        double warmUp = overheads.warmUpAnswers() * discriminatorStep(run) * Math.max(1, (double) sites / cores);
        if (draftSteps(run) == 0) {
            return warmUp;
        }
        int width = Math.min(DenoiserPlan.MAX_WIDTH, run.draft().width());
        double each = run.denoiserSteps() * run.draftBatchShape()[0] * ofDraft(times.denoiser(), run, width)
                + overheads.checkPasses() * ofDraft(times.denoising(), run, width);
        return warmUp + each * Math.max(1, (double) denoisers / cores);
    }

    /** Seconds per step of the draft. */
    double draftStep(RunSettings run) {
        return step(run, draftUpdates(run), draftAnswer(run), denoisers);
    }

    /** Seconds per step of the refiner, or of the paper's generator. */
    double step(RunSettings run) {
        return step(run, generatorUpdate(run), discriminatorAnswer(run), sites);
    }

    /** The centre and the sites compute concurrently only in async mode. Both times are per answer. */
    private double step(RunSettings run, double centre, double site, int answering) {
        if (run.mode() == FoldMode.SYNC) {
            return answering * centre + rounds(answering) * site;
        }
        return Math.max((centre + site) / cores, Math.max(centre, site / Math.max(1, answering)));
    }

    /** Processor seconds per step of the draft, summed over the workers. */
    private double draftWork(RunSettings run) {
        return (draftUpdates(run) + draftAnswer(run)) * (run.mode() == FoldMode.SYNC ? denoisers : 1);
    }

    /** Processor seconds per other step, summed over the workers. */
    private double work(RunSettings run) {
        return (generatorUpdate(run) + discriminatorAnswer(run)) * (run.mode() == FoldMode.SYNC ? sites : 1);
    }

    private double draftUpdates(RunSettings run) {
        int rows = run.draftBatchShape()[0];
        return DraftTraining.UPDATES_PER_ANSWER
                        * rows
                        * ofDraft(times.denoiser(), run, run.draft().width())
                + answerOverhead(run, rows);
    }

    private double draftAnswer(RunSettings run) {
        return run.draftBatchShape()[0] * denoising(run) + overheads.answer();
    }

    /**
     * An image shares the cost of its draft with the other uses of that draft. The paper's
     * generator makes the whole image, even if the discriminator sees only a patch.
     */
    private double generatorUpdate(RunSettings run) {
        double pixels = draftSteps(run) > 0 ? Math.pow(run.patchSize(), 2) : pixels(run);
        double draft = NoiseLevel.ROUNDS * denoising(run) / DraftPool.USES_PER_DRAFT;
        return run.batchSize() * (UPDATE_OVERHEAD * times.generator() * pixels + draft)
                + answerOverhead(run, run.batchSize());
    }

    private double discriminatorAnswer(RunSettings run) {
        return discriminatorStep(run) + answerOverhead(run, run.batchSize());
    }

    private double discriminatorStep(RunSettings run) {
        return GAN_OVERHEAD * times.discriminator() * run.batchSize() * Math.pow(run.patchSize(), 2);
    }

    private double answerOverhead(RunSettings run, int rows) {
        return overheads.answer() + rows * overheads.answerPixel() * pixels(run);
    }

    private static double pixels(RunSettings run) {
        return Math.pow(run.image().size(), 2);
    }

    /** Seconds per image and pass of the draft network; 0 without a draft. */
    private double denoising(RunSettings run) {
        return draftSteps(run) == 0
                ? 0
                : ofDraft(times.denoising(), run, run.draft().width());
    }

    private static double ofDraft(double perPixel, RunSettings run, int width) {
        double ofWidth = Math.pow((double) width / StepTimes.DENOISER_WIDTH, WIDTH_EXPONENT);
        double pixels = SIZE_FREE_SHARE * StepTimes.SIDE * StepTimes.SIDE
                + (1 - SIZE_FREE_SHARE) * Math.pow(run.draftSize(), 2);
        return DRAFT_OVERHEAD * perPixel * pixels * (WIDTH_FREE_SHARE + (1 - WIDTH_FREE_SHARE) * ofWidth);
    }

    /** The number of steps that will train the draft network. */
    long draftSteps(RunSettings run) {
        return denoisers == 0 ? 0 : run.draftSteps();
    }

    /** Returns the estimated time to train and score one U-Net, in seconds. */
    public double uNet(RunSettings run) {
        return run.segmentation().steps() * uNetStep(run) + scoring(run);
    }

    /** Seconds per step of a U-Net, with its part of the validations. */
    private double uNetStep(RunSettings run) {
        double tiles = images.validation() * (run.uNetPatchSize() < run.image().size() ? 2 : 1);
        double validated = tiles * Math.min(1, VALIDATING_U_NETS / uNets) / SegmentationTraining.VALIDATE_EVERY;
        return uNetPatch(run) * (U_NET_OVERHEAD * run.segmentation().batchSize() + PREDICTION_SHARE * validated);
    }

    /** Seconds in which one U-Net segments all test images, in overlapping windows and with every flip. */
    private double scoring(RunSettings run) {
        double windows = Math.pow(Math.ceil(2.0 * run.image().size() / run.uNetPatchSize()) - 1, 2);
        return images.test() * windows * run.image().symmetry().flips().size() * PREDICTION_SHARE * uNetPatch(run);
    }

    private double uNetPatch(RunSettings run) {
        return times.uNet() * Math.pow(run.uNetPatchSize(), 2);
    }

    /** The most U-Net steps with which all U-Nets alone take at most this long. */
    long uNetStepsWithin(double seconds, RunSettings run) {
        return (long) ((seconds / rounds(uNets) - scoring(run)) / uNetStep(run));
    }

    /** The most steps after the draft's with which the whole run takes at most this long; the inverse of {@link #seconds}. */
    long stepsWithin(double seconds, RunSettings run) {
        double left = seconds - preparation(run);
        return (long) Math.min(
                (left - draftSteps(run) * draftStep(run) - dataset(run) - afterGan(run)) / step(run),
                (left * cores - draftSteps(run) * draftWork(run) - dataset(run) - uNets * uNet(run)) / work(run));
    }

    /** A run takes as long as its GAN, its data set and the U-Nets that follow, unless the cores are the limit. */
    double seconds(RunSettings run) {
        double work = draftSteps(run) * draftWork(run) + (run.steps() - draftSteps(run)) * work(run);
        return preparation(run)
                + Math.max(
                        training(run) + dataset(run) + afterGan(run),
                        (work + dataset(run) + uNets * uNet(run)) / cores);
    }

    /** The time in which the baselines do not train: the start, the sites' own training, and the report. */
    private double preparation(RunSettings run) {
        return overheads.start() + overheads.loadPixel() * images.all() * pixels(run) + siteTraining(run);
    }

    private double training(RunSettings run) {
        return draftSteps(run) * draftStep(run) + (run.steps() - draftSteps(run)) * step(run);
    }

    /** The U-Nets on both kinds of images wait for their pre-training, which runs beside the U-Net of the data set. */
    private double afterGan(RunSettings run) {
        return (laterUNets > 1 ? rounds(2) + rounds(laterUNets - 2) : 1) * uNet(run);
    }

    private double dataset(RunSettings run) {
        return samples(run) * sample(run);
    }

    /** Seconds to make the mask of one sample of the data set, and to generate, publish and write its image. */
    double sample(RunSettings run) {
        double mask = run.generator().realMasks() ? 0 : overheads.maskPixel();
        return (mask + GAN_OVERHEAD * times.generation()) * pixels(run) + NoiseLevel.ROUNDS * denoising(run);
    }

    long samples(RunSettings run) {
        return run.samples(images.train() * run.image().views());
    }

    /** Formats a duration, such as "a minute", "20 minutes" or "4.2 hours". */
    public static String time(double seconds) {
        long minutes = (long) Math.ceil(seconds / 60);
        if (minutes < 100) {
            return minutes <= 1 ? "a minute" : minutes + " minutes";
        }
        return String.format(Locale.ROOT, "%.1f hours", seconds / 3600);
    }

    private int rounds(int tasks) {
        return (tasks + cores - 1) / cores;
    }

    /** The numbers of real pictures or slices, by split. */
    public record Images(long train, long validation, long test) {

        /** Assumes that the held-out cases have as many slices as the training cases. */
        public static Images of(DatasetSummary data) {
            double perCase = (double) data.trainImages() / data.cases(Split.TRAIN);
            return new Images(
                    data.trainImages(),
                    Math.round(perCase * data.cases(Split.VALIDATION)),
                    Math.round(perCase * data.cases(Split.TEST)));
        }

        long all() {
            return train + validation + test;
        }
    }
}

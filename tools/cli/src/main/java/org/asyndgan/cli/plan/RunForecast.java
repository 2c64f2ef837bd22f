package org.asyndgan.cli.plan;

import java.util.Locale;
import org.asyndgan.discriminator.algorithm.denoiser.DenoiserPlan;
import org.asyndgan.generator.algorithm.draft.DraftTraining;
import org.asyndgan.generator.algorithm.folding.DraftPool;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.NoiseLevel;
import org.asyndgan.protocol.RunSettings;

/**
 * Estimates the duration of a local run, whose baseline U-Nets are trained on the cores that its GAN leaves idle.
 *
 * @param sites number of discriminators
 * @param denoisers number of sites that train a denoiser; with none, the times must be those of the paper's generator
 * @param uNets number of U-Nets
 * @param laterUNets how many of them need the synthetic images, and so start after the GAN
 * @param cores number of cores shared by the workers, each counted as using one, so more {@link ComputeThreads} may end a run earlier
 * @param images number of real training pictures or slices
 */
public record RunForecast(
        StepTimes times, int sites, int denoisers, int uNets, int laterUNets, int cores, long images) {

    private static final double START_SECONDS = 60;

    /** Overhead factor for losses, messaging and shared cores, fitted to a run on BraTS with two cores. */
    private static final double GAN_OVERHEAD = 2.25;

    /** Overhead factor of the denoisers and the draft network, for noise, augmentation, checks and shared cores. */
    private static final double DRAFT_OVERHEAD = 1.4;

    /** A denoiser's time grows with this power of its width: less than 2, because wide convolutions are more efficient. */
    private static final double WIDTH_EXPONENT = 1.4;

    /** Overhead factor for augmentation and evaluation. */
    private static final double U_NET_OVERHEAD = 1.2;

    /** Test images per training image in the default split. */
    private static final double TEST_IMAGES = 0.25;

    /** The forward pass's part of a training step. */
    private static final double FORWARD_SHARE = 1.0 / 3;

    /** Omits the U-Nets on synthetic plus real images, so that only one follows the GAN. */
    RunForecast withoutCombinedUNets() {
        return new RunForecast(times, sites, denoisers, uNets - laterUNets + 1, 1, cores, images);
    }

    /** Seconds for all stages of one generator's training, and for its data set. */
    public double generator(RunSettings run) {
        return siteTraining(run) + training(run) + samples(run) * sample(run);
    }

    /** Seconds until all sites have their denoisers, unless the stopping rule ends their training earlier. */
    double siteTraining(RunSettings run) {
        if (draftSteps(run) == 0) {
            return 0;
        }
        double image = ofDraft(
                times.denoiser(),
                run,
                Math.min(DenoiserPlan.MAX_WIDTH, run.draft().width()));
        return run.denoiserSteps() * image * run.draftBatchShape()[0] * Math.max(1, (double) denoisers / cores);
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
        return DraftTraining.UPDATES_PER_ANSWER
                * run.draftBatchShape()[0]
                * ofDraft(times.denoiser(), run, run.draft().width());
    }

    private double draftAnswer(RunSettings run) {
        return run.draftBatchShape()[0] * denoising(run);
    }

    /**
     * An image shares the cost of its draft with the other uses of that draft. The paper's
     * generator makes the whole image, even if the discriminator sees only a patch.
     */
    private double generatorUpdate(RunSettings run) {
        double pixels =
                Math.pow(draftSteps(run) > 0 ? run.patchSize() : run.image().size(), 2);
        double draft = NoiseLevel.ROUNDS * denoising(run) / DraftPool.USES_PER_DRAFT;
        return run.batchSize() * (GAN_OVERHEAD * (times.generation() + times.generator()) * pixels + draft);
    }

    private double discriminatorAnswer(RunSettings run) {
        return GAN_OVERHEAD * times.discriminator() * run.batchSize() * Math.pow(run.patchSize(), 2);
    }

    /** Seconds per image and pass of the draft network; 0 without a draft. */
    private double denoising(RunSettings run) {
        return draftSteps(run) == 0
                ? 0
                : ofDraft(times.denoising(), run, run.draft().width());
    }

    private static double ofDraft(double perPixel, RunSettings run, int width) {
        return DRAFT_OVERHEAD
                * perPixel
                * Math.pow(run.draftSize(), 2)
                * Math.pow((double) width / StepTimes.DENOISER_WIDTH, WIDTH_EXPONENT);
    }

    /** The number of steps that will train the draft network. */
    long draftSteps(RunSettings run) {
        return denoisers == 0 ? 0 : run.draftSteps();
    }

    /** Returns the estimated time to train one U-Net, in seconds. */
    public double uNet(RunSettings run) {
        return U_NET_OVERHEAD
                * times.uNet()
                * run.segmentation().steps()
                * run.segmentation().batchSize()
                * Math.pow(run.uNetPatchSize(), 2);
    }

    /** The most U-Net steps with which all U-Nets alone take at most this long. */
    long uNetStepsWithin(double seconds, RunSettings run) {
        return (long) (run.segmentation().steps() * seconds / (rounds(uNets) * uNet(run)));
    }

    /** The most steps after the draft's with which the whole run takes at most this long; the inverse of {@link #seconds}. */
    long stepsWithin(double seconds, RunSettings run) {
        double left = seconds - fixed(run);
        return (long) Math.min(
                (left - draftSteps(run) * draftStep(run) - afterGan(run)) / step(run),
                (left * cores - draftSteps(run) * draftWork(run) - uNets * uNet(run)) / work(run));
    }

    /** A run takes as long as its GAN and the U-Nets that follow it, unless the cores are the limit. */
    double seconds(RunSettings run) {
        double work = draftSteps(run) * draftWork(run) + (run.steps() - draftSteps(run)) * work(run);
        return fixed(run) + Math.max(training(run) + afterGan(run), (work + uNets * uNet(run)) / cores);
    }

    private double training(RunSettings run) {
        return draftSteps(run) * draftStep(run) + (run.steps() - draftSteps(run)) * step(run);
    }

    private double afterGan(RunSettings run) {
        return rounds(laterUNets) * uNet(run);
    }

    /** Seconds to build, generate, publish and write one sample of the data set. */
    double sample(RunSettings run) {
        return GAN_OVERHEAD * times.generation() * Math.pow(run.image().size(), 2) + NoiseLevel.ROUNDS * denoising(run);
    }

    long samples(RunSettings run) {
        return run.samples(images * run.image().views());
    }

    /** The time in which no network of the centre trains: the start, the sites' training, the data set, and scoring the U-Nets. */
    private double fixed(RunSettings run) {
        double windows = Math.pow(Math.ceil(2.0 * run.image().size() / run.uNetPatchSize()) - 1, 2);
        double passes =
                TEST_IMAGES * images * windows * run.image().symmetry().flips().size();
        return START_SECONDS
                + siteTraining(run)
                + samples(run) * sample(run)
                + rounds(uNets) * passes * FORWARD_SHARE * times.uNet() * Math.pow(run.uNetPatchSize(), 2);
    }

    String describe(RunSettings run) {
        int size = run.patchSize();
        return "Estimate for " + cores + (cores == 1 ? " core: " : " cores: ") + run.steps() + " steps at " + size
                + " x "
                + size + " pixels and " + uNets + (uNets == 1 ? " U-Net" : " U-Nets") + " of "
                + run.segmentation().steps() + " steps in about "
                + time(seconds(run));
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
}

package org.asyndgan.cli.plan;

import java.util.Locale;
import org.asyndgan.protocol.FoldMode;
import org.asyndgan.protocol.RunSettings;

/**
 * Estimates the duration of a local run, whose baseline U-Nets are trained on the cores that its GAN leaves idle.
 *
 * @param sites number of discriminators
 * @param uNets number of U-Nets
 * @param laterUNets how many of them need the synthetic images, and so start after the GAN
 * @param cores number of cores shared by the workers, each counted as using one, so more {@link ComputeThreads} may end a run earlier
 * @param images number of real training pictures or slices
 */
public record RunForecast(StepTimes times, int sites, int uNets, int laterUNets, int cores, long images) {

    private static final double START_SECONDS = 60;

    /** Overhead factor for losses, messaging and shared cores, fitted to a run on BraTS with two cores. */
    private static final double GAN_OVERHEAD = 2.25;

    /** Overhead factor for augmentation and evaluation. */
    private static final double U_NET_OVERHEAD = 1.2;

    /** Test images per training image in the default split. */
    private static final double TEST_IMAGES = 0.25;

    /** The forward pass's part of a training step. */
    private static final double FORWARD_SHARE = 1.0 / 3;

    /** Omits the U-Nets on synthetic plus real images, so that only one follows the GAN. */
    RunForecast withoutCombinedUNets() {
        return new RunForecast(times, sites, uNets - laterUNets + 1, 1, cores, images);
    }

    /** Seconds per generator step. The generator and the sites compute concurrently only in async mode. */
    public double step(RunSettings run) {
        double generator = (times.generation() + times.generator()) * run.batchSize() * pixels(run);
        double discriminator = times.discriminator() * run.batchSize() * pixels(run);
        if (run.mode() == FoldMode.SYNC) {
            return GAN_OVERHEAD * (sites * generator + rounds(sites) * discriminator);
        }
        return GAN_OVERHEAD * Math.max((generator + discriminator) / cores, Math.max(generator, discriminator / sites));
    }

    /** Processor seconds per generator step, summed over the workers. */
    private double work(RunSettings run) {
        double image = (times.generation() + times.generator() + times.discriminator()) * pixels(run);
        return GAN_OVERHEAD * image * run.batchSize() * (run.mode() == FoldMode.SYNC ? sites : 1);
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

    /** The most generator steps with which the whole run takes at most this long; the inverse of {@link #seconds}. */
    long stepsWithin(double seconds, RunSettings run) {
        double left = seconds - fixed(run);
        return (long) Math.min((left - afterGan(run)) / step(run), (left * cores - uNets * uNet(run)) / work(run));
    }

    /** A run takes as long as its GAN and the U-Nets that follow it, unless the cores are the limit. */
    private double seconds(RunSettings run) {
        return fixed(run)
                + Math.max(
                        run.steps() * step(run) + afterGan(run), (run.steps() * work(run) + uNets * uNet(run)) / cores);
    }

    private double afterGan(RunSettings run) {
        return rounds(laterUNets) * uNet(run);
    }

    /** Seconds to build, generate, publish and write one sample of the data set. */
    double sample(RunSettings run) {
        return GAN_OVERHEAD * times.generation() * Math.pow(run.image().size(), 2);
    }

    long samples(RunSettings run) {
        return run.samples(images * run.image().views());
    }

    /** The time that does not depend on any number of steps: the start, the data set, and scoring the U-Nets. */
    private double fixed(RunSettings run) {
        double windows = Math.pow(Math.ceil(2.0 * run.image().size() / run.uNetPatchSize()) - 1, 2);
        double passes =
                TEST_IMAGES * images * windows * run.image().symmetry().flips().size();
        return START_SECONDS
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

    private static double pixels(RunSettings run) {
        return Math.pow(run.patchSize(), 2);
    }
}

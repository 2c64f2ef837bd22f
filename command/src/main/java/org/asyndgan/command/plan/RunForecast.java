package org.asyndgan.command.plan;

import java.util.Locale;
import org.asyndgan.core.protocol.FoldMode;
import org.asyndgan.core.protocol.RunSettings;

/**
 * Estimates the duration of a local run, assuming that its U-Nets are trained after its GAN.
 *
 * @param sites number of discriminators
 * @param uNets number of U-Nets
 * @param cores number of cores shared by the workers, each of which uses one
 */
public record RunForecast(StepTimes times, int sites, int uNets, int cores) {

    private static final double START_SECONDS = 15;

    /** Overhead factor for messaging, checksums and weight averaging. */
    private static final double GAN_OVERHEAD = 1.5;

    /** Overhead factor for augmentation and evaluation. */
    private static final double U_NET_OVERHEAD = 1.2;

    /** Seconds per generator step. The generator and the sites compute concurrently only in async mode. */
    public double step(RunSettings run) {
        double generator = (times.generation() + times.generator()) * run.batchSize() * pixels(run);
        double discriminator = times.discriminator() * run.batchSize() * pixels(run);
        if (run.mode() == FoldMode.SYNC) {
            return GAN_OVERHEAD * (sites * generator + rounds(sites) * discriminator);
        }
        return GAN_OVERHEAD * Math.max((generator + discriminator) / cores, Math.max(generator, discriminator / sites));
    }

    /** Returns the estimated time to train all U-Nets, in seconds. */
    public double segmentation(RunSettings run) {
        double each =
                times.uNet() * run.segmentation().steps() * run.segmentation().batchSize() * pixels(run);
        return rounds(uNets) * U_NET_OVERHEAD * each;
    }

    long stepsWithin(double seconds, RunSettings run) {
        return (long) ((seconds - START_SECONDS - segmentation(run)) / step(run));
    }

    String describe(RunSettings run) {
        int size = run.image().size();
        return "Estimate for " + cores + (cores == 1 ? " core: " : " cores: ") + run.steps() + " steps at " + size
                + " x "
                + size + " pixels and " + uNets + (uNets == 1 ? " U-Net" : " U-Nets") + " in about "
                + time(START_SECONDS + run.steps() * step(run) + segmentation(run));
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
        return Math.pow(run.image().size(), 2);
    }
}

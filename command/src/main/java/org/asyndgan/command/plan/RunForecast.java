package org.asyndgan.command.plan;

import java.util.Locale;
import org.asyndgan.core.protocol.FoldMode;
import org.asyndgan.core.protocol.RunSettings;

/**
 * How long a run takes on this machine, if its U-Nets are trained after its GAN.
 *
 * @param sites number of discriminators
 * @param uNets number of U-Nets
 * @param cores that the workers share; each computes on one
 */
public record RunForecast(StepTimes times, int sites, int uNets, int cores) {

    private static final double START_SECONDS = 15;

    /** Factor for messages, checksums and averages. */
    private static final double GAN_OVERHEAD = 1.5;

    /** Factor for augmentation and scoring. */
    private static final double U_NET_OVERHEAD = 1.2;

    /** Seconds of one step of the generator. Only in async mode do generator and sites work at the same time. */
    public double step(RunSettings run) {
        double generator = (times.drawing() + times.generator()) * run.batchSize() * pixels(run);
        double discriminator = times.discriminator() * run.batchSize() * pixels(run);
        if (run.mode() == FoldMode.SYNC) {
            return GAN_OVERHEAD * (sites * generator + turns(sites) * discriminator);
        }
        return GAN_OVERHEAD * Math.max((generator + discriminator) / cores, Math.max(generator, discriminator / sites));
    }

    /** Seconds of all U-Nets. */
    public double segmentation(RunSettings run) {
        double each =
                times.uNet() * run.segmentation().steps() * run.segmentation().batchSize() * pixels(run);
        return turns(uNets) * U_NET_OVERHEAD * each;
    }

    long stepsWithin(double seconds, RunSettings run) {
        return (long) ((seconds - START_SECONDS - segmentation(run)) / step(run));
    }

    String describe(RunSettings run) {
        int size = run.image().size();
        return "Expected on " + cores + (cores == 1 ? " core: " : " cores: ") + run.steps() + " steps at " + size
                + " x "
                + size + " pixels and " + uNets + (uNets == 1 ? " U-Net" : " U-Nets") + " in about "
                + time(START_SECONDS + run.steps() * step(run) + segmentation(run));
    }

    /** Such as "a minute", "20 minutes" or "4.2 hours". */
    public static String time(double seconds) {
        long minutes = (long) Math.ceil(seconds / 60);
        if (minutes < 100) {
            return minutes <= 1 ? "a minute" : minutes + " minutes";
        }
        return String.format(Locale.ROOT, "%.1f hours", seconds / 3600);
    }

    private int turns(int tasks) {
        return (tasks + cores - 1) / cores;
    }

    private static double pixels(RunSettings run) {
        return Math.pow(run.image().size(), 2);
    }
}

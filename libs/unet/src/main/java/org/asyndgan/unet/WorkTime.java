package org.asyndgan.unet;

import java.util.Collections;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.SliceContext;
import org.asyndgan.nn.diffusion.BodyMeans;
import org.asyndgan.nn.diffusion.Denoiser;
import org.asyndgan.nn.diffusion.DenoisingNetwork;
import org.asyndgan.nn.diffusion.NoisyBatch;
import org.asyndgan.protocol.RunSettings;

/**
 * Estimates how long the parts of a run take on this machine, in seconds for one network's threads. It times a denoiser's
 * training step once per process, and expresses all other work as a multiple of that. Expect errors of up to a factor of two.
 */
public record WorkTime(RunSettings run) {

    private static final int MEASURED_SIDE = 64;
    private static final int MEASURED_STEPS = 30;

    /** A step also prepares its batch and updates the weights. */
    private static final double OVERHEAD = 1.7;

    /** The guard's check and the style check, in steps of one half. */
    private static final double CHECKS = 700;

    /** The site's and the centre's work on one answer of the draft, in such steps. */
    private static final double ANSWER_AT_SITE = 1;

    private static final double ANSWER_AT_CENTRE = 2.3;

    /** Sampling the draft of one slice, in such steps. */
    private static final double DRAFT = 0.5;

    /** The values of an image that are refined, written and checked in the time of one step. */
    private static final double VALUES_PER_STEP = 120_000;

    /** The bytes of a U-Net's activations that are trained in the time of one step. */
    private static final double UNET_BYTES_PER_STEP = 60e6;

    /** Training a denoiser for this many steps, and checking it. */
    public double denoiser(long steps) {
        return steps == 0 ? 0 : draftStep() * (2 * steps + CHECKS);
    }

    /** A site's answers, if it gives all of the draft's. */
    public double answers() {
        return draftStep() * ANSWER_AT_SITE * run.draftSteps();
    }

    /** The centre's training of the draft and of the refiner. */
    public double generator() {
        double values = FloatTensor.elements(run.geometry().batchShape())
                * run.generator().width()
                / 32.0;
        return draftStep() * ANSWER_AT_CENTRE * run.draftSteps()
                + Measured.STEP * (run.steps() - run.draftSteps()) * Math.max(1, 5 * values / VALUES_PER_STEP);
    }

    /** Generating, writing and checking this many images. */
    public double images(long count) {
        double values =
                (double) run.channels() * run.image().size() * run.image().size();
        return count * (draftStep() * DRAFT + Measured.STEP * values / VALUES_PER_STEP);
    }

    /** Training a U-Net for this many steps. */
    public double uNet(long steps) {
        return Measured.STEP * steps * SegmentationTraining.memory(run).heapBytes() / UNET_BYTES_PER_STEP;
    }

    private double draftStep() {
        return run.draftSteps() == 0
                ? 0
                : Measured.STEP * Math.pow((double) run.geometry().draftSize() / MEASURED_SIDE, 2);
    }

    /** Returns a rough text, such as "about 40 minutes" or "about 3 hours". */
    public static String describe(double seconds) {
        long minutes = 5 * Math.round(seconds / 300);
        if (minutes <= 5) {
            return "a few minutes";
        }
        return minutes < 90 ? "about " + minutes + " minutes" : "about " + Math.round(minutes / 60.0) + " hours";
    }

    /** Loaded, and so measured, at its first use. */
    private static final class Measured {

        /** The fastest of a few steps, because the first ones run before the JIT compiler. */
        static final double STEP = measure();

        private static double measure() {
            FloatTensor masks = FloatTensor.zeros(8, 2, MEASURED_SIDE, MEASURED_SIDE);
            NoisyBatch batch = NoisyBatch.ofMeans(
                    masks,
                    FloatTensor.stack(Collections.nCopies(8, SliceContext.none(MEASURED_SIDE))),
                    new int[8],
                    new BodyMeans(FloatTensor.zeros(BodyMeans.REGIONS, 1), false, false));
            long fastest = Long.MAX_VALUE;
            try (var network = new DenoisingNetwork(new Denoiser(1, 1, 1), 0)) {
                for (int step = 0; step < MEASURED_STEPS; step++) {
                    long start = System.nanoTime();
                    network.accumulateGradients(batch, batch.images(), batch.images());
                    fastest = Math.min(fastest, System.nanoTime() - start);
                }
            }
            return OVERHEAD * fastest / 1e9;
        }
    }
}

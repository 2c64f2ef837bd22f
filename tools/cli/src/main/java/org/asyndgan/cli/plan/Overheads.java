package org.asyndgan.cli.plan;

/**
 * The work of a run that {@link StepTimes} does not measure. Times are processor seconds.
 *
 * @param start wall seconds for the benchmark, the start of Kafka, the fit of the mask model and the report
 * @param loadPixel per pixel of each real image, which is loaded to inspect it, at its site, for the baselines and for the report
 * @param maskPixel per pixel of each new mask, to make and check it
 * @param answer per answer, at the centre and again at the site, for transactions, events and the copy check
 * @param answerPixel per pixel of each whole image that a patch is cut from, at the centre and again at the site
 * @param warmUpAnswers a discriminator's warm-up, as a number of its answers
 * @param checkPasses the memorisation check of a denoiser, as a number of images that it denoises
 */
public record Overheads(
        double start,
        double loadPixel,
        double maskPixel,
        double answer,
        double answerPixel,
        double warmUpAnswers,
        double checkPasses) {

    /** Fitted to the stages of runs on nuclei of 64 and 512 pixels, on two cores of a Xeon. */
    static final Overheads TYPICAL = new Overheads(60, 1.4e-6, 7e-7, 0.015, 7e-8, 130, 1500);
}

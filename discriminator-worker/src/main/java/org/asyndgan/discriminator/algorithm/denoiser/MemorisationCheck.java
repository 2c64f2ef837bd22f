package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.Locale;
import org.asyndgan.discriminator.algorithm.copycheck.CopyFinder;
import org.asyndgan.discriminator.algorithm.denoiser.ReconstructionAttack.Score;

/**
 * The result of a site's {@link ReconstructionAttack} on its own denoiser.
 *
 * <p>Training patients must not be reconstructed much better than held-out ones, by correlation or by error. The
 * correlation alone is a weak test where all patients look alike. A mean can hide one memorised patient, so the closest
 * single reconstructions of both groups are compared too, by the measure of the copy check. None may be a copy, because a
 * centre can evade that check for single answers.
 *
 * <p>One or two held-out patients may simply be harder or easier than the others. So each gap is measured against the
 * same gap early in the training. That allowance is capped, because the early weights may have memorised too.
 *
 * @param checked the scores of the weights in question
 * @param baseline the scores of an early checkpoint
 */
public record MemorisationCheck(Scores checked, Scores baseline) {

    /** The limit of {@link #correlationGap}. */
    public static final double MAX_CORRELATION_GAP = 0.10;

    /** The limit of {@link #errorRatio}. */
    public static final double MAX_ERROR_RATIO = 1.25;

    /** The limit of {@link #worstPatientGap}. */
    public static final double MAX_PATIENT_GAP = 0.30;

    private static final double COPY_MARGIN = 0.20;
    private static final double MAX_BASELINE_GAP = 0.20;
    private static final double MAX_BASELINE_RATIO = 1.25;

    /** How much higher the correlation is for training patients than for held-out ones, beyond the baseline's gap. */
    public double correlationGap() {
        return checked.gap() - Math.min(MAX_BASELINE_GAP, baseline.gap());
    }

    /** How many times larger the error is for held-out patients than for training ones, relative to the baseline. */
    public double errorRatio() {
        return checked.ratio() / Math.min(MAX_BASELINE_RATIO, baseline.ratio());
    }

    /** How much closer the best reconstruction of a training patient is than that of a held-out one. */
    public double worstPatientGap() {
        return checked.closestTraining() - checked.closestHeldOut();
    }

    /** Smooth anatomy follows from the mask, so a copy must also be closer than the reconstructions of held-out patients. */
    public boolean hasCopy() {
        return checked.copies() > 0
                && checked.closestTraining()
                        >= Math.min(CopyFinder.MAX_THRESHOLD, checked.closestHeldOut() + COPY_MARGIN);
    }

    public boolean passes() {
        return correlationGap() <= MAX_CORRELATION_GAP
                && errorRatio() <= MAX_ERROR_RATIO
                && worstPatientGap() <= MAX_PATIENT_GAP
                && !hasCopy();
    }

    /** A sentence for the site's own staff. The numbers must not leave the site. */
    public String description() {
        return String.format(
                Locale.ROOT,
                "Reconstructions correlate %.2f with training patients and %.2f with held-out ones. Relative to the"
                        + " weights of step 100 or earlier, that is a gap of %.2f (limit %.2f) and an error ratio of %.2f"
                        + " (limit %.2f). The worst patient has a gap of %.2f (limit %.2f), and the copy check finds %s copy.",
                checked.training().correlation(),
                checked.heldOut().correlation(),
                correlationGap(),
                MAX_CORRELATION_GAP,
                errorRatio(),
                MAX_ERROR_RATIO,
                worstPatientGap(),
                MAX_PATIENT_GAP,
                hasCopy() ? "a" : "no");
    }

    /**
     * How well one set of weights reconstructs each group of patients.
     *
     * @param closestTraining the highest correlation that the copy check measures for a training patient, in [0, 1]
     * @param copies the number of their reconstructions that the copy check takes for a copy
     */
    public record Scores(Score training, Score heldOut, double closestTraining, double closestHeldOut, long copies) {

        double gap() {
            return training.correlation() - heldOut.correlation();
        }

        double ratio() {
            return heldOut.error() / training.error();
        }
    }
}

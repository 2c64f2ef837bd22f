package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.Locale;
import org.asyndgan.base.PatientMinimum;
import org.asyndgan.discriminator.algorithm.copycheck.CopyFinder;

/**
 * The result of a site's crossover {@link ReconstructionAttack} on its own denoiser, for one {@link SliceKind}.
 *
 * <p>Each patient is reconstructed by the half that has seen them and by the half that has not, so differences between
 * patients cancel. The centre gets only the mean of the halves; docs/experiments.md has the gaps of attacks on it.
 *
 * @param gap how much higher the correlation is by the half that has seen a patient
 * @param errorRatio how many times larger the error is by the other half. The gap is weak where all patients look alike
 * @param closestSeen the highest correlation that the copy check measures with a seen patient, in [0, 1]. A mean could hide
 *     one memorised patient
 * @param closestUnseen the same for unseen patients
 * @param copies the number of reconstructions that the copy check takes for a copy
 * @param smallerHalf the number of patients in the smaller half
 */
public record MemorisationCheck(
        Mean gap, double errorRatio, double closestSeen, double closestUnseen, long copies, int smallerHalf) {

    /** The limit of the gap plus its standard error. */
    public static final double MAX_GAP = 0.18;

    /** The same with fewer than five patients in a half, where an attack on the halves' mean has reached almost twice their own gap. */
    private static final double MAX_GAP_OF_SMALL_SITE = 0.07;

    /** A site with fewer patients always has the lower limit. */
    public static final int MIN_PATIENTS_OF_USUAL_LIMIT = PatientSplit.HALVES * PatientMinimum.COUNT;

    public static final double MAX_ERROR_RATIO = 1.5;

    /** The limit of {@link #worstPatientGap}. */
    public static final double MAX_PATIENT_GAP = 0.30;

    private static final double COPY_MARGIN = 0.20;

    public double worstPatientGap() {
        return closestSeen - closestUnseen;
    }

    /** Smooth anatomy follows from the mask, so a copy must also be closer than the reconstructions of unseen patients. */
    public boolean hasCopy() {
        return copies > 0 && closestSeen >= Math.min(CopyFinder.MAX_THRESHOLD, closestUnseen + COPY_MARGIN);
    }

    public boolean passes() {
        return gap.upperBound() <= maxGap()
                && errorRatio <= MAX_ERROR_RATIO
                && worstPatientGap() <= MAX_PATIENT_GAP
                && !hasCopy();
    }

    /** How close the worst measurement is to its limit: 0 for equal halves, and 1 at the limit. */
    double shareOfLimit() {
        return Math.max(
                Math.max(gap.upperBound() / maxGap(), (errorRatio - 1) / (MAX_ERROR_RATIO - 1)),
                worstPatientGap() / MAX_PATIENT_GAP);
    }

    private double maxGap() {
        return PatientMinimum.isMetBy(smallerHalf) ? MAX_GAP : MAX_GAP_OF_SMALL_SITE;
    }

    /** Sentences for the site's own staff. The numbers must not leave the site. */
    public String description() {
        return String.format(
                Locale.ROOT,
                "Each half reconstructs its own patients better than the other half does, by a gap of %.3f with a standard"
                        + " error of %.3f (limit of their sum %.2f) and an error ratio of %.2f (limit %.2f). The worst patient"
                        + " has a gap of %.2f (limit %.2f), and the copy check finds %s copy.",
                gap.value(),
                gap.standardError(),
                maxGap(),
                errorRatio,
                MAX_ERROR_RATIO,
                worstPatientGap(),
                MAX_PATIENT_GAP,
                hasCopy() ? "a" : "no");
    }
}

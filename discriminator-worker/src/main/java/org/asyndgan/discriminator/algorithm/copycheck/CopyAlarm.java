package org.asyndgan.discriminator.algorithm.copycheck;

import org.asyndgan.base.FloatTensor;

/**
 * A real image that is being copied. None of this may leave the site.
 *
 * @param image index among the site's training images
 * @param correlation the correlation of the detail that the mask does not explain, from {@code threshold} to 1
 * @param sideBySide the real image or patch on the left, and the synthetic one on the right; [C, N, 2N] in [−1, 1]
 */
public record CopyAlarm(Kind kind, int image, double correlation, double threshold, FloatTensor sideBySide) {

    /** Why an alarm was raised. */
    public enum Kind {
        /** One whole synthetic image is much closer to a real one than other patients are. */
        COPY,
        /** Synthetic patches match real ones significantly more often than other patients' patches do. */
        MATCH_RATE,
        /** Many recent synthetic images have one patient's mask and resemble that patient's image. */
        CONVERGENCE
    }
}

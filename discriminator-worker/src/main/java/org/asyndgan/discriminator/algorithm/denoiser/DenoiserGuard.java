package org.asyndgan.discriminator.algorithm.denoiser;

import org.asyndgan.base.PatientMinimum;

/**
 * What keeps a denoiser from memorising. Workers always use {@link #STANDARD}; no setting or run file can change it.
 *
 * @param minPatients a site with fewer has no denoiser; at least 2
 * @param restrainsTraining whether samples are augmented and the training may end at an earlier checkpoint. The final
 *     {@link MemorisationCheck} applies in any case
 */
public record DenoiserGuard(int minPatients, boolean restrainsTraining) {

    public static final DenoiserGuard STANDARD = new DenoiserGuard(PatientMinimum.COUNT, true);

    public DenoiserGuard {
        if (minPatients < 2) {
            throw new IllegalArgumentException(
                    "A denoiser needs at least 2 patients, one for each half, not " + minPatients);
        }
    }
}

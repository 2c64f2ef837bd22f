package org.asyndgan.generator.algorithm.draft;

import java.util.List;
import java.util.function.Function;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.generator.algorithm.mask.DraftMask;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.NoiseLevel;

/**
 * One noisy synthetic image with a site's answer.
 *
 * @param mask that of {@code use}, which all samples of a chain share
 * @param image x, [C, H, W], with exactly the values that the site receives
 * @param denoised [C, H, W]. In the buffer it is the guided answer G(x), and NaN where the site knows nothing. In a chain that
 *     awaits its answer, it is the answer of the previous level
 */
record NoisySample(MaskUse use, DraftMask mask, NoiseLevel level, FloatTensor image, FloatTensor denoised) {

    NoisySample withDenoised(FloatTensor answer) {
        return new NoisySample(use, mask, level, image, answer);
    }

    /** Joins one tensor of each sample along a new first axis. */
    static FloatTensor stack(List<NoisySample> samples, Function<NoisySample, FloatTensor> tensor) {
        return FloatTensor.stack(samples.stream().map(tensor).toList());
    }
}

package org.asyndgan.generator.algorithm.draft;

import java.util.List;
import java.util.function.Function;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.NoiseLevel;

/**
 * One noisy synthetic image with a site's answer.
 *
 * @param labels the mask of {@code use} at the draft's size
 * @param image x, [C, H, W], with exactly the values that the site receives
 * @param denoised [C, H, W]. In the buffer it is the answer D(x), and NaN where the site knows nothing. In a chain that
 *     awaits its answer, it is the answer of the previous round
 */
record NoisySample(MaskUse use, LabelMap labels, NoiseLevel level, FloatTensor image, FloatTensor denoised) {

    NoisySample withDenoised(FloatTensor answer) {
        return new NoisySample(use, labels, level, image, answer);
    }

    /** Joins one tensor of each sample along a new first axis. */
    static FloatTensor stack(List<NoisySample> samples, Function<NoisySample, FloatTensor> tensor) {
        return FloatTensor.stack(samples.stream().map(tensor).toList());
    }
}

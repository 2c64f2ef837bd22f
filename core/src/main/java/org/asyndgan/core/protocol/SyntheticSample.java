package org.asyndgan.core.protocol;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;

/**
 * One released pair (mask, synthetic image) for the segmentation trainer.
 *
 * @param generatedBy the weights that drew it
 * @param id random, means nothing outside the run
 * @param index within the release, from 0
 * @param count samples in the release
 * @param labels the mask
 * @param image in [-1, 1], shape [C, H, W]
 * @param origin the same in all samples of a release
 */
public record SyntheticSample(
        GeneratorVersion generatedBy,
        String id,
        int index,
        int count,
        LabelMap labels,
        FloatTensor image,
        SampleOrigin origin) {

    public SyntheticSample {
        if (index < 0 || index >= count) {
            throw new IllegalArgumentException("Sample " + index + " is not among the " + count + " of its release");
        }
    }

    /** What a network learns from. */
    public TrainingSample pair() {
        return new TrainingSample(image, labels);
    }
}

package org.asyndgan.core.protocol;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.LabelMap;

/**
 * One sample (mask and synthetic image) of the synthetic data set.
 *
 * @param generatedBy the weights that generated it
 * @param id a random id with no meaning outside the run
 * @param index position in the data set, from 0
 * @param count number of samples in the data set
 * @param labels the run's classes, without the body
 * @param image in [-1, 1], shape [C, H, W]
 * @param origin provenance, identical for all samples of a data set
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
            throw new IllegalArgumentException("Sample " + index + " is out of range for data set size " + count);
        }
    }

    /** The image and mask as a training sample. */
    public TrainingSample toTrainingSample() {
        return new TrainingSample(image, labels);
    }
}

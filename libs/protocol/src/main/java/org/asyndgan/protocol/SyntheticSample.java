package org.asyndgan.protocol;

import java.util.Optional;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;

/**
 * One sample (mask and synthetic image) of the synthetic data set.
 *
 * @param generatedBy the weights that generated it
 * @param id a random id with no meaning outside the run
 * @param index position in the data set, from 0
 * @param count number of samples in the data set
 * @param slice position in its volume, whose slices are consecutive samples; 0 starts a case, as every picture does
 * @param labels the run's classes, without the body
 * @param image in [-1, 1], shape [C, H, W]
 * @param origin provenance, identical for all samples of a data set
 * @param fieldOfView the part that is exported; outside it, the image is -1 and the labels are background
 * @param style the site whose style the image has, if that is known
 */
public record SyntheticSample(
        GeneratorVersion generatedBy,
        String id,
        int index,
        int count,
        int slice,
        LabelMap labels,
        FloatTensor image,
        SampleOrigin origin,
        FieldOfView fieldOfView,
        Optional<SiteId> style) {

    public SyntheticSample {
        if (index < 0 || index >= count) {
            throw new IllegalArgumentException("Sample " + index + " is out of range for data set size " + count);
        }
        if (slice < 0 || slice > index) {
            throw new IllegalArgumentException("Sample " + index + " cannot be slice " + slice + " of a volume");
        }
        fieldOfView.requireInside(labels);
    }

    /** Creates a sample that does not state its style. */
    public SyntheticSample(
            GeneratorVersion generatedBy,
            String id,
            int index,
            int count,
            int slice,
            LabelMap labels,
            FloatTensor image,
            SampleOrigin origin,
            FieldOfView fieldOfView) {
        this(generatedBy, id, index, count, slice, labels, image, origin, fieldOfView, Optional.empty());
    }

    /** Creates a sample whose id follows from the origin's seed and the index. */
    public static SyntheticSample of(
            GeneratorVersion generatedBy,
            int index,
            int count,
            int slice,
            TrainingSample sample,
            FieldOfView view,
            SampleOrigin origin) {
        SplittableRandom random =
                new Seed(origin.seed()).at("release").at("id").at(index).random();
        String id = String.format("%016x%016x", random.nextLong(), random.nextLong());
        return new SyntheticSample(generatedBy, id, index, count, slice, sample.labels(), sample.image(), origin, view);
    }

    public SyntheticSample withStyle(SiteId site) {
        return new SyntheticSample(
                generatedBy, id, index, count, slice, labels, image, origin, fieldOfView, Optional.of(site));
    }

    /** The image and mask as a training sample. */
    public TrainingSample toTrainingSample() {
        return new TrainingSample(image, labels);
    }
}

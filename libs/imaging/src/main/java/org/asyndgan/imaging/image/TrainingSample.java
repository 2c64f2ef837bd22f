package org.asyndgan.imaging.image;

import java.nio.ByteBuffer;
import java.util.function.UnaryOperator;
import org.asyndgan.base.FloatTensor;

/**
 * A real image and its labels as network input.
 *
 * @param image the image y, float32 in [-1, 1], shape [C, N, N]
 * @param labels the mask x, as N x N class indices; a guess where they are unknown
 */
public record TrainingSample(FloatTensor image, LabelMap labels, Unlabelled unlabelled) {

    public TrainingSample {
        if (image.dim(1) != labels.height() || image.dim(2) != labels.width()) {
            throw new IllegalArgumentException(
                    "An image " + image + " and its " + labels + " must have the same height and width");
        }
    }

    /** Creates a fully annotated sample. */
    public TrainingSample(FloatTensor image, LabelMap labels) {
        this(image, labels, Unlabelled.NONE);
    }

    public TrainingSample withImage(FloatTensor other) {
        return new TrainingSample(other, labels, unlabelled);
    }

    /** Applies one geometric transform to the image and to its annotation. */
    public TrainingSample transformed(UnaryOperator<FloatTensor> ofImage, UnaryOperator<LabelMap> ofLabels) {
        return new TrainingSample(ofImage.apply(image), ofLabels.apply(labels), unlabelled.transformed(ofLabels));
    }

    /** Returns the class of each pixel in row-major order, or −1 where it is unknown. */
    public ByteBuffer knownLabels() {
        byte[] classes = labels.toArray();
        if (!unlabelled.isEmpty()) {
            for (int p = 0; p < classes.length; p++) {
                classes[p] = unlabelled.isUnknown(p) ? -1 : classes[p];
            }
        }
        return ByteBuffer.wrap(classes);
    }

    public boolean hasForeground() {
        return labels.histogram()[0] < labels.size();
    }

    public TrainingSample cropped(Crop crop) {
        return transformed(crop::of, crop::of);
    }

    /** The sample with its image quantised to 8 bits, like synthetic images. */
    public TrainingSample inEightBits() {
        return withImage(EightBit.rounded(image));
    }

    /** Returns the image with each pixel replaced by the mean of its class and channel, [C, H, W]. */
    public FloatTensor classMeans() {
        int plane = labels.size();
        float[] means = new float[image.size()];
        for (int first = 0; first < means.length; first += plane) {
            double[] sums = new double[labels.classes()];
            int[] counts = new int[labels.classes()];
            for (int p = 0; p < plane; p++) {
                if (!unlabelled.isUnknown(p)) {
                    sums[labels.at(p)] += image.at(first + p);
                    counts[labels.at(p)]++;
                }
            }
            for (int p = 0; p < plane; p++) {
                means[first + p] = (float) (sums[labels.at(p)] / Math.max(1, counts[labels.at(p)]));
            }
        }
        return FloatTensor.adopt(means, image.shape());
    }
}

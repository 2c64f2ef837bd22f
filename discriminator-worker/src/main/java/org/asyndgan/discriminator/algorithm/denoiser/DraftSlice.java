package org.asyndgan.discriminator.algorithm.denoiser;

import java.util.List;
import java.util.function.UnaryOperator;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;

/**
 * A slice as a denoiser sees it.
 *
 * @param mask the id under which its site shares the mask
 * @param sample at the draft's size S
 * @param context [3, S, S]; see {@link org.asyndgan.imaging.image.SliceContext}
 */
public record DraftSlice(String mask, TrainingSample sample, FloatTensor context) {

    public DraftSlice withImage(FloatTensor image) {
        return with(sample.withImage(image));
    }

    DraftSlice with(TrainingSample other) {
        return new DraftSlice(mask, other, context);
    }

    /** Applies one geometric transform to the image, its annotation and its context. */
    DraftSlice transformed(UnaryOperator<FloatTensor> ofImage, UnaryOperator<LabelMap> ofLabels) {
        return new DraftSlice(
                mask, sample.transformed(ofImage, ofLabels), context.norm() == 0 ? context : ofImage.apply(context));
    }

    /** Stacks the slices' images to [B, C, S, S]. */
    public static FloatTensor images(List<DraftSlice> slices) {
        return FloatTensor.stack(
                slices.stream().map(slice -> slice.sample.image()).toList());
    }
}

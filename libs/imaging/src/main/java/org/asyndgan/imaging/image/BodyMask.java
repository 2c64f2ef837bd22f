package org.asyndgan.imaging.image;

import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;

/**
 * The patient's outline in a slice, as an additional class of the masks that condition the generator.
 *
 * <p>Without it, a mask tells the generator only where a lesion is. The body is class 1, and every labelled class moves
 * up by one. It is not a label of the synthetic data set.
 */
public final class BodyMask {

    /** Pixels above this normalised value are tissue: 7.5 % of an MR window, or about -500 HU. */
    public static final float TISSUE = -0.85f;

    /** The class of the unlabelled part of the body. */
    public static final int BODY = 1;

    private BodyMask() {}

    /** Returns the box around all that is brighter than air in any channel of [C, H, W]; empty if the image is all air. */
    public static Optional<Box> boxOfTissue(FloatTensor image) {
        int plane = image.dim(1) * image.dim(2);
        return IntStream.range(0, image.dim(0))
                .mapToObj(c -> Box.around(image.dim(1), image.dim(2), p -> image.at(c * plane + p) > TISSUE))
                .flatMap(Optional::stream)
                .reduce(Box::union);
    }

    /** Adds a {@linkplain BodyOutline body} to a mask of the same size. */
    public static LabelMap added(LabelMap labels, BinaryImage body) {
        return LabelMap.generate(
                labels.height(),
                labels.width(),
                labels.classes() + 1,
                p -> labels.at(p) > 0 ? labels.at(p) + BODY : body.at(p) ? BODY : 0);
    }

    /** Adds all that is brighter than air in any channel of [C, H, W] to the body of its mask. */
    public static LabelMap withTissue(LabelMap mask, FloatTensor image) {
        IntPredicate isTissue =
                p -> IntStream.range(0, image.dim(0)).anyMatch(c -> image.at(c * mask.size() + p) > TISSUE);
        return LabelMap.generate(
                mask.height(),
                mask.width(),
                mask.classes(),
                p -> mask.at(p) == 0 && isTissue.test(p) ? BODY : mask.at(p));
    }

    /** Renumbers a mask as {@link #added} does, but with an empty body class. */
    public static LabelMap withheld(LabelMap labels) {
        return labels.mapped(labels.classes() + 1, k -> k > 0 ? k + BODY : 0);
    }

    /** Merges the body into the background: the inverse of {@link #added}. */
    public static LabelMap removed(LabelMap mask) {
        return mask.mapped(mask.classes() - 1, k -> Math.max(0, k - BODY));
    }

    /** Extends a body that the field of view cuts off across the padding, which is not known to be air. */
    public static CaseMask continued(CaseMask mask) {
        Frame frame = mask.frame();
        if (!frame.hasPadding() || !mask.contains(BODY)) {
            return mask;
        }
        return mask.map(slice -> LabelMap.generate(slice.height(), slice.width(), slice.classes(), p -> {
            int nearest = frame.nearest(p);
            return nearest == p ? slice.at(p) : Math.min(BODY, slice.at(nearest));
        }));
    }

    /**
     * Sets the dark pixels outside the body to exactly -1, which a generator's tanh only approaches.
     *
     * @param image [C, H, W] in [-1, 1]
     */
    public static FloatTensor withCleanBackground(FloatTensor image, LabelMap mask) {
        return FloatTensor.generate(
                i -> mask.at(i % mask.size()) == 0 && image.at(i) <= TISSUE ? -1 : image.at(i), image.shape());
    }
}

package org.asyndgan.imaging.image;

import java.util.Arrays;
import java.util.function.IntPredicate;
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

    /** Tissue components with fewer pixels are noise. */
    private static final int MIN_AREA = 8;

    private static final int BODY = 1;

    private BodyMask() {}

    /**
     * Adds the body to a mask: all tissue in any channel, with the holes that it encloses, such as lungs.
     *
     * @param image [C, H, W] in [-1, 1]
     */
    public static LabelMap added(LabelMap labels, FloatTensor image) {
        int width = labels.width();
        int plane = labels.size();
        byte[] classes = new byte[plane];
        Arrays.fill(classes, (byte) 1);
        for (int i = 0; i < image.size(); i++) {
            classes[i % plane] = image.at(i) > TISSUE ? 2 : classes[i % plane];
        }
        ConnectedComponents parts = new ConnectedComponents(LabelMap.adopt(labels.height(), width, 3, classes));
        boolean[] isOutside = new boolean[parts.count() + 1];
        for (int p = 0; p < plane; p++) {
            boolean isBorder = p < width || p >= plane - width || p % width == 0 || p % width == width - 1;
            isOutside[parts.at(p)] |= classes[p] == 1 ? isBorder : parts.area(parts.at(p)) < MIN_AREA;
        }
        return shifted(labels, p -> !isOutside[parts.at(p)]);
    }

    /** Renumbers a mask as {@link #added} does, but with an empty body class. */
    public static LabelMap withheld(LabelMap labels) {
        return shifted(labels, p -> false);
    }

    private static LabelMap shifted(LabelMap labels, IntPredicate isBody) {
        return LabelMap.generate(
                labels.height(),
                labels.width(),
                labels.classes() + 1,
                p -> labels.at(p) > 0 ? labels.at(p) + BODY : isBody.test(p) ? BODY : 0);
    }

    /** Merges the body into the background: the inverse of {@link #added}. */
    public static LabelMap removed(LabelMap mask) {
        return LabelMap.generate(mask.height(), mask.width(), mask.classes() - 1, p -> Math.max(0, mask.at(p) - BODY));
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

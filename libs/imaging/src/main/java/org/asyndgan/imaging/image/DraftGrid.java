package org.asyndgan.imaging.image;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.asyndgan.base.FloatTensor;

/**
 * Converts between a padded square image and its draft. A box in the image is stretched to fill the draft, so no padding
 * is learnt or smeared into the tissue. The centre and the sites must convert alike.
 *
 * @param box what the draft shows of the padded image, before the flip
 * @param imageSide of the padded image
 * @param flip the orientation of the draft
 * @param side of the draft, S
 */
public record DraftGrid(Box box, int imageSide, Dihedral flip, int side, Resampling resampling) {

    private static final int TAPS = 4;

    /** The air that is kept around a body on each side, in pixels of the draft. */
    private static final int MARGIN = 2;

    /** Returns the grid that shows a whole field of view. */
    public static DraftGrid of(Frame frame, int side, Resampling resampling) {
        return new DraftGrid(frame.box(), frame.rows(), Dihedral.IDENTITY, side, resampling);
    }

    /**
     * Returns the grid that shows only the body of a volume, like nnU-Net's cropping. All slices get the same box, so
     * that they stay aligned. It has at least as many pixels as the draft, if this one has.
     *
     * @param masks the padded masks of all slices, with the {@linkplain BodyMask body class}. If none has a body, this
     *     grid is returned
     */
    public DraftGrid aroundBody(List<LabelMap> masks) {
        boolean hasBody = false;
        List<Box> boxes = new ArrayList<>();
        for (LabelMap mask : masks) {
            hasBody = hasBody || mask.histogram()[BodyMask.BODY] > 0;
            Box.around(imageSide, imageSide, p -> mask.at(p) > 0).ifPresent(boxes::add);
        }
        if (!hasBody) {
            return this;
        }
        Box body = boxes.stream().reduce(Box::union).orElseThrow();
        Box shown = body.resized(withMargin(body.height()), withMargin(body.width()), bounds());
        return new DraftGrid(shown, imageSide, flip, side, resampling);
    }

    /** The padding around a body is air, so it can fill a draft that is larger than the field of view. */
    private Box bounds() {
        return resampling == Resampling.LINEAR
                ? box
                : box.resized(
                        Math.max(side, box.height()), Math.max(side, box.width()), new Box(0, 0, imageSide, imageSide));
    }

    private int withMargin(int length) {
        if (resampling == Resampling.CUBIC && length <= side) {
            return side;
        }
        return Math.max(side, length * side / (side - 2 * MARGIN));
    }

    /** Returns the same grid for a draft in another orientation. */
    public DraftGrid flipped(Dihedral orientation) {
        return new DraftGrid(box, imageSide, orientation, side, resampling);
    }

    /** The mean side of a pixel of the draft, in pixels of the image. */
    public double pixelSize() {
        return Math.sqrt((double) box.height() * box.width()) / side;
    }

    /** Returns the draft [C, S, S] of a padded image. */
    public FloatTensor of(FloatTensor image) {
        return flip.of(resampling.of(box.of(image), new Resize(side, side)));
    }

    /** Returns the draft's mask, in which small objects are kept. */
    public LabelMap of(LabelMap labels) {
        return flip.of(new Resize(side, side).of(box.of(labels)));
    }

    /** Like {@link #of(LabelMap)}, but takes the nearest pixels, which is much faster. */
    public LabelMap nearest(LabelMap labels) {
        int[] columns = new int[side];
        Arrays.setAll(columns, x -> box.left() + (2 * x + 1) * box.width() / (2 * side));
        byte[] classes = new byte[side * side];
        for (int y = 0; y < side; y++) {
            int row = box.top() + (2 * y + 1) * box.height() / (2 * side);
            for (int x = 0; x < side; x++) {
                classes[y * side + x] = (byte) labels.at(row * labels.width() + columns[x]);
            }
        }
        return flip.of(LabelMap.adopt(side, side, labels.classes(), classes));
    }

    /**
     * Returns a part of the padded image for a draft [C, S, S], in [−1, 1], by cubic convolution (Keys 1981).
     *
     * @param part in the flipped image
     * @param isPaddingBlack whether all outside the box is −1, and not a {@linkplain MirroredPatch reflection}
     */
    public FloatTensor enlarged(FloatTensor draft, Crop part, boolean isPaddingBlack) {
        Crop source = flip.inverse().of(part, imageSide);
        int top = source.top() - box.top();
        int left = source.left() - box.left();
        FloatTensor transposed = stretchRows(flip.inverse().of(draft), box.width(), left, part.side(), isPaddingBlack);
        return flip.of(stretchRows(transposed, box.height(), top, part.side(), isPaddingBlack)
                .clipped());
    }

    /** Stretches the rows of [C, H, S] to a length, and returns {@code count} of the columns as [C, count, H]. */
    private FloatTensor stretchRows(FloatTensor maps, int length, int first, int count, boolean isPaddingBlack) {
        int rows = maps.dim(1);
        int[] shown = MirroredPatch.reflections(first, count, 0, length);
        float[] result = new float[maps.dim(0) * count * rows];
        float[] weights = new float[TAPS];
        int[] sources = new int[TAPS];
        for (int column = 0; column < count; column++) {
            boolean isBlack = isPaddingBlack && shown[column] != first + column;
            int left = Warp.cubicWeights((float) ((shown[column] + 0.5) * side / length - 0.5), weights);
            Arrays.setAll(sources, tap -> Math.clamp(left + tap, 0, side - 1));
            for (int line = 0; line < maps.dim(0) * rows; line++) {
                float sum = 0;
                for (int tap = 0; tap < TAPS; tap++) {
                    sum += weights[tap] * maps.at(line * side + sources[tap]);
                }
                result[(line / rows * count + column) * rows + line % rows] = isBlack ? -1 : sum;
            }
        }
        return FloatTensor.adopt(result, maps.dim(0), count, rows);
    }
}

package org.asyndgan.imaging.image;

import java.util.Arrays;
import org.asyndgan.base.FloatTensor;

/**
 * Converts between a padded square image and its draft. The field of view is stretched to fill the draft, so no padding
 * is learnt or smeared into the tissue. The centre and the sites must convert alike.
 *
 * @param frame the field of view in the padded image, before the flip
 * @param flip the orientation of the draft
 * @param side of the draft, S
 */
public record DraftGrid(Frame frame, Dihedral flip, int side) {

    private static final int TAPS = 4;

    /** Returns the draft [C, S, S] of a padded image. */
    public FloatTensor of(FloatTensor image) {
        return flip.of(new Resize(side, side).of(frame.inside(image)));
    }

    /** Returns the draft's mask, in which small objects are kept. */
    public LabelMap of(LabelMap labels) {
        return flip.of(new Resize(side, side).of(frame.inside(labels)));
    }

    /** Like {@link #of(LabelMap)}, but takes the nearest pixels, which is much faster. */
    public LabelMap nearest(LabelMap labels) {
        int[] columns = new int[side];
        Arrays.setAll(columns, x -> frame.left() + (2 * x + 1) * frame.width() / (2 * side));
        byte[] classes = new byte[side * side];
        for (int y = 0; y < side; y++) {
            int row = frame.top() + (2 * y + 1) * frame.height() / (2 * side);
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
     * @param isPaddingBlack whether the padding is −1, and not a {@linkplain MirroredPatch reflection}
     */
    public FloatTensor enlarged(FloatTensor draft, Crop part, boolean isPaddingBlack) {
        Crop source = flip.inverse().of(part, frame.rows());
        int top = source.top() - frame.top();
        int left = source.left() - frame.left();
        FloatTensor transposed =
                stretchRows(flip.inverse().of(draft), frame.width(), left, part.side(), isPaddingBlack);
        return flip.of(stretchRows(transposed, frame.height(), top, part.side(), isPaddingBlack)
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
            Arrays.setAll(sources, tap -> Math.max(0, Math.min(side - 1, left + tap)));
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

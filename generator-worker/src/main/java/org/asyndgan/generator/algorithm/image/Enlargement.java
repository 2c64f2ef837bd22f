package org.asyndgan.generator.algorithm.image;

import java.util.Arrays;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.image.Warp;

/** Brings a draft to the size of its mask, by cubic convolution (Keys 1981) as in PyTorch's bicubic interpolation. */
final class Enlargement {

    private static final int TAPS = 4;

    private Enlargement() {}

    /**
     * Returns a part of the enlarged draft, clipped to [-1, 1].
     *
     * @param draft [C, S, S]
     * @param size the side of the whole enlarged image; the draft of a very small image is reduced instead
     */
    static FloatTensor of(FloatTensor draft, int size, Crop part) {
        int from = draft.dim(1);
        if (size <= from) {
            return part.of(new Resize(size, size).of(draft));
        }
        int side = part.side();
        float[] transposed = interpolateRows(draft.toArray(), draft.dim(0), from, from, size, part.left(), side);
        float[] values = interpolateRows(transposed, draft.dim(0), side, from, size, part.top(), side);
        return FloatTensor.adopt(values, draft.dim(0), side, side).clipped();
    }

    /** Stretches the rows of [maps, rows, from] to {@code size}, and returns {@code count} columns as [maps, count, rows]. */
    private static float[] interpolateRows(
            float[] values, int maps, int rows, int from, int size, int first, int count) {
        float[] result = new float[maps * count * rows];
        float[] weights = new float[TAPS];
        int[] sources = new int[TAPS];
        for (int column = 0; column < count; column++) {
            int left = Warp.cubicWeights((float) ((first + column + 0.5) * from / size - 0.5), weights);
            Arrays.setAll(sources, tap -> Math.max(0, Math.min(from - 1, left + tap)));
            for (int map = 0; map < maps; map++) {
                for (int row = 0; row < rows; row++) {
                    float sum = 0;
                    for (int tap = 0; tap < TAPS; tap++) {
                        sum += weights[tap] * values[(map * rows + row) * from + sources[tap]];
                    }
                    result[(map * count + column) * rows + row] = sum;
                }
            }
        }
        return result;
    }
}

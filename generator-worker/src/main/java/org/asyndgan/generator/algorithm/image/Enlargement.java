package org.asyndgan.generator.algorithm.image;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Resize;

/** Brings a draft to the size of its mask, by cubic convolution (Keys 1981) as in PyTorch's bicubic interpolation. */
final class Enlargement {

    private static final int TAPS = 4;
    private static final double SHARPNESS = -0.75;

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
        return FloatTensor.generate(i -> Math.max(-1, Math.min(1, values[i])), draft.dim(0), side, side);
    }

    /** Stretches the rows of [maps, rows, from] to {@code size}, and returns {@code count} columns as [maps, count, rows]. */
    private static float[] interpolateRows(
            float[] values, int maps, int rows, int from, int size, int first, int count) {
        float[] result = new float[maps * count * rows];
        for (int column = 0; column < count; column++) {
            double position = (first + column + 0.5) * from / size - 0.5;
            for (int tap = 0; tap < TAPS; tap++) {
                int source = (int) Math.floor(position) - 1 + tap;
                float weight = (float) kernel(Math.abs(position - source));
                int inside = Math.max(0, Math.min(from - 1, source));
                for (int map = 0; map < maps; map++) {
                    for (int row = 0; row < rows; row++) {
                        result[(map * count + column) * rows + row] +=
                                weight * values[(map * rows + row) * from + inside];
                    }
                }
            }
        }
        return result;
    }

    private static double kernel(double distance) {
        return distance <= 1
                ? ((SHARPNESS + 2) * distance - (SHARPNESS + 3)) * distance * distance + 1
                : SHARPNESS * (((distance - 5) * distance + 8) * distance - 4);
    }
}

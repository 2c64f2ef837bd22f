package org.asyndgan.discriminator.algorithm.copycheck;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Dihedral;

/**
 * A 64-byte signature of an image for fast nearest-neighbour search. It records which of 16 × 16 cells are brighter or
 * darker than their surroundings, and is invariant to brightness and contrast. Immutable.
 */
final class ImageSketch {

    private static final int SIDE = GreyGrid.SIDE / 4;
    private static final int WORDS = SIDE * SIDE / Long.SIZE;

    /** A cell counts as flat if its contrast is at most this fraction of the root mean square contrast. */
    private static final double DEAD_ZONE = 0.25;

    /** Two bit sets: the cells that differ from their surroundings, followed by the cells that are brighter. */
    private final long[] bits = new long[2 * WORDS];

    private final float inverseNorm;

    /** Creates a sketch from the output of {@link #cells}. */
    ImageSketch(FloatTensor cells) {
        double deadZone = DEAD_ZONE * cells.norm() / SIDE;
        int count = 0;
        for (int cell = 0; cell < cells.size(); cell++) {
            long differs = Math.abs(cells.at(cell)) > deadZone ? 1 : 0;
            long isBrighter = cells.at(cell) > 0 ? 1 : 0;
            bits[cell / Long.SIZE] |= differs << (cell % Long.SIZE);
            bits[WORDS + cell / Long.SIZE] |= isBrighter << (cell % Long.SIZE);
            count += (int) differs;
        }
        inverseNorm = (float) (1 / Math.sqrt(Math.max(1, count)));
    }

    /** The contrast of each cell to its surroundings, [1, 16, 16]; it can be transformed by a {@link Dihedral}. */
    static FloatTensor cells(float[] grid) {
        float[] means = GreyGrid.halved(GreyGrid.halved(grid, 4 * SIDE), 2 * SIDE);
        return FloatTensor.adopt(GreyGrid.highPass(means, SIDE), 1, SIDE, SIDE);
    }

    /** Returns the absolute cosine similarity, in [0, 1], treating both sketches as vectors of -1, 0 and 1. */
    float similarity(ImageSketch other) {
        int dot = 0;
        for (int word = 0; word < WORDS; word++) {
            long both = bits[word] & other.bits[word];
            dot += Long.bitCount(both) - 2 * Long.bitCount(both & (bits[WORDS + word] ^ other.bits[WORDS + word]));
        }
        return Math.abs(dot) * inverseNorm * other.inverseNorm;
    }
}

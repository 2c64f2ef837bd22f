package org.asyndgan.discriminator.algorithm.copycheck;

/**
 * A 64-byte signature of an image for fast nearest-neighbour search. It records which of 16 × 16 cells are brighter or
 * darker than their surroundings, and is invariant to brightness and contrast. Immutable.
 */
final class ImageSketch {

    static final int SIDE = GreyGrid.SIDE / 4;
    static final int WORDS = SIDE * SIDE / Long.SIZE;

    /** Two bit sets: the cells that differ from their surroundings, followed by the cells that are brighter. */
    private final long[] bits;

    private final float inverseNorm;

    /** Takes ownership of the bits. */
    ImageSketch(long[] bits) {
        int count = 0;
        for (int word = 0; word < WORDS; word++) {
            count += Long.bitCount(bits[word]);
        }
        this.bits = bits;
        this.inverseNorm = (float) (1 / Math.sqrt(Math.max(1, count)));
    }

    /** Returns the sketch of the row-major pixels of a {@link GreyGrid}. */
    static ImageSketch of(float[] grid) {
        return new SketchMap(GreyGrid.halved(GreyGrid.halved(grid, 4 * SIDE), 2 * SIDE), SIDE).at(0, 0);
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

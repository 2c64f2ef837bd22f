package org.asyndgan.imaging.image;

import java.util.Arrays;
import org.asyndgan.base.FloatTensor;

/**
 * Centres an image in a frame whose sides are at least {@code minSide} pixels, padded with background.
 *
 * @param height rows of the image
 * @param width columns of the image
 */
public record Frame(int height, int width, int minSide) {

    /** Pads an image [C, height, width] with -1. */
    public FloatTensor around(FloatTensor image) {
        if (Math.min(height, width) >= minSide) {
            return image;
        }
        float[] padded = new float[image.dim(0) * rows() * columns()];
        Arrays.fill(padded, -1);
        for (int i = 0; i < image.size(); i++) {
            padded[inFrame(i)] = image.at(i);
        }
        return FloatTensor.adopt(padded, image.dim(0), rows(), columns());
    }

    public LabelMap around(LabelMap labels) {
        if (Math.min(height, width) >= minSide) {
            return labels;
        }
        byte[] padded = new byte[rows() * columns()];
        for (int p = 0; p < labels.size(); p++) {
            padded[inFrame(p)] = (byte) labels.at(p);
        }
        return LabelMap.adopt(rows(), columns(), labels.classes(), padded);
    }

    /** Removes the padding; the result is [C, height, width]. */
    public FloatTensor inside(FloatTensor padded) {
        return FloatTensor.generate(i -> padded.at(inFrame(i)), padded.dim(0), height, width);
    }

    private int inFrame(int position) {
        int row = position / (height * width) * rows() + (rows() - height) / 2 + position / width % height;
        return row * columns() + (columns() - width) / 2 + position % width;
    }

    private int rows() {
        return Math.max(height, minSide);
    }

    private int columns() {
        return Math.max(width, minSide);
    }
}

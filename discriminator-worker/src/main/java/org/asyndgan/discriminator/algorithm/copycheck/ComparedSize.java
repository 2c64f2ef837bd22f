package org.asyndgan.discriminator.algorithm.copycheck;

import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;

/**
 * How the images of one kind of batch relate to the real images that they are compared with.
 *
 * @param size the side of a whole real image, in pixels
 * @param patch the side of a batch's images, at most {@code size}
 */
record ComparedSize(int size, int patch) {

    static ComparedSize ofPatches(RunSettings run) {
        return new ComparedSize(run.image().size(), run.geometry().patchSize());
    }

    static ComparedSize whole(int size) {
        return new ComparedSize(size, size);
    }

    boolean isWhole() {
        return patch == size;
    }

    /** Returns where the image of a use lies in a whole image, after both are flipped. */
    Crop place(MaskUse use, Dihedral symmetry) {
        return isWhole() ? new Crop(0, 0, size) : symmetry.of(new Crop(use.top(), use.left(), patch), size);
    }

    /** The area of a whole image, in patches. */
    double patches() {
        return Math.pow((double) size / patch, 2);
    }

    /** The side of a whole image's {@link SketchMap}. */
    int cells() {
        return Math.round((float) ImageSketch.SIDE * size / patch);
    }

    /** Returns the row or column of cells at which the sketch of a patch starts. */
    int nearestCell(int pixel) {
        return Math.min(cells() - ImageSketch.SIDE, Math.round((float) pixel * cells() / size));
    }

    /** The distance from a pixel to the start of its {@link #nearestCell}, in pixels of a {@link GreyGrid}. */
    int shiftToCell(int pixel) {
        int start = nearestCell(pixel) * size / cells();
        int shift = Math.round((float) (start - pixel) * GreyGrid.SIDE / patch);
        return Math.clamp(shift, -GreyGrid.MAX_SHIFT, GreyGrid.MAX_SHIFT);
    }
}

package org.asyndgan.unet.dice;

import java.util.BitSet;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.imaging.image.VoxelCentres;

/**
 * The voxels of a mask that have a face on the outside or on the edge of the image, as in MONAI.
 *
 * <p>A single slice has only its outline. Ignored voxels are skipped, and the next annotated one counts as the neighbour:
 * otherwise both masks would share a surface wherever the annotation ends, which would flatter every prediction.
 *
 * @param mask has no ignored voxel
 */
record MaskSurface(BitSet mask, Unlabelled unlabelled, VoxelCentres grid) {

    /** Returns their positions in increasing order. */
    int[] voxels() {
        int depth = grid.slices().length;
        int height = grid.rows().length;
        int width = grid.columns().length;
        IntStream.Builder surface = IntStream.builder();
        for (int p = mask.nextSetBit(0); p >= 0; ) {
            int row = p / width;
            int y = row % height;
            int z = row / height;
            for (; p >= 0 && p < (row + 1) * width; p = mask.nextSetBit(p + 1)) {
                if (isExposed(p, 1, p - row * width, width)
                        || isExposed(p, width, y, height)
                        || (depth > 1 && isExposed(p, height * width, z, depth))) {
                    surface.add(p);
                }
            }
        }
        return surface.build().toArray();
    }

    private boolean isExposed(int p, int stride, int index, int length) {
        return endsAt(p, -stride, index) || endsAt(p, stride, length - 1 - index);
    }

    private boolean endsAt(int p, int step, int stepsToEdge) {
        for (int n = 1; n <= stepsToEdge; n++) {
            if (!unlabelled.isUnknown(p + n * step)) {
                return !mask.get(p + n * step);
            }
        }
        return stepsToEdge == 0;
    }
}

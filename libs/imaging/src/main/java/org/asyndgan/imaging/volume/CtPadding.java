package org.asyndgan.imaging.volume;

import java.util.Optional;

/**
 * Detects CT padding that no header declares: -2000 and -32768, with or without the intercept of -1024.
 *
 * <p>Such a value counts as padding only if it is the lowest in the volume and far below the next lowest.
 */
final class CtPadding {

    private static final float[] USUAL = {-2000, -3024, -32768, -33792};
    private static final float FAR = 256;

    private CtPadding() {}

    /** Replaces padding with NaN. */
    static void clear(float[]... chunks) {
        for (Optional<Float> value = lowest(chunks); value.isPresent(); value = lowest(chunks)) {
            float padding = value.get();
            for (float[] voxels : chunks) {
                for (int i = 0; i < voxels.length; i++) {
                    if (voxels[i] == padding) {
                        voxels[i] = Float.NaN;
                    }
                }
            }
        }
    }

    private static Optional<Float> lowest(float[][] chunks) {
        float lowest = Float.POSITIVE_INFINITY;
        float next = Float.POSITIVE_INFINITY;
        for (float[] voxels : chunks) {
            for (float voxel : voxels) {
                if (voxel < next && voxel != lowest) {
                    next = Math.max(voxel, lowest);
                    lowest = Math.min(voxel, lowest);
                }
            }
        }
        for (float usual : USUAL) {
            if (lowest == usual && next - lowest > FAR && next < Float.POSITIVE_INFINITY) {
                return Optional.of(lowest);
            }
        }
        return Optional.empty();
    }
}

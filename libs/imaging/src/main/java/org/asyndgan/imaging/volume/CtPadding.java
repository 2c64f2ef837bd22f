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
    static void clear(float[] voxels) {
        for (Optional<Float> value = lowest(voxels); value.isPresent(); value = lowest(voxels)) {
            float padding = value.get();
            for (int i = 0; i < voxels.length; i++) {
                voxels[i] = voxels[i] == padding ? Float.NaN : voxels[i];
            }
        }
    }

    private static Optional<Float> lowest(float[] voxels) {
        float lowest = Float.POSITIVE_INFINITY;
        float next = Float.POSITIVE_INFINITY;
        for (float voxel : voxels) {
            if (voxel < lowest) {
                next = lowest;
                lowest = voxel;
            } else if (voxel > lowest && voxel < next) {
                next = voxel;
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

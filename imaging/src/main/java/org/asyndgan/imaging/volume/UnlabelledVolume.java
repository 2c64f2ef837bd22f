package org.asyndgan.imaging.volume;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntFunction;
import org.asyndgan.imaging.image.RawImage;

/** Slices a NIfTI volume for inference, as an import would, and writes predicted masks back as a volume. */
public final class UnlabelledVolume {

    private static final int BITS = 16;
    private static final ImportSettings AS_IMPORTED =
            new ImportSettings("volume", 0, false, true, "", Optional.empty(), false, false);

    private final Path file;
    private final VolumeSource.Pictures pictures;
    private final int height;
    private final int width;
    private final PercentileWindow window;

    private UnlabelledVolume(Path file, VolumeSource.Pictures pictures) {
        this.file = file;
        this.pictures = pictures;
        this.height = pictures.geometry().size(pictures.order().axis(1));
        this.width = pictures.geometry().size(pictures.order().axis(0));
        this.window = PercentileWindow.of(height, width, pictures.slices());
    }

    /** Reads a volume; fails with ADG-630 if the file is unsupported or damaged. */
    public static UnlabelledVolume read(Path file) {
        return new UnlabelledVolume(
                file,
                new VolumeSource(file.toAbsolutePath().getParent(), AS_IMPORTED, new ImportNotes())
                        .pictures(file.getFileName().toString(), file));
    }

    public int slices() {
        return pictures.slices().length;
    }

    /** Returns a greyscale slice, normalised as in an import. */
    public RawImage slice(int z) {
        float[] values = pictures.slices()[z];
        char[] levels = new char[values.length];
        for (int p = 0; p < levels.length; p++) {
            levels[p] = (char) window.level(values[p]);
        }
        return RawImage.adopt(1, height, width, BITS, levels);
    }

    /**
     * Writes the masks on the volume's voxel grid.
     *
     * @param masks label values per slice, row-major, 0 … 65535
     */
    public void write(Path to, IntFunction<int[]> masks) throws IOException {
        int[] voxels = new int[slices() * height * width];
        for (int z = 0; z < slices(); z++) {
            int[] mask = masks.apply(z);
            int[] at = Volume.positions(pictures.geometry(), pictures.order(), z);
            for (int p = 0; p < at.length; p++) {
                voxels[at[p]] = mask[p];
            }
        }
        NiftiMask.write(file, to, voxels, Arrays.stream(voxels).max().orElse(0));
    }
}

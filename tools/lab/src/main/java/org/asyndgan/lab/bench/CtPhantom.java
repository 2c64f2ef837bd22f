package org.asyndgan.lab.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.asyndgan.imaging.volume.Plane;
import org.asyndgan.imaging.volume.Slices;
import org.asyndgan.protocol.RunSettings;

/** Generates a CT volume of 512 x 512 pixels per slice: a noisy elliptic body with a labelled organ. */
final class CtPhantom {

    static final int SIDE = 512;
    static final double PIXEL_MM = 0.75;
    static final double SLICE_MM = 1.5;

    private CtPhantom() {}

    /** Returns the settings of a run on such scans at their own resolution. */
    static RunSettings run(String name) {
        return RunSettings.DEFAULT
                .with(Map.of("name", name, "image.size", SIDE, "image.patch", 64))
                .with(Map.of("image.channels", List.of("CT:-160..240"), "image.labels", List.of(0, 1)))
                .with(Map.of("image.spacing", PIXEL_MM, "image.sliceSpacing", SLICE_MM, "image.plane", Plane.AXIAL));
    }

    /** Writes the image and its label as .nii.gz. */
    static void write(Path image, Path label, int slices) throws IOException {
        var random = new SplittableRandom(slices);
        float[] values = new float[slices * SIDE * SIDE];
        float[] labels = new float[values.length];
        for (int p = 0; p < values.length; p++) {
            int row = p / SIDE;
            int slice = row / SIDE;
            double x = (p % SIDE + 0.5) / SIDE - 0.5;
            double y = (row % SIDE + 0.5) / SIDE - 0.5;
            double z = (slice + 0.5) / slices - 0.5;
            boolean isBody = x * x + 2 * y * y < 0.18 + 0.04 * z;
            labels[p] = (x + 0.15) * (x + 0.15) + y * y + z * z / 4 < 0.03 ? 1 : 0;
            values[p] = isBody ? 80 * labels[p] + random.nextInt(80) : -1000;
        }
        Slices.write(image, Plane.AXIAL, PIXEL_MM, SLICE_MM, SIDE, SIDE, values);
        Slices.write(label, Plane.AXIAL, PIXEL_MM, SLICE_MM, SIDE, SIDE, labels);
    }
}

package org.asyndgan.lab.bench;

import java.nio.file.Path;
import java.util.SplittableRandom;
import org.asyndgan.imaging.output.PngFile;

/** Generates test data: greyscale images of a bright square on a noisy background, and their masks. */
public final class Squares {

    private static final int NOISE = 40;

    private Squares() {}

    /** Writes a site folder of images that are {@code side} pixels wide and high. */
    public static void write(Path site, int side, int cases, SplittableRandom random) {
        for (int index = 0; index < cases; index++) {
            int[] image = new int[side * side];
            int[] label = new int[side * side];
            int left = random.nextInt(side / 2);
            int top = random.nextInt(side / 2);
            for (int at = 0; at < side * side; at++) {
                int x = at % side;
                int y = at / side;
                boolean inside = x >= left && x < left + side / 2 && y >= top && y < top + side / 2;
                image[at] = (inside ? 180 : 20) + random.nextInt(NOISE);
                label[at] = inside ? 255 : 0;
            }
            String name = String.format("%04d.png", index);
            PngFile.write(site.resolve("images").resolve(name), image, 1, side, side);
            PngFile.write(site.resolve("labels").resolve(name), label, 1, side, side);
        }
    }
}

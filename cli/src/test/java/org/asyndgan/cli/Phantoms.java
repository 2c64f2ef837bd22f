package org.asyndgan.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;

/** Made-up masks of five kinds of anatomy. In the volumes, class 1 is the body, and a voxel measures 3 x 2 x 2 mm. */
public final class Phantoms {

    static final int TEETH = 16;

    private static final int SIDE = 64;

    /** The centre and radii, in mm, of the stomach, spleen, both kidneys, pancreas, gallbladder and aorta. */
    private static final double[][] ORGANS = {
        {42, 54, 86, 16, 14, 14},
        {42, 78, 99, 15, 15, 9},
        {20, 86, 44, 16, 9, 9},
        {22, 86, 88, 16, 9, 9},
        {30, 66, 76, 5, 5, 22},
        {20, 44, 44, 7, 6, 5},
        {36, 76, 68, 99, 4.5, 4.5}
    };

    private Phantoms() {}

    /** The liver (2) and seven further organs (3 to 9), many of which touch. */
    static CaseMask abdomen(SplittableRandom random) {
        double[] shift = random.doubles(3, -3, 3).toArray();
        List<Ball> balls = trunk(shift, random);
        IntStream.range(0, ORGANS.length).forEach(i -> balls.add(Ball.varied(3 + i, ORGANS[i], shift, random)));
        return volume(balls, 10, random);
    }

    /** The liver (2) with one to six round tumours (3). */
    static CaseMask liver(SplittableRandom random) {
        List<Ball> balls = trunk(random.doubles(3, -3, 3).toArray(), random);
        Ball lobe = balls.get(1);
        for (int count = random.nextInt(1, 7); count > 0; count--) {
            double radius = random.nextDouble(2.5, 7);
            double[] centre = IntStream.range(0, 3)
                    .mapToDouble(
                            axis -> lobe.centre[axis] + (lobe.radii[axis] - radius) * random.nextDouble(-0.57, 0.57))
                    .toArray();
            balls.add(new Ball(3, centre, new double[] {radius, radius, radius}));
        }
        return volume(balls, 4, random);
    }

    private static List<Ball> trunk(double[] shift, SplittableRandom random) {
        return new ArrayList<>(List.of(
                Ball.varied(1, new double[] {36, 64, 64, 999, 48, 56}, shift, random),
                Ball.varied(2, new double[] {38, 58, 38, 26, 28, 21}, shift, random),
                Ball.varied(2, new double[] {48, 44, 62, 12, 12, 24}, shift, random)));
    }

    private static CaseMask volume(List<Ball> balls, int classes, SplittableRandom random) {
        return CaseMask.generate(random.nextInt(24, 29), z -> slice(balls, 3 * z, SIDE, SIDE, 2, classes));
    }

    /** Two lungs of one class, which may be only a few pixels apart. */
    static CaseMask lungs(SplittableRandom random) {
        List<Ball> lungs = DoubleStream.of(40, 88)
                .mapToObj(x -> new Ball(1, new double[] {0, random.nextDouble(56, 64), x}, new double[] {
                    1, random.nextDouble(33, 46), random.nextDouble(16, 22.5)
                }))
                .toList();
        return CaseMask.of(slice(lungs, 0, 128, 128, 1, 2));
    }

    /** A wide picture of an arch of teeth, numbered from the left. */
    static CaseMask teeth(SplittableRandom random) {
        double down = random.nextDouble(-9, 9);
        double right = random.nextDouble(-9, 9);
        List<Ball> teeth = IntStream.range(0, TEETH)
                .mapToObj(i -> new Ball(
                        i + 1,
                        new double[] {0, 75 + down - 0.4 * (i - 7.5) * (i - 7.5), 27 + right + 22 * i},
                        new double[] {1, random.nextDouble(22, 32), random.nextDouble(8, 10)}))
                .toList();
        return CaseMask.of(slice(teeth, 0, 64, 192, 2, TEETH + 1));
    }

    /** One tree of vessels, 2 to 4 pixels wide. */
    static CaseMask vessels(SplittableRandom random) {
        byte[] pixels = new byte[256 * 256];
        double[] root = random.doubles(2, 120, 136).toArray();
        double angle = random.nextDouble(6);
        IntStream.range(0, 3).forEach(i -> grow(pixels, root, angle + 2.1 * i, 0, random));
        return CaseMask.of(LabelMap.adopt(256, 256, 2, pixels));
    }

    private static void grow(byte[] pixels, double[] start, double angle, int level, SplittableRandom random) {
        double length = random.nextDouble(20, 30);
        double[] at = start.clone();
        for (int step = 0; step < 4 * length; step++) {
            at[0] += Math.sin(angle) / 4;
            at[1] += Math.cos(angle) / 4;
            for (int p = 0; p < 25; p++) {
                int y = (int) at[0] - 2 + p / 5;
                int x = (int) at[1] - 2 + p % 5;
                if (Math.hypot(y + 0.5 - at[0], x + 0.5 - at[1]) < Math.max(2, 4 - level) / 2.0
                        && Math.min(y, x) >= 0
                        && Math.max(y, x) < 256) {
                    pixels[y * 256 + x] = 1;
                }
            }
        }
        for (int side = -1; side <= 1 && level < 3; side += 2) {
            grow(pixels, at, angle + side * random.nextDouble(0.2, 0.6), level + 1, random);
        }
    }

    /** Later balls cover earlier ones. */
    private static LabelMap slice(List<Ball> balls, double z, int height, int width, double pixel, int classes) {
        return LabelMap.generate(height, width, classes, p -> {
            int row = p / width;
            int found = 0;
            for (Ball ball : balls) {
                found = ball.contains(z, row * pixel, p % width * pixel) ? ball.label : found;
            }
            return found;
        });
    }

    private static final class Ball {
        private final int label;
        private final double[] centre;
        private final double[] radii;

        Ball(int label, double[] centre, double[] radii) {
            this.label = label;
            this.centre = centre;
            this.radii = radii;
        }

        static Ball varied(int label, double[] usual, double[] shift, SplittableRandom random) {
            return new Ball(
                    label,
                    IntStream.range(0, 3)
                            .mapToDouble(axis -> usual[axis] + shift[axis] + random.nextDouble(-2, 2))
                            .toArray(),
                    IntStream.range(3, 6)
                            .mapToDouble(axis -> usual[axis] * random.nextDouble(0.88, 1.12))
                            .toArray());
        }

        boolean contains(double z, double y, double x) {
            double deep = (z - centre[0]) / radii[0];
            double down = (y - centre[1]) / radii[1];
            double right = (x - centre[2]) / radii[2];
            return deep * deep + down * down + right * right < 1;
        }
    }
}

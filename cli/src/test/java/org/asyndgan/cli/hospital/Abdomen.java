package org.asyndgan.cli.hospital;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.asyndgan.cli.TestVolume;

/** A made-up CT with a liver (1) and a spleen (2), and the ways in which a hospital's files may differ from it. */
record Abdomen(TestVolume image, TestVolume labels) {

    static final int SIDE = 32;

    private static final List<Integer> SIZE = List.of(SIDE, SIDE, 2);
    private static final List<Integer> SPACING = List.of(10, 10, 10);
    private static final List<Integer> HOUNSFIELD = List.of(-60, 80, 170);

    static Abdomen of(int seed) {
        var random = new SplittableRandom(seed);
        double[] u = random.doubles(6, -0.02, 0.02).toArray();
        TestVolume.Values organ = (x, y, z) -> isInside(x, y, 0.72 + u[0], 0.62 + u[1], 0.1 + u[2] / 2)
                ? 2
                : isInside(x, y, 0.35 + u[3], 0.45 + u[4], 0.19 + u[5]) ? 1 : 0;
        return new Abdomen(
                TestVolume.of(
                        SIZE,
                        SPACING,
                        (x, y, z) -> random.nextInt(-40, 40)
                                + (isInside(x, y, 0.5, 0.5, 0.44 + 2 * u[0])
                                        ? HOUNSFIELD.get(organ.at(x, y, z))
                                        : -1000)),
                TestVolume.of(SIZE, SPACING, organ));
    }

    private static boolean isInside(int x, int y, double left, double top, double radius) {
        return Math.hypot((x + 0.5) / SIDE - left, (y + 0.5) / SIDE - top) < radius;
    }

    Abdomen numbered(int liver, int spleen) {
        return new Abdomen(
                image,
                new TestVolume(
                        SIZE,
                        labels.spacing(),
                        labels.voxels().stream()
                                .map(List.of(0, liver, spleen)::get)
                                .toList()));
    }

    /** Rotated by 180 degrees. */
    Abdomen turned() {
        return both(volume -> TestVolume.of(
                SIZE, volume.spacing(), (x, y, z) -> volume.voxels().get((z + 1) * SIDE * SIDE - 1 - y * SIDE - x)));
    }

    /** With half the true pixel spacing in its headers. */
    Abdomen halved() {
        return both(volume -> new TestVolume(SIZE, List.of(5, 5, 10), volume.voxels()));
    }

    private Abdomen both(UnaryOperator<TestVolume> change) {
        return new Abdomen(change.apply(image), change.apply(labels));
    }

    /** Writes the cases c0, c1 and so on. */
    static Path site(Path folder, int count, IntFunction<Abdomen> cases) throws IOException {
        for (int i = 0; i < count; i++) {
            cases.apply(i).image.write(folder.resolve("images/c" + i + ".nii"));
            cases.apply(i).labels.write(folder.resolve("labels/c" + i + ".nii"));
        }
        return folder;
    }

    static Path named(Path site, String first, String second) throws IOException {
        Files.writeString(
                site.resolve("dataset.json"),
                "{\"labels\": {\"background\": 0, \"%s\": 1, \"%s\": 2}}".formatted(first, second));
        return site;
    }
}

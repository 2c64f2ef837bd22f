package org.asyndgan.imaging.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.asyndgan.imaging.image.Augmentation;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.volume.Plane;
import org.junit.jupiter.api.Test;

class LateralityTest {

    private static final int SIDE = 32;

    private final Random random = new Random(1);

    @Test
    void forbidsMirroringALeftAndARightOrgan() {
        assertThat(limit(8, () -> label(4 + random.nextInt(4), anywhere(), 22 + random.nextInt(4), anywhere())))
                .isEqualTo(Augmentation.NONE);
    }

    @Test
    void allowsOnlyMirroringForAnUpperAndALowerOrgan() {
        assertThat(limit(30, () -> label(anywhere(), 4, anywhere(), 24))).isEqualTo(Augmentation.MIRROR);
    }

    @Test
    void allowsEverythingForRandomBlobs() {
        for (int i = 0; i < 50; i++) {
            assertThat(limit(20, () -> label(anywhere(), anywhere(), anywhere(), anywhere())))
                    .isEqualTo(Augmentation.DIHEDRAL);
        }
    }

    @Test
    void concludesNothingFromFewPatients() {
        assertThat(limit(5, () -> label(4, 15, 24, 15))).isEqualTo(Augmentation.DIHEDRAL);
    }

    private int anywhere() {
        return random.nextInt(SIDE - 1);
    }

    private static Augmentation limit(int patients, Supplier<RawImage> labels) {
        var grid = new CaseFacts.Grid(Plane.NONE, 1, SIDE, SIDE, 1, 1, 1);
        List<Map<Integer, ClassSums>> sums = new ArrayList<>();
        for (int i = 0; i < patients; i++) {
            sums.add(ClassSums.ofSlice(grid, labels.get()::at, Map.of()));
        }
        return Laterality.limit(List.of(Laterality.of(sums)), sums.size());
    }

    /** One square of 2 x 2 pixels for each of the classes 1 and 2. */
    private static RawImage label(int x1, int y1, int x2, int y2) {
        int[] label = new int[SIDE * SIDE];
        for (int p = 0; p < 4; p++) {
            label[(y1 + p / 2) * SIDE + x1 + p % 2] = 1;
            label[(y2 + p / 2) * SIDE + x2 + p % 2] = 2;
        }
        return RawImage.grey(SIDE, SIDE, 8, p -> label[p]);
    }
}

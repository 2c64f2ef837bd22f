package org.asyndgan.imaging.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DraftGridTest {

    private static final Frame FRAME = new Frame(21, 30, 40);
    private static final Crop WHOLE = new Crop(0, 0, 40);

    @Test
    void spreadsAPixelByTheCubicKernel() {
        FloatTensor draft = FloatTensor.generate(p -> p == 4 + 2 ? 1 : 0, 1, 4, 4);

        FloatTensor enlarged =
                new DraftGrid(new Frame(8, 8, 8), Dihedral.IDENTITY, 4).enlarged(draft, new Crop(0, 0, 8), false);

        // The kernel is 0.87891 at a distance of 0.25, 0.26172 at 0.75, and -0.10547 at 1.25.
        assertThat(enlarged.at(2 * 8 + 4)).isCloseTo(0.87891f * 0.87891f, within(1e-4f));
        assertThat(enlarged.at(2 * 8 + 3)).isCloseTo(0.87891f * 0.26172f, within(1e-4f));
        assertThat(enlarged.at(5 * 8 + 4)).isCloseTo(-0.10547f * 0.87891f, within(1e-4f));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void aPerfectDraftGivesTheImageWithoutADarkBorder(int element) {
        var grid = new DraftGrid(FRAME, new Dihedral(element), 16);
        FloatTensor image =
                FRAME.around(FloatTensor.generate(p -> 0.02 * (p % 30) + 0.01 * Math.floorDiv(p, 30), 1, 21, 30));
        FloatTensor mirrored = new MirroredPatch(FRAME, WHOLE).of(image);

        for (Crop part : List.of(WHOLE, new Crop(3, 20, 18))) {
            assertThat(grid.enlarged(grid.of(image), part, true).toArray())
                    .containsExactly(part.of(grid.flip().of(image)).toArray(), within(0.02f));
            assertThat(grid.enlarged(grid.of(image), part, false).toArray())
                    .containsExactly(part.of(grid.flip().of(mirrored)).toArray(), within(0.02f));
        }
    }

    @Test
    void aDraftsMaskHasNoPadding() {
        var grid = new DraftGrid(FRAME, Dihedral.LEFT_RIGHT, 16);
        LabelMap mask = FRAME.around(LabelMap.generate(21, 30, 3, p -> p % 30 < 15 ? 1 : 2));

        assertThat(List.of(grid.of(mask), grid.nearest(mask)))
                .containsOnly(LabelMap.generate(16, 16, 3, p -> p % 16 < 8 ? 2 : 1));
    }
}

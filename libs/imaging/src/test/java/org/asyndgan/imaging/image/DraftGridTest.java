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
                DraftGrid.of(new Frame(8, 8, 8), 4, Resampling.LINEAR).enlarged(draft, new Crop(0, 0, 8), false);

        // The kernel is 0.87891 at a distance of 0.25, 0.26172 at 0.75, and -0.10547 at 1.25.
        assertThat(enlarged.at(2 * 8 + 4)).isCloseTo(0.87891f * 0.87891f, within(1e-4f));
        assertThat(enlarged.at(2 * 8 + 3)).isCloseTo(0.87891f * 0.26172f, within(1e-4f));
        assertThat(enlarged.at(5 * 8 + 4)).isCloseTo(-0.10547f * 0.87891f, within(1e-4f));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void aPerfectDraftGivesTheImageWithoutADarkBorder(int element) {
        var grid = DraftGrid.of(FRAME, 16, Resampling.LINEAR).flipped(new Dihedral(element));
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
        var grid = DraftGrid.of(FRAME, 16, Resampling.LINEAR).flipped(Dihedral.LEFT_RIGHT);
        LabelMap mask = FRAME.around(LabelMap.generate(21, 30, 3, p -> p % 30 < 15 ? 1 : 2));

        assertThat(List.of(grid.of(mask), grid.nearest(mask)))
                .containsOnly(LabelMap.generate(16, 16, 3, p -> p % 16 < 8 ? 2 : 1));
    }

    @Test
    void showsOnlyTheBodyOfAllSlicesAndAMargin() {
        // Together the bodies cover rows 10 to 33 and columns 50 to 97. The margin adds a third to each side of 12 + 4.
        List<LabelMap> volume = List.of(body(new Box(10, 50, 20, 20)), body(new Box(20, 60, 14, 38)));

        DraftGrid grid =
                DraftGrid.of(new Frame(100, 100, 100), 16, Resampling.LINEAR).aroundBody(volume);

        assertThat(grid.box()).isEqualTo(new Box(6, 36, 32, 64));
        FloatTensor enlarged = grid.enlarged(FloatTensor.zeros(1, 16, 16), new Crop(0, 0, 100), true);
        assertThat(Box.around(100, 100, p -> enlarged.at(p) > -1)).hasValue(grid.box());
    }

    @Test
    void neverMagnifiesASmallBody() {
        DraftGrid grid = DraftGrid.of(new Frame(100, 100, 100), 16, Resampling.LINEAR)
                .aroundBody(List.of(body(new Box(0, 50, 4, 4))));

        assertThat(grid.box()).isEqualTo(new Box(0, 44, 16, 16));
    }

    @Test
    void aBodyThatFitsIntoTheDraftKeepsItsPixels() {
        var frame = new Frame(60, 58, 100);
        FloatTensor image = frame.cleared(FloatTensor.generate(p -> p % 7 / 7.0, 1, 100, 100));

        DraftGrid grid = DraftGrid.of(frame, 64, Resampling.CUBIC).aroundBody(List.of(body(frame.box())));

        assertThat(grid.enlarged(grid.of(image), new Crop(0, 0, 100), true)).isEqualTo(image);
    }

    @Test
    void showsTheWholeFieldOfViewIfTheBodyIsWithheld() {
        DraftGrid whole = DraftGrid.of(new Frame(100, 100, 100), 16, Resampling.LINEAR);

        assertThat(whole.aroundBody(List.of(body(new Box(10, 50, 20, 20)).mapped(k -> 2 * k))))
                .isEqualTo(whole);
    }

    private static LabelMap body(Box box) {
        FloatTensor inside = box.placed(FloatTensor.zeros(1, box.height(), box.width()), 100, 100, 1);
        return LabelMap.generate(100, 100, 3, p -> inside.at(p) == 0 ? BodyMask.BODY : 0);
    }
}

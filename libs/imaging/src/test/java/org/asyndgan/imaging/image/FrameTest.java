package org.asyndgan.imaging.image;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FrameTest {

    @Test
    void mirrorsAnImageIntoItsPaddingAsOftenAsNeeded() {
        Frame frame = new Frame(1, 2, 9);
        LabelMap padded = frame.around(LabelMap.of(1, 2, 3, new byte[] {1, 2}));

        LabelMap mirrored = frame.mirrored(padded);

        assertThat(padded.slice(4, 1).toArray()).containsExactly(0, 0, 0, 1, 2, 0, 0, 0, 0);
        for (int row = 0; row < 9; row++) {
            assertThat(mirrored.slice(row, 1).toArray()).containsExactly(2, 2, 1, 1, 2, 2, 1, 1, 2);
        }

        assertThat(frame.cleared(mirrored)).isEqualTo(padded);
    }

    @Test
    void everyMirroredPatchFollowsFromOneWindowOfItsSize() {
        Frame frame = new Frame(3, 8, 11);
        LabelMap padded = frame.around(LabelMap.generate(3, 8, 25, p -> p + 1));

        for (int corner = 0; corner < 7 * 7; corner++) {
            Crop crop = new Crop(corner / 7, corner % 7, 5);
            var patch = new MirroredPatch(frame, crop);
            LabelMap window = patch.source().of(padded);
            LabelMap expected = crop.of(frame.mirrored(padded));

            assertThat(patch.of(window)).isEqualTo(expected);
            assertThat(patch.of(window.oneHot())).isEqualTo(expected.oneHot());
        }
    }

    @Test
    void flipsAFieldOfViewInPlaceAlthoughItsPaddingIsUneven() {
        CaseMask mask = CaseMask.of(LabelMap.of(1, 3, 3, new byte[] {1, 2, 0})).within(FieldOfView.whole(1, 2));

        assertThat(mask.flipped(Dihedral.LEFT_RIGHT).slice(0).toArray()).containsExactly(2, 1, 0);
        assertThat(mask.flipped(new Dihedral(1))).isEqualTo(mask);
    }

    @Test
    void continuesABodyButNoLabelAcrossThePadding() {
        CaseMask mask =
                CaseMask.of(LabelMap.of(1, 5, 3, new byte[] {0, 0, 1, 2, 0})).within(FieldOfView.whole(1, 3));

        assertThat(BodyMask.continued(mask).slice(0).toArray()).containsExactly(0, 0, 1, 2, 1);
    }
}

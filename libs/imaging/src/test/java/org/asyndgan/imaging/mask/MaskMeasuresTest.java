package org.asyndgan.imaging.mask;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.Test;

class MaskMeasuresTest {

    @Test
    void measuresARingAroundACore() {
        var ring = new MaskMeasures(volume("11110 12210 11110 00000"));

        assertThat(ring.volume(1)).isEqualTo(10);
        assertThat(ring.pieces(1)).containsExactly(10);
        // The ring has 7 faces at the edge, 7 at the background and 6 at the core.
        assertThat(ring.thickness(1)).isEqualTo(2 * 10 / 20.0);
        assertThat(IntStream.of(0, 2, ring.edge()).mapToObj(other -> ring.contact(1, other)))
                .containsExactly(0.35, 0.3, 0.35);
        assertThat(ring.contact(2, 0)).isZero();
    }

    @Test
    void aBodyIncludesItsLabels() {
        var body = MaskMeasures.of(volume("12210 02200"), true);

        assertThat(body.pieces(1)).containsExactly(6);
        assertThat(body.volume(2)).isEqualTo(4);
    }

    @Test
    void aTreeIsOnePieceAlthoughItsSlicesShowSeveralAndMeetAtCorners() {
        var tree = new MaskMeasures(volume("00000 00100 00000", "01010 00000 00000", "00000 10001 00000"));

        assertThat(tree.pieces(1)).containsExactly(5);
    }

    @Test
    void classesTouchAcrossSlices() {
        assertThat(new MaskMeasures(volume("10", "20")).contact(1, 2)).isEqualTo(1 / 6.0);
        assertThat(new MaskMeasures(volume("10", "02")).contact(1, 2)).isZero();
    }

    @Test
    void aSpeckCountsOnlyIfNoPieceIsLarge() {
        var mask = new MaskMeasures(volume("11111010 11111000 00000202"));

        assertThat(mask.pieces(1)).containsExactly(10);
        assertThat(mask.pieces(2)).containsExactly(1, 1);
    }

    @Test
    void findsThePiecesOfNoiseAsARecursiveSearchDoes() {
        SplittableRandom random = new SplittableRandom(1);
        for (int round = 0; round < 200; round++) {
            int[] labels = random.ints(6 * 6 * 6, 0, 14).map(k -> k < 3 ? k : 0).toArray();
            var mask = new MaskMeasures(CaseMask.generate(6, z -> LabelMap.generate(6, 6, 3, p -> labels[36 * z + p])));

            int[] sizes = IntStream.range(0, labels.length)
                    .map(p -> erase(labels, p / 36, p / 6 % 6, p % 6))
                    .toArray();

            int min = IntStream.of(sizes).max().orElseThrow() < 10 ? 1 : 5;
            assertThat(mask.pieces(1).toArray())
                    .containsExactlyInAnyOrder(
                            IntStream.of(sizes).filter(size -> size >= min).toArray());
        }
    }

    private static int erase(int[] labels, int z, int y, int x) {
        if (IntStream.of(z, y, x).anyMatch(at -> at < 0 || at > 5) || labels[36 * z + 6 * y + x] != 1) {
            return 0;
        }
        labels[36 * z + 6 * y + x] = 0;
        return 1
                + IntStream.range(0, 27)
                        .map(i -> erase(labels, z + i / 9 - 1, y + i / 3 % 3 - 1, x + i % 3 - 1))
                        .sum();
    }

    /** Each slice is given as its rows of digits. */
    private static CaseMask volume(String... slices) {
        return CaseMask.generate(slices.length, z -> {
            String pixels = slices[z].replace(" ", "");
            int height = slices[z].length() - pixels.length() + 1;
            return LabelMap.generate(height, pixels.length() / height, 3, p -> pixels.charAt(p) - '0');
        });
    }
}

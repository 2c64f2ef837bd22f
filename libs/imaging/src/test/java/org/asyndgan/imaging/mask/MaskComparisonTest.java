package org.asyndgan.imaging.mask;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.Test;

class MaskComparisonTest {

    private static final CaseMask CLOSED =
            mask("0000000", "0111110", "0122210", "0122210", "0122210", "0111110", "0000000");
    private static final CaseMask OPEN =
            mask("0000000", "0100010", "0122210", "0122210", "0122210", "0100010", "0000000");

    @Test
    void measuresAndReportsAnOpenWall() {
        MaskComparison comparison = MaskComparison.of(List.of(CLOSED), List.of(CLOSED, OPEN));

        // The wall has 16 pixels, or 10 in two pieces.
        assertThat(comparison.markdown(k -> k == 1 ? "wall" : "blood"))
                .contains(
                        "| wall | real | 100 % | 16 | 0 % | 100 % | 0 % | 50 % |",
                        "| wall | new | 100 % | 13 | 50 % | 50 % | 0 % | 50 % |",
                        "| blood | new | 100 % | 9 | 0 % | 0 % | 50 % | 50 % |");
        assertThat(String.join(" ", comparison.warnings(String::valueOf)))
                .contains("class 1 is in several pieces in 50 %", "class 2 has an unusual neighbour in 50 %");
    }

    @Test
    void doesNotWarnAboutEqualMasks() {
        assertThat(MaskComparison.of(List.of(CLOSED, OPEN), List.of(OPEN, CLOSED))
                        .warnings(String::valueOf))
                .isEmpty();
    }

    @Test
    void warnsAboutALostClassHoweverRare() {
        List<CaseMask> without = Collections.nCopies(3000, CLOSED.map(slice -> slice.mapped(k -> k % 2)));
        List<CaseMask> real = new ArrayList<>(without);
        real.set(0, CLOSED);

        assertThat(MaskComparison.of(real, without).warnings(String::valueOf))
                .singleElement()
                .asString()
                .contains("class 2 is lost");
    }

    @Test
    void warnsAboutFrequencySizeAndSide() {
        List<CaseMask> generated = List.of(mask("01", "01"), mask("00", "00"));

        assertThat(MaskComparison.of(List.of(mask("10", "00")), generated).warnings(String::valueOf))
                .singleElement()
                .asString()
                .contains("50 % of the cases", "2 pixels per slice", "75 % of the width");
    }

    @Test
    void rejectsInvalidStatistics() {
        for (double value : new double[] {Double.NaN, Double.POSITIVE_INFINITY, -1}) {
            assertThatIllegalArgumentException().isThrownBy(() -> new MaskComparison.Summary(1, value, 0, 0, 0, 0));
        }
    }

    private static CaseMask mask(String... rows) {
        return CaseMask.of(LabelMap.generate(
                rows.length, rows.length, 3, p -> rows[p / rows.length].charAt(p % rows.length) - '0'));
    }
}

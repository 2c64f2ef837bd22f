package org.asyndgan.imaging.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Volumes of one pixel per slice, written as text: 0 is air, 1 the body, 2 a label, and a dash is not annotated. */
class SliceContextTest {

    @Test
    void tellsTheSlicesAboveAnOrganFromThoseBelowIt() {
        // The heights are ±tanh(1.5 * 1.5 / 2). 1 - exp(-6 mm / 6 mm) of the weight is 8 of the 12 probes.
        assertThat(context("00220", 3, 1)).containsExactly(new float[] {-0.809f, 0.816f, 0}, within(1e-3f));
        assertThat(context("00220", 3, 4)).containsExactly(new float[] {0.809f, 0, 0.816f}, within(1e-3f));
    }

    @Test
    void measuresTheLabelsInMillimetres() {
        assertThat(context("0000222222", 1, 0)[1]).isPositive().isEqualTo(context("0022", 3, 0)[1]);
    }

    @Test
    void countsTheHeightFromTheBodyIfThereIsOne() {
        assertThat(context("21111000", 3, 2)[0]).isZero();
        assertThat(context("11111", 3, 4)).containsExactly(new float[] {0.537f, 0, 0}, within(1e-3f));
    }

    @Test
    void anUnannotatedSliceCountsAsTheNearestAnnotatedOne() {
        assertThat(context("1--2--1", 3, 0)).isEqualTo(context("1122211", 3, 0));
    }

    @Test
    void isZeroWithoutAnatomyAndForASingleSlice() {
        assertThat(context("0000", 3, 0)).containsOnly(0);
        assertThat(context("2", 0, 0)).containsOnly(0);
    }

    @Test
    void aHostileSpacingOrNumberDoesNotOverflow() {
        int[] numbers = {0, Integer.MAX_VALUE};
        var context =
                new SliceContext(numbers, 1e-4, i -> LabelMap.generate(1, 1, 2, p -> 1), new ClassLayout(2, false));

        assertThat(context.at(Integer.MAX_VALUE, 1).toArray())
                .containsExactly(new float[] {0.635f, 0, 1}, within(1e-3f));
    }

    private static float[] context(String volume, double spacing, int slice) {
        int[] numbers = IntStream.range(0, volume.length())
                .filter(z -> volume.charAt(z) != '-')
                .toArray();
        IntFunction<LabelMap> masks = i -> LabelMap.generate(1, 1, 3, p -> volume.charAt(numbers[i]) - '0');
        return new SliceContext(numbers, spacing, masks, new ClassLayout(2, true))
                .at(slice, 1)
                .toArray();
    }
}

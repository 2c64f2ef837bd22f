package org.asyndgan.imaging.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResizeTest {

    @Nested
    class Images {

        @Test
        void shrinkToTheMeanOfAnArea() {
            FloatTensor image = FloatTensor.of(new float[] {1, 3, 0, 0, 5, 7, 0, 4}, 1, 2, 4);

            // (1 + 3 + 5 + 7) / 4 and (0 + 0 + 0 + 4) / 4.
            assertThat(new Resize(1, 2).of(image)).isEqualTo(FloatTensor.of(new float[] {4, 1}, 1, 1, 2));
        }

        @Test
        void weighPixelsByTheirPartInTheArea() {
            FloatTensor image = FloatTensor.of(new float[] {3, 6, 0}, 1, 1, 3);

            // Each result covers 1.5 pixels: (3 + 6/2) / 1.5 and (6/2 + 0) / 1.5.
            FloatTensor half = new Resize(1, 2).of(image);

            assertThat(half.at(0)).isCloseTo(4, within(1e-5f));
            assertThat(half.at(1)).isCloseTo(2, within(1e-5f));
        }

        @Test
        void growByInterpolation() {
            FloatTensor image = FloatTensor.of(new float[] {0, 4}, 1, 1, 2);

            // Centres at -0.25, 0.25, 0.75, 1.25 of the old pixels; outside ones take the edge.
            assertThat(new Resize(1, 4).of(image)).isEqualTo(FloatTensor.of(new float[] {0, 1, 3, 4}, 1, 1, 4));
        }

        @ParameterizedTest
        @CsvSource({"4, 3", "7, 9", "16, 20", "5, 17", "10, 13"})
        void areTheSameWhetherScaledWholeOrRowByRow(int height, int width) {

            float[] whole = new float[130];
            IntensityWindow window = new IntensityWindow(20, 200);
            for (int p = 0; p < 130; p++) {

                whole[p] = window.of(p * 37 % 256);
            }
            FloatTensor once = new Resize(height, width).of(FloatTensor.adopt(whole, 1, 10, 13));

            FloatTensor rowByRow = new Resize(height, width).of(10, 13, p -> window.of(p * 37 % 256));

            assertThat(rowByRow).isEqualTo(once);
        }

        @Test
        void keepTheirMeanWhateverTheSize() {
            float[] ramp = new float[2 * 37 * 53];
            for (int i = 0; i < ramp.length; i++) {
                ramp[i] = i % 53;
            }

            FloatTensor small = new Resize(11, 16).of(FloatTensor.of(ramp, 2, 37, 53));

            double sum = 0;
            for (int i = 0; i < small.size(); i++) {
                sum += small.at(i);
            }
            assertThat(sum / small.size()).isCloseTo(26, within(1e-4));
        }
    }

    @Nested
    class Labels {

        @Test
        void areForegroundIfHalfTheAreaIs() {
            // Left block: 2 of 4; right block: 1 of 4, and its pixel touches the left object.
            LabelMap labels = LabelMap.of(2, 4, 2, new byte[] {0, 1, 1, 0, 0, 1, 0, 0});

            assertThat(new Resize(1, 2).of(labels).toArray()).containsExactly(1, 0);
        }

        @Test
        void takeTheForegroundClassWithTheLargestShare() {
            // Of nine pixels class 2 has three, class 1 two, the background four.
            LabelMap labels = LabelMap.of(3, 3, 3, new byte[] {1, 0, 2, 0, 0, 2, 1, 0, 2});

            assertThat(new Resize(1, 1).of(labels).toArray()).containsExactly(2);
        }

        @Test
        void keepASmallObjectInThePixelItCoversMost() {
            // One pixel of 16 would vanish at a factor of 2; it covers a quarter of the new pixel's area.
            byte[] indices = new byte[16];
            indices[6] = 1; // row 1, column 2
            LabelMap labels = LabelMap.of(4, 4, 2, indices);

            assertThat(new Resize(2, 2).of(labels).toArray()).containsExactly(0, 1, 0, 0);
        }

        @Test
        void dropASpeckOfNoiseButNoClass() {
            // One pixel covers a sixteenth of the new pixel's area. Class 1 also has an object of four pixels.
            byte[] indices = new byte[64];
            indices[9] = 1;
            indices[14] = 2;
            Arrays.fill(indices, 60, 64, (byte) 1);
            LabelMap labels = LabelMap.of(8, 8, 3, indices);

            assertThat(new Resize(2, 2).of(labels).toArray()).containsExactly(0, 2, 0, 1);
        }

        @Test
        void keepALesionIfOneAxisShrinksAndTheOtherGrows() {
            LabelMap labels = LabelMap.of(1, 4, 2, new byte[] {0, 1, 0, 0});

            assertThat(new Resize(4, 1).of(labels).histogram()[1]).isPositive();
        }

        @Test
        void keepLesionsThatLieOnDroppedSlices() {
            // Of 15 slices, the nearest are 2, 7 and 12. Class 1 is on all, class 2 on slice 5, and class 3 on slice 8.
            List<Integer> slices = IntStream.range(0, 15).boxed().toList();

            assertThat(Resize.slices(
                            slices, 1, 5, z -> BitSet.valueOf(new long[] {z == 5 ? 0b110 : z == 8 ? 0b1010 : 0b10})))
                    .containsExactly(2, 5, 8);
        }

        @Test
        @Timeout(value = 30, threadMode = ThreadMode.SEPARATE_THREAD)
        void thinOutASeriesWithALesionOnEveryOtherSliceQuickly() {
            List<Integer> slices = IntStream.range(0, 40_000).boxed().toList();

            assertThat(Resize.slices(slices, 1, 2, z -> BitSet.valueOf(new long[] {2 << (z % 2)})))
                    .hasSize(20_000);
        }

        @ParameterizedTest
        @CsvSource({"60", "73", "90", "150"})
        void keepLinesAndDotsWholeWhenTheyAreSmoothed(int side) {
            // Two diagonal lines and a row of eight dots, each one pixel wide.
            LabelMap labels = LabelMap.generate(64, 64, 3, p -> {
                int y = p / 64;
                int x = p % 64;
                return x == y || x == 40 + y * 2 / 3 ? 1 : y == 62 && x < 56 && x % 7 == 0 ? 2 : 0;
            });

            LabelMap resized = new Resize(side, side).smoothly(labels);

            assertThat(new ConnectedComponents(resized).count()).isEqualTo(10);
            assertThat(resized.histogram()[1] * 64.0 * 64 / side / side / labels.histogram()[1])
                    .isBetween(0.8, 1.2);
        }

        @Test
        void growToTheNearestPixel() {
            LabelMap labels = LabelMap.of(1, 2, 2, new byte[] {0, 1});

            assertThat(new Resize(2, 4).of(labels).toArray()).containsExactly(0, 0, 1, 1, 0, 0, 1, 1);
        }
    }
}

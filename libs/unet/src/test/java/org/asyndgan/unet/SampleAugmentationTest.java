package org.asyndgan.unet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.nn.device.SampleTransforms;
import org.asyndgan.unet.SampleAugmentation.Change;
import org.asyndgan.unet.SampleAugmentation.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SampleAugmentationTest {

    private static final int SIDE = 24;
    private static final Set<Kind> OF_SHAPE = EnumSet.of(Kind.ROTATE, Kind.SCALE, Kind.SHIFT, Kind.ELASTIC);

    @ParameterizedTest
    @EnumSource(value = Kind.class, mode = EnumSource.Mode.EXCLUDE, names = "DROP_CHANNEL")
    void augmentsWithTheGivenProbability(Kind kind) {
        Change usual = SampleAugmentation.STRONG.changes().get(kind);
        var augmentation = new SampleAugmentation(Map.of(kind, new Change(usual.magnitude(), 0.25)));
        TrainingSample example = example();
        int changed = 0;
        int times = 400;
        for (int seed = 0; seed < times; seed++) {
            TrainingSample shown = augmentation.of(example, /* isRgb= */ false, new SplittableRandom(seed));
            changed += shown.image().equals(example.image()) ? 0 : 1;
            if (!OF_SHAPE.contains(kind)) {
                assertThat(shown.labels()).isEqualTo(example.labels());
            }
        }
        // 100 of 400 trials, within four standard deviations of 8.7; very slight downsampling may change nothing.
        assertThat(changed).isBetween(kind == Kind.LOW_RESOLUTION ? 50 : 65, 135);
    }

    @ParameterizedTest
    @EnumSource(
            value = Kind.class,
            names = {"ROTATE", "SCALE", "SHIFT", "ELASTIC"})
    void movesImageAndLabelsTogether(Kind kind) {
        Change usual = SampleAugmentation.STRONG.changes().get(kind);
        var augmentation = new SampleAugmentation(Map.of(kind, new Change(usual.magnitude(), 1)));
        for (int seed = 0; seed < 50; seed++) {
            TrainingSample shown = augmentation.of(example(), /* isRgb= */ false, new SplittableRandom(seed));
            int agree = 0;
            for (int p = 0; p < SIDE * SIDE; p++) {
                agree += (shown.image().at(p) > 0 ? 1 : 0) == shown.labels().at(p) ? 1 : 0;
            }
            // The image is 1 where the label is and -1 elsewhere: only pixels on an edge can round to the other side.
            assertThat(agree).as("seed %s", seed).isGreaterThanOrEqualTo(SIDE * SIDE - 30);
        }
    }

    @Test
    void isDeterministicForASeed() {
        TrainingSample example = example();

        TrainingSample first = SampleAugmentation.STRONG.of(example, /* isRgb= */ false, new SplittableRandom(5));

        assertThat(SampleAugmentation.STRONG.of(example, /* isRgb= */ false, new SplittableRandom(5)))
                .isEqualTo(first);
        assertThat(SampleAugmentation.STRONG.of(example, /* isRgb= */ false, new SplittableRandom(6)))
                .isNotEqualTo(first);
        assertThat(SampleAugmentation.NONE.of(example, /* isRgb= */ false, new SplittableRandom(5)))
                .isSameAs(example);
    }

    @Test
    void contrastMovesIntensitiesAwayFromOrToTheirMean() {
        float[] values = {0, 0.5f, -0.5f, 0, 0, 1, -1, 0};

        transform(values, 2, 2, sample -> sample.changeContrast(new double[] {0.5, 0.25}));

        // Means 0 of both planes of four; each distance shrinks by its own factor.
        assertThat(values).containsExactly(0, 0.25f, -0.25f, 0, 0, 0.25f, -0.25f, 0);
    }

    @Test
    void brightnessScalesTheDistanceFromBlack() {
        float[] values = {-1, 0, -1, 0};

        transform(values, 1, 2, sample -> sample.changeBrightness(new double[] {0.5, 3}));

        assertThat(values).containsExactly(-1, -0.5f, -1, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"brightness", "contrast", "gamma"})
    void variesEqualChannelsEachOnItsOwn(String kind) {
        var sample = new TrainingSample(
                FloatTensor.generate(i -> i % 4 / 4.0 - 0.5, 2, 2, 2), LabelMap.generate(2, 2, 2, p -> 0));

        FloatTensor image = SampleAugmentation.parse(kind + "=0.4@1")
                .of(sample, /* isRgb= */ false, new SplittableRandom(1))
                .image();

        assertThat(image.row(0)).isNotEqualTo(image.row(1));
    }

    @Test
    void blurHasTheGivenDeviationAndPreservesTheSum() {
        int side = 33;
        float[] values = new float[side * side];
        values[side / 2 * side + side / 2] = 1;

        transform(values, side, side, sample -> sample.blur(SampleAugmentation.gaussianKernel(2)));

        double sum = 0;
        double variance = 0;
        for (int p = 0; p < values.length; p++) {
            int right = p % side - side / 2;
            sum += values[p];
            variance += values[p] * right * right;
        }
        assertThat(sum).isCloseTo(1, within(1e-5));
        // The kernel ends at three of its deviations, 1.4 % short.
        assertThat(Math.sqrt(variance)).isBetween(0.98 * 2, 2.0);
    }

    @Test
    void noiseHasItsDeviation() {
        float[] values = new float[10_000];

        transform(values, 100, 100, sample -> sample.addNoise(0.3, new SplittableRandom(1)));

        double squares = 0;
        for (float value : values) {
            squares += value * value;
        }
        // The standard error of a deviation of 10,000 is 0.3 / sqrt(20,000).
        assertThat(Math.sqrt(squares / values.length)).isCloseTo(0.3, within(4 * 0.3 / Math.sqrt(20_000)));
    }

    @Test
    void lowResolutionDownsamplesByNearestNeighbourAndInterpolates() {
        float[] line = {0, 1, 2, 3};

        transform(line, 1, 4, sample -> sample.coarsen(1, 2));

        // Pixels of length 2 hold what lies at 1 and 3; their middles are at 0.5 and 2.5, and 1 and 2 lie a quarter of
        // the way in.
        assertThat(line[0]).isEqualTo(1);
        assertThat(line[1]).isCloseTo(1.5f, within(1e-6f));
        assertThat(line[2]).isCloseTo(2.5f, within(1e-6f));
        assertThat(line[3]).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "rotate=15.0@0.2", "rotate=15.0@0.2,shift=0.08@0.5,low-resolution=2.0@0.3"})
    void readsWhatItWrites(String text) {
        assertThat(SampleAugmentation.parse(text)).hasToString(text);
    }

    @Test
    void knowsItsPresetsByName() {
        assertThat(SampleAugmentation.parse("strong")).isEqualTo(SampleAugmentation.STRONG);
        assertThat(SampleAugmentation.parse(SampleAugmentation.STRONG.toString()))
                .isEqualTo(SampleAugmentation.STRONG);
        assertThat(SampleAugmentation.parse("none")).isEqualTo(SampleAugmentation.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stronger", "rotate", "rotate=15", "rotate=15@x", "spin=3@0.2", "rotate=15@0.2,"})
    void reportsInvalidSyntax(String text) {
        assertThatThrownBy(() -> SampleAugmentation.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(text, SampleAugmentation.STRONG.toString());
    }

    @ParameterizedTest
    @CsvSource({"1, 7, 0", "2, 7, 1", "4, 1, 1", "4, 2, 2", "4, 7, 3"})
    void dropsWholeChannelsButNeverAll(int channels, int magnitude, int mostDropped) {
        var sample = new TrainingSample(
                FloatTensor.zeros(channels, SIDE, SIDE), example().labels());
        SampleAugmentation augmentation = SampleAugmentation.parse("drop-channel=" + magnitude + "@1");
        SplittableRandom random = new SplittableRandom(1);
        long max = 0;

        for (int i = 0; i < 50; i++) {
            TrainingSample changed = augmentation.of(sample, /* isRgb= */ false, random);
            FloatTensor image = changed.image();
            assertThat(changed.labels()).isEqualTo(sample.labels());
            for (int c = 0; c < channels; c++) {
                assertThat(image.rows(c, c + 1).toArray()).containsOnly(image.at(c * SIDE * SIDE) == -1 ? -1f : 0f);
            }
            max = Math.max(
                    max,
                    IntStream.range(0, channels)
                            .filter(c -> image.at(c * SIDE * SIDE) == -1)
                            .count());
        }

        assertThat(max).isEqualTo(mostDropped);
    }

    @ParameterizedTest
    @CsvSource({
        "brightness, true",
        "contrast, true",
        "gamma, true",
        "brightness, false",
        "contrast, false",
        "gamma, false"
    })
    void keepsAGreyPictureGreyButVariesEachChannelOfAScan(String kind, boolean isRgb) {
        float[] ramps = new float[3 * SIDE * SIDE];
        for (int i = 0; i < ramps.length; i++) {
            ramps[i] = (float) (i % SIDE) / SIDE - 0.5f;
        }
        var sample = new TrainingSample(
                FloatTensor.adopt(ramps, 3, SIDE, SIDE), example().labels());

        FloatTensor image = SampleAugmentation.parse(kind + "=0.5@1")
                .of(sample, isRgb, new SplittableRandom(1))
                .image();

        assertThat(image).isNotEqualTo(sample.image());
        assertThat(IntStream.range(0, 3).mapToObj(image::row).distinct()).hasSize(isRgb ? 1 : 3);
    }

    @Test
    void addsAKindToANamedAugmentation() {
        assertThat(SampleAugmentation.parse("strong,drop-channel=1@0.3").changes())
                .containsAllEntriesOf(SampleAugmentation.STRONG.changes())
                .containsKey(Kind.DROP_CHANNEL);
    }

    @Test
    void refusesADownsamplingFactorOfAtMostOne() {
        assertThatThrownBy(() -> SampleAugmentation.parse("low-resolution=0.5@0.2"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(
                        "The augmentation low-resolution=0.5@0.2 must be above 1 and at most 16.0, with a probability above 0 and at most 1, such as low-resolution=2.0@0.3");
    }

    @ParameterizedTest
    @CsvSource({"rotate, 181.0, 0.2, 180.0", "shift, 0.0, 0.2, 1.0", "shift, NaN, 0.2, 1.0", "blur, 1.0, 1.5, 32.0"})
    void refusesSettingsThatEraseTheImage(String kind, double max, double probability, double limit) {
        String usual = SampleAugmentation.STRONG
                .changes()
                .get(Kind.valueOf(kind.toUpperCase(java.util.Locale.ROOT)))
                .toString();

        assertThatThrownBy(() -> SampleAugmentation.parse(kind + "=" + max + "@" + probability))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("The augmentation " + kind + "=" + max + "@" + probability + " must be above 0 and at most "
                        + limit
                        + ", with a probability above 0 and at most 1, such as "
                        + kind
                        + "=" + usual);
    }

    /** A bright rectangle, off the middle, whose label is 1. */
    private static TrainingSample example() {
        float[] image = new float[SIDE * SIDE];
        byte[] labels = new byte[SIDE * SIDE];
        for (int p = 0; p < image.length; p++) {
            boolean isInside = p / SIDE >= 6 && p / SIDE < 15 && p % SIDE >= 8 && p % SIDE < 20;
            image[p] = isInside ? 1 : -1;
            labels[p] = (byte) (isInside ? 1 : 0);
        }
        // One grey pixel, without which a gamma would leave black and white as they are.
        image[0] = -0.5f;
        return new TrainingSample(FloatTensor.adopt(image, 1, SIDE, SIDE), LabelMap.adopt(SIDE, SIDE, 2, labels));
    }

    private static void transform(float[] values, int height, int width, Consumer<SampleTransforms> transform) {
        var sample = new HostTransforms(new TrainingSample(
                FloatTensor.of(values, values.length / (height * width), height, width),
                LabelMap.generate(height, width, 2, p -> 0)));
        transform.accept(sample);
        sample.result().image().copyTo(0, values, 0, values.length);
    }
}

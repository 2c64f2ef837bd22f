package org.asyndgan.discriminator.algorithm.gradient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.nn.device.DiscriminatorBatch;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;

class DiscriminatorAugmentationTest {

    /** On 910 brain slices of four sites, augmentation hurt with 4,000 steps and helped with 12,000. */
    @Test
    void isRecommendedIfEachImageIsSeenOften() {
        assertThat(DiscriminatorAugmentation.helps(4_000 * 4 / 910.0)).isFalse();
        assertThat(DiscriminatorAugmentation.helps(12_000 * 4 / 910.0)).isTrue();
    }

    private static final int SIDE = 16;
    private static final int ROWS = 40;
    private static final RunSettings PLAIN = RunSettings.DEFAULT.with("image.size", SIDE);
    private static final RunSettings RUN = PLAIN.with("discriminator.augmented", true);

    /** ⟨A(ŷ + u) - A(ŷ), v⟩ = ⟨u, Aᵀv⟩ for every sampled image transform A. */
    @Test
    void backwardIsTheAdjointOfForward() {
        FloatTensor images = random(1, ROWS, 3, SIDE, SIDE);
        FloatTensor u = random(2, ROWS, 3, SIDE, SIDE);
        FloatTensor v = random(3, ROWS, 3, SIDE, SIDE);

        FloatTensor moved = shown(RUN, images).tensors().get(DiscriminatorBatch.IMAGE);
        FloatTensor movedFarther = shown(RUN, sum(images, u)).tensors().get(DiscriminatorBatch.IMAGE);
        FloatTensor back = shown(RUN, images).toImages(v);

        for (int row = 0; row < ROWS; row++) {
            FloatTensor own = v.rows(row, row + 1);
            assertThat(dot(movedFarther.rows(row, row + 1), own) - dot(moved.rows(row, row + 1), own))
                    .isCloseTo(dot(u.rows(row, row + 1), back.rows(row, row + 1)), within(1e-3));
        }
    }

    @Test
    void movesAMaskWithItsImage() {
        SplittableRandom random = new SplittableRandom(4);
        List<TrainingSample> samples = IntStream.range(0, ROWS)
                .mapToObj(row -> {
                    byte[] classes = new byte[SIDE * SIDE];
                    float[] pixels = new float[SIDE * SIDE];
                    for (int p = 0; p < classes.length; p++) {
                        classes[p] = (byte) random.nextInt(2);
                        pixels[p] = classes[p] == 1 ? 0.2f : -1;
                    }
                    return new TrainingSample(
                            FloatTensor.adopt(pixels, 1, SIDE, SIDE), LabelMap.adopt(SIDE, SIDE, 2, classes));
                })
                .toList();

        DiscriminatorInput changed = new DiscriminatorInput(RUN, AugmentedSample.synthetic(RUN, samples, 7));

        assertThat(changed.masks())
                .isNotEqualTo(DiscriminatorInput.of(RUN, samples).masks());
        FloatTensor foreground = changed.masks().channels(1, 2);
        for (int p = 0; p < foreground.size(); p++) {
            assertThat(changed.tensors().get(DiscriminatorBatch.IMAGE).at(p) > -1)
                    .isEqualTo(foreground.at(p) == 1);
        }
    }

    @Test
    void rarelyRepeatsATransform() {
        FloatTensor one = random(5, 1, 1, SIDE, SIDE);
        FloatTensor same = FloatTensor.concatRows(
                IntStream.range(0, ROWS).mapToObj(row -> one).toList());

        FloatTensor shown = shown(RUN, same).tensors().get(DiscriminatorBatch.IMAGE);

        assertThat(IntStream.range(0, ROWS)
                        .mapToObj(row -> List.of(
                                shown.rows(row, row + 1).at(0),
                                shown.rows(row, row + 1).at(1)))
                        .distinct())
                .hasSizeGreaterThan(ROWS * 3 / 4);
    }

    @Test
    void leavesImagesUnchangedByDefault() {
        FloatTensor images = random(6, 2, 1, SIDE, SIDE);

        assertThat(shown(PLAIN, images).tensors().get(DiscriminatorBatch.IMAGE)).isEqualTo(images);
        assertThat(shown(PLAIN, images).toImages(images)).isEqualTo(images);
    }

    private static DiscriminatorInput shown(RunSettings run, FloatTensor images) {
        LabelMap blank = LabelMap.of(SIDE, SIDE, 2, new byte[SIDE * SIDE]);
        List<TrainingSample> samples = IntStream.range(0, images.dim(0))
                .mapToObj(row -> new TrainingSample(images.row(row), blank))
                .toList();
        return new DiscriminatorInput(run, AugmentedSample.synthetic(run, samples, 7));
    }

    private static FloatTensor random(long seed, int... shape) {
        SplittableRandom random = new SplittableRandom(seed);
        float[] values = new float[FloatTensor.zeros(shape).size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) (2 * random.nextDouble() - 1);
        }
        return FloatTensor.adopt(values, shape);
    }

    private static FloatTensor sum(FloatTensor a, FloatTensor b) {
        float[] values = a.toArray();
        for (int i = 0; i < values.length; i++) {
            values[i] += b.at(i);
        }
        return FloatTensor.adopt(values, a.shape());
    }

    private static double dot(FloatTensor a, FloatTensor b) {
        double sum = 0;
        for (int i = 0; i < a.size(); i++) {
            sum += (double) a.at(i) * b.at(i);
        }
        return sum;
    }
}

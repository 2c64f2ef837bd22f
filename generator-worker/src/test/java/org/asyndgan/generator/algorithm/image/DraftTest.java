package org.asyndgan.generator.algorithm.image;

import static org.assertj.core.api.Assertions.assertThat;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.DraftGrid;
import org.asyndgan.imaging.image.Frame;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Resampling;
import org.asyndgan.nn.diffusion.PretrainedWeights;
import org.asyndgan.nn.network.Network;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DraftTest {

    private static final int SIDE = 16;

    @ParameterizedTest
    @ValueSource(ints = {32, 50, 64, 128})
    void theUpscalerRestoresAnEdgeBetterThanInterpolationAtThisSize(int size) {
        FloatTensor discs = FloatTensor.generate(
                i -> {
                    double radius = Math.hypot(Math.floorDiv(i, size) % size - 0.45 * size, i % size - 0.5 * size);
                    return Math.tanh(64 * (radius / size - 0.3)) * (i < size * size ? 0.5 : -0.1);
                },
                2,
                size,
                size);
        Draft draft = draftOf(discs);

        assertThat(error(upscaled(draft), discs)).isLessThan(0.7 * error(draft, discs));
    }

    @Test
    void aFlatImageStaysFlatUpToItsBorders() {
        FloatTensor flat = FloatTensor.generate(i -> 0.7, 1, 64, 64);

        assertThat(error(upscaled(draftOf(flat)), flat)).isLessThan(1e-3);
    }

    @Test
    void aDraftOfFullSizeIsKept() {
        Draft draft = draftOf(FloatTensor.generate(Math::sin, 1, SIDE, SIDE));

        assertThat(upscaled(draft)).isEqualTo(draft);
    }

    private static Draft draftOf(FloatTensor image) {
        int size = image.dim(1);
        var grid = DraftGrid.of(new Frame(size, size, size), SIDE, Resampling.CUBIC);
        return new Draft(grid.of(image), grid);
    }

    private static Draft upscaled(Draft draft) {
        try (Network upscaler = PretrainedWeights.builtIn().openUpscaler()) {
            return draft.upscaled(upscaler);
        }
    }

    private static double error(Draft draft, FloatTensor expected) {
        Crop whole = Crop.whole(LabelMap.generate(expected.dim(1), expected.dim(2), 2, p -> 0));
        return draft.grid()
                .enlarged(draft.image(), whole, false)
                .plus(-1, expected)
                .norm();
    }
}

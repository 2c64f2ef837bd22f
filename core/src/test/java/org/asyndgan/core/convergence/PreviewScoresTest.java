package org.asyndgan.core.convergence;

import static org.assertj.core.api.Assertions.assertThat;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.core.protocol.GeneratorVersion;
import org.asyndgan.core.protocol.Preview;
import org.asyndgan.core.protocol.SiteId;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.Test;

class PreviewScoresTest {

    private static final int SIDE = 16;

    private final PreviewScores scores = new PreviewScores();

    @Test
    void returnsAStepsScoreWhenAllProbesHaveArrived() {
        add(1, 0, "mercy", 0.1);
        add(1, 1, "st-mary", 0.1);

        assertThat(add(50, 0, "mercy", 0.9)).isEmpty();
        assertThat(add(50, 1, "st-mary", 0.9).orElseThrow().contrast()).containsOnlyKeys("mercy", "st-mary");
        assertThat(scores.all()).extracting(PreviewScore::step).containsExactly(1L, 50L);
        assertThat(scores.all().get(0).change()).isEmpty();
    }

    @Test
    void measuresHowMuchTheImagesChange() {
        add(1, 0, "mercy", 0.2);
        add(50, 0, "mercy", 0.2);
        add(100, 0, "mercy", 0.9);

        assertThat(scores.all().get(1).change().orElseThrow()).isZero();
        assertThat(scores.all().get(2).change().orElseThrow()).isGreaterThan(0.1);
    }

    @Test
    void leavesOutWhatAGeneratorThatWentBackDrawsAgain() {
        add(1, 0, "mercy", 0.1);
        add(50, 0, "mercy", 0.1);
        add(1, 0, "mercy", 0.9);

        assertThat(scores.all()).extracting(PreviewScore::step).containsExactly(1L, 50L);
    }

    @Test
    void keepsWithinItsBound() {
        for (int step = 0; step < 2 * PreviewScores.MAX_STEPS; step++) {
            add(step, 0, "mercy", 0.1);
        }

        assertThat(scores.all()).hasSizeLessThanOrEqualTo(PreviewScores.MAX_STEPS);
    }

    private java.util.Optional<PreviewScore> add(long step, int probe, String site, double brightness) {
        byte[] labels = new byte[SIDE * SIDE];
        float[] pixels = new float[SIDE * SIDE];
        for (int p = 0; p < labels.length; p++) {
            labels[p] = (byte) (p % SIDE < SIDE / 2 ? 1 : 0);
            pixels[p] = (float) (labels[p] * brightness + p / SIDE % 3 * 0.05);
        }
        return scores.add(new Preview(
                new GeneratorVersion(1, step),
                probe,
                new SiteId(site),
                LabelMap.of(SIDE, SIDE, 2, labels),
                FloatTensor.of(pixels, 1, SIDE, SIDE)));
    }
}

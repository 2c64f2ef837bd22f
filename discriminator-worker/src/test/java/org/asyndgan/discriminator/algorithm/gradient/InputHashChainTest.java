package org.asyndgan.discriminator.algorithm.gradient;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SyntheticBatch;
import org.junit.jupiter.api.Test;

class InputHashChainTest {

    private static final InputHashChain BEGINNING = InputHashChain.beginning("run", "images");

    @Test
    void isTheSameForTheSameBatches() {
        assertThat(BEGINNING.then(batch(1, 0.5f)).then(batch(2, 0.5f)))
                .isEqualTo(InputHashChain.beginning("run", "images")
                        .then(batch(1, 0.5f))
                        .then(batch(2, 0.5f)));
    }

    @Test
    void changesWithEveryInputOfAStep() {
        assertThat(BEGINNING.then(batch(1, 0.5f)))
                .isNotEqualTo(BEGINNING.then(batch(2, 0.5f)))
                .isNotEqualTo(BEGINNING.then(batch(1, Math.nextUp(0.5f))))
                .isNotEqualTo(BEGINNING.then(batch(1, -0.5f)))
                .isNotEqualTo(InputHashChain.beginning("run", "others").then(batch(1, 0.5f)))
                .isNotEqualTo(BEGINNING.then(batch(0, 0.5f)).then(batch(1, 0.5f)));
        // Not joined before hashing.
        assertThat(InputHashChain.beginning("ab", "c")).isNotEqualTo(InputHashChain.beginning("a", "bc"));
    }

    private static SyntheticBatch batch(long sequence, float pixel) {
        return new SyntheticBatch(
                new BatchId(new SiteId("mercy"), sequence),
                GeneratorVersion.INITIAL,
                List.of(new MaskUse("mask", 0)),
                FloatTensor.of(new float[] {pixel, 0, 0, 0}, 1, 1, 2, 2));
    }
}

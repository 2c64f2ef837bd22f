package org.asyndgan.generator.algorithm.folding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.fixture.LinearNetwork;
import org.asyndgan.fixture.UnpaddedMasks;
import org.asyndgan.generator.algorithm.image.GeneratorInput;
import org.asyndgan.generator.algorithm.image.SiteCode;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.architecture.ResnetGenerator;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Test;

class SiteCodeTest {

    private static final SiteId MERCY = new SiteId("mercy");
    private static final SiteId NORTH = new SiteId("north");
    private static final SharedMask MASK = UnpaddedMasks.of(MERCY, "a", LabelMap.of(2, 2, 2, new byte[] {0, 1, 1, 0}));

    @Test
    void appendsTheMaskMultipliedByEachCodeElement() {
        float[] code = new SiteCode(new Seed(1), 2).of(MERCY);

        FloatTensor input = input(2);

        assertThat(input.shape()).containsExactly(1, 6, 2, 2);
        float u = code[0];
        float v = code[1];
        assertThat(input.toArray())
                .containsExactly(
                        1, 0, 0, 1, 0, 1, 1, 0, // the mask: background, foreground
                        u, 0, 0, u, 0, u, u, 0, v, 0, 0, v, 0, v, v, 0);
    }

    @Test
    void isDeterministicAndDiffersBySiteAndSeed() {
        float[] code = new SiteCode(new Seed(1), 3).of(MERCY);

        assertThat(new SiteCode(new Seed(1), 3).of(MERCY)).isEqualTo(code);
        assertThat(new SiteCode(new Seed(1), 3).of(NORTH)).isNotEqualTo(code);
        assertThat(new SiteCode(new Seed(2), 3).of(MERCY)).isNotEqualTo(code);
    }

    @Test
    void anEmptyCodeLeavesTheMaskUnchanged() {
        FloatTensor input = input(0);

        assertThat(input.shape()).containsExactly(1, 2, 2, 2);
        assertThat(input.toArray()).containsExactly(1, 0, 0, 1, 0, 1, 1, 0);
    }

    @Test
    void rejectsANegativeLength() {
        assertThatThrownBy(() -> new SiteCode(new Seed(1), -1)).hasMessageContainingAll("site code", "-1");
    }

    private static FloatTensor input(int siteCode) {
        RunSettings run = LinearNetwork.RUN.with("seed", 1L).with("generator.siteCode", siteCode);
        return new RunNetworks(run)
                .generator()
                .inputs(GeneratorInput.ofMask(run, MASK.labels(), MERCY, 0))
                .get(ResnetGenerator.MASK);
    }
}

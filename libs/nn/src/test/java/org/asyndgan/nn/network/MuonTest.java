package org.asyndgan.nn.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class MuonTest {

    @Test
    void orthogonalisesTheMomentumOfItsTensorsAndLeavesTheRestToAdam() {
        Architecture mix = graph -> graph.output("y", graph.input("x", 2).conv("mix", 2, 1, 1));
        try (Network network = mix.open(1)) {
            Parameters parameters = network.parameters();
            Muon muon = Muon.adversarial(parameters, "mix\\.weight", 10);
            parameters.assignGradients(new float[] {0, 6, 0, 0, 1, -1});
            muon.step(0.01);
            parameters.assign(new float[] {1, 0, 0, 0, 0, 0});
            parameters.assignGradients(new float[] {0, 0, -4, 0, 1, -1});

            muon.step(0.01);

            // The momentum is (0, 1.5; −2, 0), with singular values of 0.6 and 0.8 times its norm. Muon's rate is 0.1.
            float[] expected = {1 - 0.02f * 0.1f, -0.1f * newtonSchulz(0.6), 0.1f * newtonSchulz(0.8), 0, -0.01f, 0.01f
            };
            assertThat(parameters.values()).containsExactly(expected, within(1e-5f));
        }
    }

    private static float newtonSchulz(double singularValue) {
        double s = singularValue;
        for (int iteration = 0; iteration < 4; iteration++) {
            s = 3.4445 * s - 4.775 * Math.pow(s, 3) + 2.0315 * Math.pow(s, 5);
        }
        return (float) s;
    }
}

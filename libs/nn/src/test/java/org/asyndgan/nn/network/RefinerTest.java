package org.asyndgan.nn.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntToDoubleFunction;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.nn.architecture.GeneratorArchitecture.Condition;
import org.asyndgan.nn.architecture.GeneratorArchitecture.Options;
import org.asyndgan.nn.architecture.Refiner;
import org.asyndgan.nn.graph.NamedTensors;
import org.junit.jupiter.api.Test;

/** What the refiner cannot do, whatever weights the gradients give it. */
class RefinerTest {

    private static final int SIDE = 16;
    private static final Refiner REFINER =
            new Refiner(new Options(2, 2, 3, 8, 2, 0, 4, /* seesMask= */ true, /* isRgb= */ true));

    @Test
    void addsNeitherAPatternNorABorderToAFlatDraft() {
        NamedTensors inputs = inputs(i -> 0.5, i -> 0).with("noise", FloatTensor.zeros(1, 1, SIDE, SIDE));

        assertThat(residual(inputs).norm()).isLessThan(1e-4);
    }

    @Test
    void givesAllColoursTheSameGrain() {
        FloatTensor grain = residual(inputs(i -> 0, i -> 0));

        assertThat(grain.norm()).isPositive();
        assertThat(grain.channels(0, 1)).isEqualTo(grain.channels(1, 2)).isEqualTo(grain.channels(2, 3));
    }

    @Test
    void prefersNoDirection() {
        NamedTensors inputs = inputs(Math::sin, i -> i % 7 == 0 ? 1 : 0);
        FloatTensor expected = rotated(residual(inputs));

        FloatTensor ofRotated = residual(NamedTensors.generate(inputs.names(), name -> rotated(inputs.get(name))));

        assertThat(ofRotated.plus(-1, expected).norm()).isLessThan(1e-4 * expected.norm());
    }

    @Test
    void startsWithinOneGreyLevelOfItsDraft() {
        try (Network untrained = REFINER.open(1)) {
            assertThat(REFINER.distanceFromDraft(untrained.forward(inputs(Math::sin, i -> i % 2))))
                    .isLessThan(2 / 255.0);
        }
    }

    private static NamedTensors inputs(IntToDoubleFunction draft, IntToDoubleFunction mask) {
        return REFINER.inputs(new Condition(
                FloatTensor.generate(mask, 1, 2, SIDE, SIDE),
                FloatTensor.generate(draft, 1, 3, SIDE, SIDE),
                FloatTensor.generate(i -> 1, 1, 2, 1, 1),
                1));
    }

    private static FloatTensor residual(NamedTensors inputs) {
        try (Network network = REFINER.open(1)) {
            network.parameters()
                    .assign(FloatTensor.generate(i -> 0.2 * Math.sin(i), REFINER.parameterCount())
                            .toArray());
            return network.forward(inputs).get("residual");
        }
    }

    private static FloatTensor rotated(FloatTensor maps) {
        int side = maps.dim(2);
        return FloatTensor.generate(
                i -> maps.at(i - i % (side * side) + i % side * side + side - 1 - i / side % side), maps.shape());
    }
}

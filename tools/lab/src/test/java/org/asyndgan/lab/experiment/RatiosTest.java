package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RatiosTest {

    private static final IndependentScore FLAT = new IndependentScore(2, List.of(0.70, 0.78), List.of(0.8, 0.8));
    private static final IndependentScore SOLID = new IndependentScore(3, List.of(0.732), List.of(0.8));

    @Test
    void putsEachRatioOfMeansBesideOurs() {
        assertThat(new Ratios("ct", 0.57, 0.6, List.of(FLAT, SOLID)).rows())
                .containsExactly(
                        List.of("ct", "our U-Net", "0.570", "0.600", "0.950", "-"),
                        List.of("ct", "MONAI 2-D", "0.740", "0.800", "0.925", "0.025"),
                        List.of("ct", "MONAI 3-D", "0.732", "0.800", "0.915", "0.035"));
    }

    @Test
    void reportsOnlyARatioThatIsMoreThanThreeHundredthsBelowOurs() {
        assertThat(new Ratios("ct", 0.57, 0.6, List.of(FLAT, SOLID)).overstatements())
                .singleElement()
                .asString()
                .contains("run ct", "0.950", "MONAI 3-D is 0.915");
        assertThat(new Ratios("ct", 0.3, 0.6, List.of(FLAT, SOLID)).overstatements())
                .isEmpty();
    }

    @Test
    void aNetworkThatHasLearntNothingPassesNoRun() {
        var untrained = new IndependentScore(2, List.of(0.08), List.of(0.05));

        assertThat(new Ratios("ct", 0.57, 0.6, List.of(untrained)).overstatements())
                .singleElement()
                .asString()
                .contains("MISSING");
    }
}

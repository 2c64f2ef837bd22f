package org.asyndgan.lab.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.asyndgan.nn.backend.Engine;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GaussiansTest {

    @Test
    void measureHowFarSamplesAreFromTheMixture() {
        Mixture standard = new Mixture(List.of(new NormalDistribution(0, 1)));

        // E|Y| = √(2/π) of a standard normal Y; moving all mass by 5 costs 5 more or less exactly
        assertThat(standard.wasserstein(new double[] {0})).isCloseTo(Math.sqrt(2 / Math.PI), within(1e-4));
        assertThat(standard.wasserstein(new double[] {5})).isCloseTo(5, within(1e-4));
    }

    @BeforeAll
    static void computeOnOneThread() {
        Engine.useThreads(1);
    }

    @Test
    @Tag("long")
    void learnTheMixtureThroughThreeDiscriminators() {
        GaussianResults results = Gaussians.run(300, 1, new RecordingObserver());

        assertThat(results.samples().keySet())
                .containsExactly("Syn-All", "Syn-Subset-1", "Syn-Subset-2", "Syn-Subset-3", "AsynDGAN");
        // A part of the command's default steps is enough to beat every site alone.
        assertThat(List.of("Syn-Subset-1", "Syn-Subset-2", "Syn-Subset-3"))
                .allSatisfy(site -> assertThat(results.distances(site).getAverage())
                        .isGreaterThan(2 * results.distances("AsynDGAN").getAverage()));
        assertThat(results.html()).contains("aria-label=\"AsynDGAN\"", "Wasserstein-1", "</html>");
    }
}

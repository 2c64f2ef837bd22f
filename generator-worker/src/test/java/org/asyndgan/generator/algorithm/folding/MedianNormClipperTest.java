package org.asyndgan.generator.algorithm.folding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.FoldRecord.Status;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Test;

class MedianNormClipperTest {

    private final Map<SiteId, Member> members = new TreeMap<>();

    @Test
    void givesSitesOfDifferentScalesTheSameInfluence() {
        List.of(1.0, 3.0, 60.0).forEach(norm -> add(Status.JOINED, norm));

        assertThat(factor(60, 60.0)).isEqualTo(3.0 / 60);
        assertThat(factor(1, 1.0)).isEqualTo(3);
    }

    @Test
    void aSiteWhoseImagesAreStillPoorKeepsAllTheInfluenceThatTheLimitAllows() {
        List.of(2.0, 2.0, 60.0, 60.0).forEach(norm -> add(Status.JOINED, norm));

        assertThat(factor(60, 60.0)).isEqualTo(1.5 * 2 / 60);
    }

    @Test
    void aSiteGainsNothingByFeigningALowLevel() {
        List.of(1e-9, 3.0, 3.0).forEach(norm -> add(Status.JOINED, norm));

        assertThat(factor(1e-9, 1e-9)).isEqualTo(4);
        assertThat(factor(60, 1e-9)).isEqualTo(3.0 / 60);
    }

    @Test
    void clipsToTwiceTheMedianNormWithFiveOrMoreSites() {
        List.of(3.0, 3.0, 3.0, 3.0, 3.0, 60.0).forEach(norm -> add(Status.JOINED, norm));

        assertThat(factor(60)).isEqualTo(6.0 / 60);
    }

    @Test
    void theMedianFollowsNeitherOneLargeGradientNorOneSite() {
        add(Status.JOINED, 1.0, 1.0, 90.0);
        add(Status.JOINED, 1.0, 1.0);
        add(Status.JOINED, 50.0, 50.0);

        assertThat(factor(90)).isEqualTo(1.0 / 90);
    }

    @Test
    void needsThreeSitesCountingAbsentButNotExcludedOnes() {
        add(Status.JOINED, 1.0);
        add(Status.JOINED, 1000.0);
        add(Status.SUSPENDED, 1.0);
        add(Status.REVOKED, 1.0);
        assertThat(factor(1000)).isEqualTo(1);

        add(Status.ABSENT, 1.0);
        assertThat(factor(1000)).isEqualTo(1.0 / 1000);
    }

    private void add(Status status, Double... norms) {
        var folded = new Contribution(norms.length, norms.length, 0, List.of(norms));
        var member = new Member(
                status, 1, CopyCheckStatus.OFF, 1, false, 0, 0, 0, 0, new TreeMap<>(), Contribution.NONE, folded);
        members.put(new SiteId("site-" + members.size()), member);
    }

    private double factor(double norm, Double... recent) {
        return MedianNormClipper.of(new RunState(GeneratorVersion.INITIAL, members, Map.of(), "", 0, 0))
                .factor(norm, List.of(recent));
    }
}

package org.asyndgan.generator.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BottleneckTest {

    private static final SiteId A = new SiteId("a");
    private static final SiteId B = new SiteId("b");
    private static final SiteId C = new SiteId("c");
    private static final Set<SiteId> ALL = Set.of(A, B, C);

    private final Bottleneck bottleneck = new Bottleneck();

    @BeforeEach
    void takeTheFirstStepAfterALongWait() {
        idle(600_000, A);
        assertThat(bottleneck.stepped(3, ALL)).isEmpty();
    }

    @Test
    void comparesEachSiteWithTheMedianSite() {
        // The answers arrive after 1, 2 and 8 s, and the generator computes for 2 s: 10 s instead of 4 s.
        idle(1000, A, B, C);
        idle(1000, B, C);
        idle(6000, C);
        busy(2000);

        assertThat(bottleneck.stepped(12, ALL)).isEqualTo(Map.of(A, 1.0, B, 1.0, C, 2.5));
        assertThat(bottleneck.limiting()).contains(C);
    }

    @Test
    void comparesTheSlowerOfTwoSitesWithTheFaster() {
        bottleneck.stepped(2, Set.of(A, B));
        idle(1000, A, B);
        idle(9000, B);

        assertThat(bottleneck.stepped(8, Set.of(A, B))).isEqualTo(Map.of(A, 1.0, B, 10.0));
    }

    @Test
    void namesNoSiteIfAllAreEquallySlow() {
        idle(9000, A, B, C);
        busy(1000);

        assertThat(bottleneck.stepped(12, ALL)).isEqualTo(Map.of(A, 1.0, B, 1.0, C, 1.0));
        assertThat(bottleneck.limiting()).isEmpty();
    }

    @Test
    void namesNoSiteIfTheGeneratorIsBusyWhileItAwaitsOne() {
        bottleneck.elapsed(10_000_000_000L, 2_000_000_000L, Set.of(C));

        assertThat(bottleneck.stepped(12, ALL)).containsEntry(C, 1.25);
        assertThat(bottleneck.limiting()).isEmpty();
    }

    @Test
    void aWindowNeedsTenSecondsAndFourGradientsPerSite() {
        busy(9999);
        assertThat(bottleneck.stepped(100, ALL)).isEmpty();
        busy(1);
        assertThat(bottleneck.stepped(1, ALL)).hasSize(3);

        busy(60_000);
        assertThat(bottleneck.stepped(11, ALL)).isEmpty();
        assertThat(bottleneck.stepped(1, ALL)).hasSize(3);
    }

    @Test
    void keepsItsVerdictNearTheThreshold() {
        assertThat(windowWaitingFor(C, 3000).limiting()).as("1.43").isEmpty();
        assertThat(windowWaitingFor(C, 4000).limiting()).as("1.67").contains(C);
        assertThat(windowWaitingFor(C, 3000).limiting()).as("1.43").contains(C);
        assertThat(windowWaitingFor(C, 1000).limiting()).as("1.11").isEmpty();
    }

    @Test
    void forgetsASiteThatHasLeft() {
        windowWaitingFor(C, 9000);
        idle(30_000, C);
        assertThat(bottleneck.stepped(12, Set.of(A, B))).isEmpty();
        idle(2000, A);
        busy(8000);

        assertThat(bottleneck.stepped(8, Set.of(A, B))).isEqualTo(Map.of(A, 1.25, B, 1.0));
        assertThat(bottleneck.limiting()).isEmpty();
    }

    private Bottleneck windowWaitingFor(SiteId site, long millis) {
        idle(millis, site);
        busy(10_000 - millis);
        bottleneck.stepped(12, ALL);
        return bottleneck;
    }

    private void idle(long millis, SiteId... awaited) {
        bottleneck.elapsed(millis * 1_000_000, millis * 1_000_000, Set.of(awaited));
    }

    private void busy(long millis) {
        bottleneck.elapsed(millis * 1_000_000, 0, Set.of());
    }
}

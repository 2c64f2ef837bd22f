package org.asyndgan.core.generator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.asyndgan.core.protocol.SiteId;
import org.junit.jupiter.api.Test;

class MedianNormClipperTest {

    final MedianNormClipper norms = new MedianNormClipper();

    @Test
    void amongThreeSitesNobodyCountsMoreThanTheMedianSite() {
        Set<SiteId> three = sites(3);
        norms.factor(site(0), 1, three);
        norms.factor(site(1), 3, three);

        assertThat(norms.factor(site(2), 60, three)).isEqualTo(3.0 / 60);
        assertThat(norms.factor(site(0), 1, three)).isEqualTo(1);
    }

    @Test
    void amongFiveAndMoreNobodyCountsMoreThanTwiceTheMedianSite() {
        Set<SiteId> five = sites(5);
        IntStream.range(0, 4).forEach(site -> norms.factor(site(site), 3, five));

        assertThat(norms.factor(site(4), 60, five)).isEqualTo(6.0 / 60);
    }

    @Test
    void theMedianFollowsNeitherOneLoudAnswerNorOneLoudSite() {
        Set<SiteId> three = sites(3);
        for (int round = 0; round < 2; round++) {
            norms.factor(site(0), 1, three);
            norms.factor(site(1), 1, three);
            norms.factor(site(2), 50, three);
        }

        // The first site's level is the median of 1, 1 and 90.
        assertThat(norms.factor(site(0), 90, three)).isEqualTo(1.0 / 90);
        assertThat(norms.factor(site(2), 50, three)).isEqualTo(1.0 / 50);
    }

    @Test
    void amongTwoSitesNobodyIsShortened() {
        norms.factor(site(0), 1, sites(2));

        assertThat(norms.factor(site(1), 1000, sites(2))).isEqualTo(1);
    }

    @Test
    void sitesThatTakePartNoLongerDoNotCount() {
        IntStream.range(0, 3).forEach(site -> norms.factor(site(site), 1, sites(3)));

        assertThat(norms.factor(site(0), 1000, sites(2))).isEqualTo(1);
    }

    private static SiteId site(int number) {
        return new SiteId("site-" + number);
    }

    private static Set<SiteId> sites(int count) {
        return IntStream.range(0, count).mapToObj(MedianNormClipperTest::site).collect(Collectors.toSet());
    }
}

package org.asyndgan.kafka.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Test;

class TopicsTest {

    private static final SiteId ST_MARY = new SiteId("st_mary");

    private final Topics topics = new Topics("f", RunSettings.DEFAULT.with("name", "r-1"));

    @Test
    void haveTheKindFirstAndTheRunLast() {
        assertThat(topics.all(List.of(ST_MARY)).stream().map(Topic::name))
                .containsExactly(
                        "f.runs",
                        "f.revoked",
                        "f.journal.r-1",
                        "f.samples.r-1",
                        "f.dead.centre.r-1",
                        "f.sites.st_mary.r-1",
                        "f.masks.st_mary.r-1",
                        "f.synthetic.st_mary.r-1",
                        "f.gradients.st_mary.r-1",
                        "f.networks.st_mary.r-1",
                        "f.replies.st_mary.r-1",
                        "f.dead.st_mary.r-1");
    }

    @Test
    void findTheSitesOfThisRunAlone() {
        assertThat(topics.sitesAmong(List.of(
                        "f.runs", "f.masks.st_mary.r-1", "f.dead.st_mary.r-1", "f.masks.a.r-10", "g.masks.b.r-1")))
                .containsExactly(ST_MARY);
    }

    /** Site a_b in run c would collide with site a in run b_c; a dot would put a name under another's prefix. */
    @Test
    void refuseNamesThatCouldCollide() {
        for (String name : List.of("b_c", "a.b", "", "-a", "Run 1", "a".repeat(61))) {
            assertThatThrownBy(() -> new Topics(name, topics.run()))
                    .hasMessageContaining("not a valid federation name");
            assertThatThrownBy(() -> topics.run().with("name", name)).isInstanceOf(IllegalArgumentException.class);
        }
        for (String name : List.of("centre", "mercy.r")) {
            assertThatThrownBy(() -> new SiteId(name)).hasMessageContaining("is not a valid site name");
        }
    }
}

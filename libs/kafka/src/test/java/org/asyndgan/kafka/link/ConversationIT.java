package org.asyndgan.kafka.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.asyndgan.kafka.link.TestRun.MERCY;
import static org.asyndgan.kafka.link.TestRun.SETTINGS;
import static org.asyndgan.kafka.link.TestRun.ST_MARY;
import static org.asyndgan.kafka.link.TestRun.arrivals;
import static org.asyndgan.kafka.link.TestRun.atLeast;
import static org.asyndgan.kafka.link.TestRun.batch;
import static org.asyndgan.kafka.link.TestRun.fold;
import static org.asyndgan.kafka.link.TestRun.garbage;
import static org.asyndgan.kafka.link.TestRun.gathered;
import static org.asyndgan.kafka.link.TestRun.gradient;
import static org.asyndgan.kafka.link.TestRun.manifest;
import static org.asyndgan.kafka.link.TestRun.mask;
import static org.asyndgan.kafka.link.TestRun.sample;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.asyndgan.kafka.log.LogReader;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.protocol.port.Arrival;
import org.asyndgan.protocol.port.SiteInbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each party reads what the others write. */
class ConversationIT {

    private final TestRun run = new TestRun();

    @AfterEach
    void close() {
        run.close();
    }

    @Test
    void goesFromTheFirstManifestToThePublishedSamples() {
        SiteLink site = run.site(MERCY);
        site.share(List.of(mask(MERCY, "m1", 0), mask(MERCY, "m2", 1)), () -> {});
        site.present(manifest(MERCY, "a"));

        GeneratorLink generator = run.generator();
        assertThat(gathered(generator))
                .containsExactly(
                        new Arrival.Presented(MERCY, manifest(MERCY, "a"), 0),
                        new Arrival.Shared(MERCY, mask(MERCY, "m1", 0), 0),
                        new Arrival.Shared(MERCY, mask(MERCY, "m2", 1), 1));
        assertThat(generator.log().replay(0, record -> {})).isZero();
        generator.startAt(Map.of());
        assertThat(generator.commit(fold(0), List.of(batch(MERCY, 0), batch(ST_MARY, 0), batch(MERCY, 1))))
                .isOne();

        site.startAt(0);
        assertThat(atLeast(2, site::poll))
                .containsExactly(
                        new SiteInbox.Received(batch(MERCY, 0), 0), new SiteInbox.Received(batch(MERCY, 1), 1));
        site.answer(gradient(MERCY, 0), 1);
        site.answer(gradient(MERCY, 1), 2);
        site.present(manifest(MERCY, "a"));

        assertThat(arrivals(3, generator))
                .containsExactlyInAnyOrder(
                        new Arrival.Presented(MERCY, manifest(MERCY, "a"), 1),
                        new Arrival.Answered(MERCY, gradient(MERCY, 0), 0),
                        new Arrival.Answered(MERCY, gradient(MERCY, 1), 1));
        long second = generator.commit(fold(1), List.of());

        JournalReader auditor = run.open(new JournalReader(run.link, SETTINGS));
        assertThat(run.replayed(auditor, 0)).containsExactly(fold(0), fold(1));
        assertThat(auditor.replay(0, record -> {})).isEqualTo(second);
        assertThat(auditor.read(MERCY, 1)).isEqualTo(gradient(MERCY, 1));
        assertThat(auditor.read(MERCY, 0)).isEqualTo(gradient(MERCY, 0));
        List<Object> firsts = new ArrayList<>();
        auditor.masks(MERCY, 1, (mask, offset) -> firsts.add(mask));
        auditor.answers(MERCY, 1, (answer, offset) -> firsts.add(answer));
        assertThat(firsts).containsExactly(mask(MERCY, "m1", 0), gradient(MERCY, 0));

        generator.publishSamples(List.of(sample(0, 2)));
        RunTail<SyntheticSample> trainer = run.open(RunTail.samples(run.link, SETTINGS));
        List<SyntheticSample> published = new ArrayList<>();
        trainer.readToEnd(published::add);
        assertThat(published).containsExactly(sample(0, 2));
        generator.publishSamples(List.of(sample(0, 2), sample(1, 2)));
        assertThat(atLeast(2, trainer::poll)).containsExactly(sample(0, 2), sample(1, 2));
        assertThat(run.groupsAndTransactionalIds()).containsExactly(run.topics.transactionalId());
    }

    @Test
    void aRestartedGeneratorFindsTheLastSampleOfItsOwnRevisionOnly() {
        GeneratorLink killed = run.generator();
        assertThat(killed.lastSampleIndex(0)).isZero();
        killed.publishSamples(List.of(sample(0, 6), sample(1, 6), sample(2, 6)));

        GeneratorLink restarted = run.generator();

        assertThat(restarted.lastSampleIndex(0)).isEqualTo(2);
        assertThat(restarted.lastSampleIndex(1)).isZero();
    }

    @Test
    void gatheringAgainDeliversOnlyUnreadManifests() {
        SiteLink site = run.site(MERCY);
        GeneratorLink generator = run.generator();
        assertThat(gathered(generator)).isEmpty();
        site.present(manifest(MERCY, "polled"));
        assertThat(arrivals(1, generator)).hasSize(1);

        site.present(manifest(MERCY, "unread"));

        assertThat(gathered(generator)).containsExactly(new Arrival.Presented(MERCY, manifest(MERCY, "unread"), 1));
        site.present(manifest(MERCY, "later"));
        assertThat(arrivals(1, generator)).containsExactly(new Arrival.Presented(MERCY, manifest(MERCY, "later"), 2));
    }

    @Test
    void aFailingCheckStopsTheRemainingMasksAndTheScan() {
        List<SharedMask> masks = IntStream.range(0, 3 * SiteLink.MASKS_PER_WRITE)
                .mapToObj(i -> mask(MERCY, "m" + i, 0))
                .toList();
        SiteLink site = run.site(MERCY);
        try (LogReader reader = LogReader.scanning(run.link.broker(), "test")) {
            Runnable check = () -> {
                if (reader.end(run.topics.masks(MERCY)) >= SiteLink.MASKS_PER_WRITE) {
                    throw new IllegalStateException("declined");
                }
            };

            assertThatThrownBy(() -> site.share(masks, check)).hasMessage("declined");
            assertThatThrownBy(() -> site.share(masks.subList(0, SiteLink.MASKS_PER_WRITE), check))
                    .hasMessage("declined");
            assertThat(reader.end(run.topics.masks(MERCY))).isEqualTo(SiteLink.MASKS_PER_WRITE);

            site.share(masks, () -> {});
            assertThat(reader.end(run.topics.masks(MERCY))).isEqualTo(masks.size());
        }
    }

    @Test
    void aSiteSharesEachMaskOnceAndIsRefusedIfItHasLostOrChangedOne() {
        SharedMask first = mask(MERCY, "m1", 0);
        SharedMask second = mask(MERCY, "m2", 0);
        SiteLink site = run.site(MERCY);
        site.share(List.of(first), () -> {});
        site.share(List.of(first, second), () -> {});
        site.present(manifest(MERCY, "right"));

        for (var other : List.of(List.of(first, mask(MERCY, "m3", 0)), List.of(first, mask(MERCY, "m2", 1)))) {
            assertThatThrownBy(() -> run.site(MERCY).share(other, () -> {}))
                    .hasMessageContainingAll("mercy", "tiny", "ADG-128");
        }

        site.present(manifest(MERCY, "right"));
        assertThat(gathered(run.generator()))
                .filteredOn(Arrival.Shared.class::isInstance)
                .containsExactly(new Arrival.Shared(MERCY, first, 0), new Arrival.Shared(MERCY, second, 1));
    }

    /** Following all topics at once would make each record cost time for each site. */
    @Test
    void aStartReadsTheTopicsOfManySitesOneAfterTheOther() {
        List<SiteId> sites =
                IntStream.range(0, 12).mapToObj(i -> new SiteId("s" + i)).toList();
        RunAdmin.open(run.link, SETTINGS, sites);
        List<Arrival> expected = new ArrayList<>();
        for (SiteId site : sites) {
            List<SharedMask> masks = IntStream.range(0, 100)
                    .mapToObj(i -> mask(site, "m" + i, 0))
                    .toList();
            run.write(run.topics.masks(site), masks);
            IntStream.range(0, masks.size()).forEach(i -> expected.add(new Arrival.Shared(site, masks.get(i), i)));
        }

        GeneratorLink generator = run.open(new GeneratorLink(run.link, SETTINGS, sites));

        assertThat(gathered(generator)).isEqualTo(expected);
    }

    @Test
    void aTailSkipsAnUnreadableRecord() {
        run.write(run.topics.journal(), null, garbage());
        run.write(run.topics.journal(), List.of(fold(0)));

        assertThat(atLeast(1, run.open(new RunTail<>(run.link, run.topics.journal()))::poll))
                .containsExactly(fold(0));
    }
}

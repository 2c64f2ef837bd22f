package org.asyndgan.kafka.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.asyndgan.kafka.link.TestRun.MERCY;
import static org.asyndgan.kafka.link.TestRun.SETTINGS;
import static org.asyndgan.kafka.link.TestRun.ST_MARY;
import static org.asyndgan.kafka.link.TestRun.arrivals;
import static org.asyndgan.kafka.link.TestRun.atLeast;
import static org.asyndgan.kafka.link.TestRun.fold;
import static org.asyndgan.kafka.link.TestRun.garbage;
import static org.asyndgan.kafka.link.TestRun.gathered;
import static org.asyndgan.kafka.link.TestRun.gradient;
import static org.asyndgan.kafka.link.TestRun.manifest;
import static org.asyndgan.kafka.link.TestRun.mask;
import static org.asyndgan.kafka.link.TestRun.sample;
import static org.asyndgan.kafka.link.TestRun.until;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.asyndgan.kafka.codec.DeadLetter;
import org.asyndgan.kafka.codec.PositionedAnswer;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.protocol.Rejection;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SiteRefusal;
import org.asyndgan.protocol.SyntheticSample;
import org.asyndgan.protocol.port.Arrival;
import org.asyndgan.protocol.port.Arrival.Source;
import org.asyndgan.protocol.port.SiteInbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** An invalid record neither stops nor delays a worker, unless it is in the journal. */
class InvalidRecordsIT {

    private static final String NO_AVRO = "does not begin with the magic byte 0 and a schema's id";
    private static final Rejection ODD = new Rejection(Rejection.Kind.FAULTY, "is odd");

    private final TestRun run = new TestRun();

    @AfterEach
    void close() {
        run.close();
    }

    @Test
    void undecodableBytesStopNoWorker() {
        run.write(run.topics.sites(MERCY), "mercy", garbage());
        run.write(run.topics.masks(MERCY), "m1", null);
        run.write(run.topics.gradients(MERCY), null, garbage());
        run.write(run.topics.synthetic(MERCY), null, garbage());
        run.write(run.topics.samples(), "s", garbage());
        SiteLink site = run.site(MERCY);
        site.share(List.of(mask(MERCY, "m3", 0)), () -> {});
        site.present(manifest(MERCY, "a"));
        site.answer(gradient(MERCY, 0), 1);
        site.startAt(0);
        GeneratorLink generator = run.generator();
        generator.publishSamples(List.of(sample(0, 1)));

        assertThat(gathered(generator))
                .containsExactly(
                        new Arrival.Unreadable(MERCY, Source.MANIFESTS, 0, NO_AVRO),
                        new Arrival.Presented(MERCY, manifest(MERCY, "a"), 1),
                        new Arrival.Unreadable(MERCY, Source.MASKS, 0, NO_AVRO),
                        new Arrival.Shared(MERCY, mask(MERCY, "m3", 0), 1));
        generator.startAt(Map.of());
        assertThat(arrivals(2, generator))
                .containsExactly(
                        new Arrival.Unreadable(MERCY, Source.ANSWERS, 0, NO_AVRO),
                        new Arrival.Answered(MERCY, gradient(MERCY, 0), 1));
        assertThat(atLeast(1, site::poll)).containsExactly(new SiteInbox.Invalid(0, NO_AVRO));
        List<SyntheticSample> published = new ArrayList<>();
        run.open(RunTail.samples(run.link, SETTINGS)).readToEnd(published::add);
        assertThat(published).containsExactly(sample(0, 1));
        assertThatThrownBy(() -> generator.log().read(MERCY, 0)).hasMessageEndingWith("(ADG-123)");
    }

    @Test
    void anUnreadableRecordAtTheJournalsEndStopsTheReplay() {
        GeneratorLink generator = run.generator();
        generator.commit(fold(0), List.of());
        run.settle();
        run.write(run.topics.journal(), "1", garbage());

        assertThatThrownBy(() -> run.replayed(generator.log(), 0))
                .hasMessageContainingAll("offset 2 of " + run.topics.journal(), NO_AVRO, "ADG-123");
        assertThatThrownBy(() -> generator.log().remaining(record -> {})).hasMessageEndingWith("(ADG-123)");
    }

    @Test
    void aSiteCannotImpersonateAnother() {
        Topic<SiteManifest> own = run.topics.sites(MERCY);
        run.write(own, "st-mary", run.registry.write(own, manifest(MERCY, "a")));
        run.write(run.topics.gradients(MERCY), List.of(new PositionedAnswer(gradient(ST_MARY, 0), 1)));
        run.write(run.topics.dead(MERCY), List.of(new DeadLetter("t", 0, Optional.of(ST_MARY), ODD)));
        GeneratorLink generator = run.generator();

        assertThat(gathered(generator))
                .containsExactly(new Arrival.Unreadable(
                        MERCY, Source.MANIFESTS, 0, "is in the topic of site mercy, but has a different key"));
        generator.startAt(Map.of());
        assertThat(arrivals(1, generator)).containsExactly(new Arrival.Answered(MERCY, gradient(MERCY, 0), 0));
        DeadLetters letters = run.deadLetters(10);
        assertThat(letters.entries()).isEmpty();
        assertThat(letters.invalid()).isEqualTo(1);
    }

    @Test
    void theLatestDeadLettersOfCentreAndSitesAreShownOnceEach() {
        GeneratorLink generator = run.generator();
        IntStream.of(4, 5, 5).forEach(offset -> generator.deadLetter(MERCY, Source.MASKS, offset, ODD));
        run.site(MERCY).answer(SiteRefusal.ofAll(MERCY, "is odd"), 8);
        run.write(run.topics.dead(MERCY), null, new byte[200 << 10]);
        var refused = new Rejection(Rejection.Kind.REFUSED, "is odd");

        assertThat(run.deadLetters()).extracting(DeadLetter::offset).containsExactly(4L, 5L, 7L);
        DeadLetters latest = run.deadLetters(2);
        assertThat(latest.invalid()).isOne();
        assertThat(latest.entries())
                .extracting(DeadLetters.Entry::value)
                .containsExactly(
                        new DeadLetter(run.topics.masks(MERCY).name(), 5, Optional.of(MERCY), ODD),
                        new DeadLetter(run.topics.synthetic(MERCY).name(), 7, Optional.of(MERCY), refused));
    }

    /** Each record has a few hundred bytes on the wire and 16 MB in memory. */
    @Test
    void hugeMasksAreUnpackedOneAtATimeAndNoMoreOnceTheirTopicIsMuted() {
        int bytes = 4000 * 4000;
        run.flood(run.topics.masks(MERCY), "m", new byte[bytes], 20);
        run.site(ST_MARY).present(manifest(ST_MARY, "a"));
        GeneratorLink generator = run.generator();
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        List<Arrival> arrivals = new ArrayList<>();

        generator.gather(arrival -> {
            arrivals.add(arrival);
            generator.mute(MERCY, Source.MASKS);
        });

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(6L * bytes);
        assertThat(arrivals).extracting(Arrival::site).containsExactly(MERCY, ST_MARY);
        assertThat(((Arrival.Unreadable) arrivals.get(0)).reason()).startsWith("has 16000000 bytes");
    }

    @Test
    void anAnswerOvertakesAnotherSitesFloodWhichEndsWhenItIsMuted() {
        int flood = 100_000;
        run.flood(run.topics.gradients(MERCY), null, garbage(), flood);
        GeneratorLink generator = run.generator();
        generator.startAt(Map.of());
        List<Arrival> arrivals = arrivals(1, generator);
        SiteLink honest = run.site(ST_MARY);

        honest.answer(gradient(ST_MARY, 0), 1);
        until(() -> arrivals.getLast().site().equals(ST_MARY), () -> generator.poll(arrivals::add));

        assertThat(arrivals.size()).isLessThan(flood);
        generator.mute(MERCY, Source.ANSWERS);
        generator.startAt(Map.of(ST_MARY, 1L));
        honest.answer(gradient(ST_MARY, 1), 2);
        assertThat(arrivals(1, generator)).containsExactly(new Arrival.Answered(ST_MARY, gradient(ST_MARY, 1), 1));
    }
}

package org.asyndgan.kafka.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.asyndgan.kafka.link.TestRun.MERCY;
import static org.asyndgan.kafka.link.TestRun.SETTINGS;
import static org.asyndgan.kafka.link.TestRun.SITES;
import static org.asyndgan.kafka.link.TestRun.arrivals;
import static org.asyndgan.kafka.link.TestRun.atLeast;
import static org.asyndgan.kafka.link.TestRun.batch;
import static org.asyndgan.kafka.link.TestRun.fold;
import static org.asyndgan.kafka.link.TestRun.gradient;
import static org.asyndgan.kafka.link.TestRun.taken;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.asyndgan.base.CodedException;
import org.asyndgan.kafka.codec.Topic;
import org.asyndgan.kafka.log.TopicProvisioner;
import org.asyndgan.protocol.LogLostException;
import org.asyndgan.protocol.port.Arrival;
import org.asyndgan.protocol.port.SiteInbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The links report what retention or an operator has deleted. */
class DeletedRecordsIT {

    private final TestRun run = new TestRun();

    @AfterEach
    void close() {
        run.close();
    }

    @Test
    void theJournalIsLostWithARecordButNotWithAMarker() {
        GeneratorLink generator = run.generator();
        // Records at 0 and 2, markers at 1 and 3.
        long first = generator.commit(fold(0), List.of());
        long second = generator.commit(fold(1), List.of());

        run.deleteBefore(run.topics.journal(), 1);
        assertThatThrownBy(() -> run.replayed(generator.log(), 0))
                .isInstanceOf(LogLostException.class)
                .hasMessageContainingAll(run.topics.journal().name(), "offsets 1 to 4", "offset 0", "ADG-124");
        assertThat(taken(generator.log()::remaining)).containsExactly(fold(1));

        run.deleteAllRecords(run.topics.journal());
        assertThat(run.replayed(generator.log(), second)).isEmpty();
        assertThatThrownBy(() -> run.replayed(generator.log(), first)).isInstanceOf(LogLostException.class);
        assertThatThrownBy(() -> run.replayed(generator.log(), 77))
                .isInstanceOf(CodedException.class)
                .hasMessageEndingWith("(ADG-307)");
    }

    @Test
    void theGeneratorIsNotifiedOfDeletedAnswersBeforeTheNextOne() {
        SiteLink site = run.site(MERCY);
        IntStream.range(0, 4).forEach(i -> site.answer(gradient(MERCY, i), i + 1L));
        GeneratorLink generator = run.generator();
        generator.startAt(Map.of(MERCY, 2L));

        run.deleteBefore(run.topics.gradients(MERCY), 3);

        assertThat(arrivals(2, generator))
                .containsExactly(new Arrival.Deleted(MERCY, 3), new Arrival.Answered(MERCY, gradient(MERCY, 3), 3));
        assertThatThrownBy(() -> generator.log().read(MERCY, 2))
                .isInstanceOf(LogLostException.class)
                .hasMessageContainingAll(run.topics.gradients(MERCY).name(), "offset 2", "ADG-124");
        assertThatThrownBy(() -> generator.log().read(MERCY, 4)).isInstanceOf(LogLostException.class);
        assertThat(generator.log().read(MERCY, 3)).isEqualTo(gradient(MERCY, 3));

        generator.startAt(Map.of(MERCY, 9L));
        assertThatThrownBy(() -> arrivals(1, generator)).hasMessageContaining("ends before offset 9");
    }

    @Test
    void aSiteIsNotifiedOfADeletedBatchButNotOfADeletedMarker() {
        GeneratorLink generator = run.generator();
        // Batches at 0 and 2, markers at 1 and 3.
        generator.commit(fold(0), List.of(batch(MERCY, 0)));
        generator.commit(fold(1), List.of(batch(MERCY, 1)));

        run.deleteBefore(run.topics.synthetic(MERCY), 2);
        assertThat(firstFrom(0)).isEqualTo(new SiteInbox.Missed(1));
        assertThat(firstFrom(1)).isEqualTo(new SiteInbox.Received(batch(MERCY, 1), 2));

        run.deleteBefore(run.topics.synthetic(MERCY), 3);
        assertThat(firstFrom(2)).isEqualTo(new SiteInbox.Missed(2));
    }

    private SiteInbox.Delivery firstFrom(long offset) {
        SiteLink site = run.site(MERCY);
        site.startAt(offset);
        return atLeast(1, site::poll).get(0);
    }

    @Test
    void aDeletedTopicEndsGeneratorAndSiteAndIsNotMadeAgain() {
        GeneratorLink idle = run.generator();
        idle.startAt(Map.of());
        GeneratorLink writing = run.generator();
        writing.commit(fold(0), List.of(batch(MERCY, 0)));
        SiteLink site = run.site(MERCY);
        Topic<?> topic = run.topics.synthetic(MERCY);
        String message = "Topic " + topic
                + " was deleted, or never belonged to the run. If it is a site's topic, that site cannot take part"
                + " any longer, and the centre continues without it after ./asyndgan erase. Otherwise start a new run. (ADG-106)";

        run.deleteTopic(topic);

        assertThatThrownBy(() -> writing.commit(fold(1), List.of(batch(MERCY, 1))))
                .hasMessage(message);
        assertThatThrownBy(() -> arrivals(1, idle)).hasMessage(message);
        assertThatThrownBy(() -> RunAdmin.open(run.link, SETTINGS, SITES)).hasMessage(message);
        assertThatThrownBy(() -> run.site(MERCY)).hasMessage(message);
        run.open(new TopicProvisioner(run.link.broker())).provision(List.of(topic));
        assertThatThrownBy(() -> atLeast(1, site::poll))
                .as("made again by hand")
                .hasMessage(message);
    }
}

package org.asyndgan.kafka.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.asyndgan.kafka.link.TestRun.MERCY;
import static org.asyndgan.kafka.link.TestRun.SETTINGS;
import static org.asyndgan.kafka.link.TestRun.ST_MARY;
import static org.asyndgan.kafka.link.TestRun.atLeast;
import static org.asyndgan.kafka.link.TestRun.batch;
import static org.asyndgan.kafka.link.TestRun.fold;
import static org.asyndgan.kafka.link.TestRun.garbage;
import static org.asyndgan.kafka.link.TestRun.gathered;
import static org.asyndgan.kafka.link.TestRun.gradient;
import static org.asyndgan.kafka.link.TestRun.manifest;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.protocol.port.SiteInbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A step is written atomically, and only the latest worker of a name continues. */
class ExactlyOnceIT {

    private final TestRun run = new TestRun();

    @AfterEach
    void close() {
        run.close();
    }

    @Test
    void aGeneratorThatDiesInACommitLeavesNothing() throws Exception {
        long position = run.generator().commit(fold(0), List.of(batch(MERCY, 0)));
        Map<String, Object> properties = run.link.broker().properties("dying");
        properties.put("transactional.id", run.topics.transactionalId());
        var dying = run.open(new KafkaProducer<>(properties, new StringSerializer(), new ByteArraySerializer()));
        dying.initTransactions();
        dying.beginTransaction();
        dying.send(run.registry.record(run.topics.journal(), fold(5))).get();
        dying.send(run.registry.record(run.topics.synthetic(MERCY), batch(MERCY, 99)))
                .get();

        GeneratorLink after = run.generator();
        assertThat(run.replayed(after.log(), 0)).containsExactly(fold(0));
        after.commit(fold(1), List.of(batch(MERCY, 1)));
        assertThat(run.replayed(after.log(), position)).containsExactly(fold(1));

        SiteLink site = run.site(MERCY);
        site.startAt(0);
        assertThat(atLeast(2, site::poll))
                .extracting(delivery -> ((SiteInbox.Received) delivery).batch())
                .containsExactly(batch(MERCY, 0), batch(MERCY, 1));
    }

    @Test
    void aSiteContinuesAfterItsLastReadableAnswer() {
        run.generator().commit(fold(0), List.of(batch(MERCY, 0), batch(MERCY, 1), batch(MERCY, 2)));
        SiteLink before = run.site(MERCY);
        assertThat(before.answered()).isZero();
        before.answer(gradient(MERCY, 0), 1);
        before.answer(gradient(MERCY, 1), 2);
        run.write(run.topics.gradients(MERCY), null, garbage());

        SiteLink after = run.site(MERCY);
        after.startAt(after.answered());

        assertThat(atLeast(1, after::poll)).containsExactly(new SiteInbox.Received(batch(MERCY, 2), 2));
    }

    @Test
    void aRecordLargerThanTheRunFileAllowsLeavesNothing() {
        SyntheticBatch valid = batch(MERCY, 0);
        FloatTensor huge = FloatTensor.zeros(1, 1, 1024, 1024);
        var batches = List.of(valid, new SyntheticBatch(valid.id(), valid.generatedBy(), valid.masks(), huge));
        var answer = new SiteCorrection(
                valid.id(), valid.generatedBy(), huge, gradient(MERCY, 0).report());
        GeneratorLink generator = run.generator();
        SiteLink site = run.site(MERCY);

        assertThatThrownBy(() -> generator.commit(fold(0), batches)).hasMessageEndingWith("(ADG-122)");
        assertThatThrownBy(() -> site.answer(answer, 1)).hasMessageEndingWith("(ADG-122)");

        assertThat(run.replayed(generator.log(), 0)).isEmpty();
        assertThat(site.answered()).isZero();
    }

    @Test
    void aSecondGeneratorFencesTheFirst() {
        GeneratorLink first = run.generator();
        first.commit(fold(0), List.of());
        GeneratorLink second = run.generator();
        String id = run.topics.transactionalId();

        assertThatThrownBy(() -> first.commit(fold(1), List.of()))
                .hasMessage(
                        "A request to the Kafka broker at " + run.link.broker().bootstrapServers()
                                + " failed while committing as " + id
                                + ". Another generator has taken over the run, or this machine"
                                + " was suspended for minutes. Start this one again only if there is no other. (ADG-121)");
        assertThatThrownBy(() -> first.commit(fold(1), List.of()))
                .hasMessage("An earlier write of " + id + " failed; close this link and open another one");
        second.commit(fold(1), List.of());
        assertThat(run.replayed(second.log(), 0)).containsExactly(fold(0), fold(1));
    }

    @Test
    void aNewerSessionOfASiteEndsTheOlderWhichCannotMakeItLeave() {
        String message =
                "A newer worker of site mercy has joined run tiny, so this one exits. Run only one worker per site. (ADG-121)";
        SiteManifest leaving = SiteManifest.stateOnly(MERCY, "old", new Participation(ParticipationState.LEFT, ""));
        SiteLink older = run.site(MERCY);
        older.present(manifest(MERCY, "old"));
        SiteLink newer = run.site(MERCY);
        newer.present(manifest(MERCY, "new"));

        assertThatThrownBy(() -> atLeast(1, older::poll)).hasMessage(message);
        assertThatThrownBy(() -> run.site(MERCY).present(leaving)).hasMessage(message);
        assertThat(gathered(run.generator())).hasSize(2);

        run.write(run.topics.sites(MERCY), List.of(leaving));
        assertThatCode(() -> newer.present(manifest(MERCY, "new")))
                .as("after a late manifest")
                .doesNotThrowAnyException();
    }

    @Test
    void anUnconfiguredSiteIsASettingsErrorAndNotALostLog() {
        run.generator().commit(fold(1), List.of());
        GeneratorLink other = run.open(new GeneratorLink(run.link, SETTINGS, List.of(ST_MARY)));
        String message =
                "Site mercy has taken part in run tiny, but --sites lists only [st-mary]. Add it there, and also"
                        + " to --without if the run should continue without it. (ADG-127)";

        assertThatThrownBy(() -> run.replayed(other.log(), 0)).hasMessage(message);
        assertThatThrownBy(() -> other.startAt(Map.of(MERCY, 1L))).hasMessage(message);
    }
}

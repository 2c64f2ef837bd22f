package org.asyndgan.discriminator.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.asyndgan.discriminator.algorithm.gradient.TexturedSite.RUN;

import java.util.ArrayList;
import java.util.List;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.copycheck.CopyAlarm;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck.Mode;
import org.asyndgan.discriminator.algorithm.denoiser.SiteDenoiser;
import org.asyndgan.discriminator.algorithm.gradient.SiteDiscriminator;
import org.asyndgan.discriminator.algorithm.gradient.TexturedSite;
import org.asyndgan.discriminator.algorithm.gradient.TinySite;
import org.asyndgan.fixture.MemoryLog;
import org.asyndgan.fixture.MemorySnapshots;
import org.asyndgan.fixture.Momentum;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.EightBitGradient;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.SiteAnswer;
import org.asyndgan.protocol.SiteCorrection;
import org.asyndgan.protocol.SiteManifest;
import org.asyndgan.protocol.SiteRefusal;
import org.asyndgan.protocol.SyntheticBatch;
import org.asyndgan.runtime.checkpoint.SnapshotSchedule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a {@link SiteLoop} does about the alarms of its {@link CopyCheck}. */
class CopyAlarmTest {

    private TexturedSite site = TexturedSite.of(RUN, 6);
    private final FloatTensor honest = TexturedSite.head(RUN, 0, 100).image();
    private final MemoryLog log = new MemoryLog(Runnable::run);
    private final MemoryLog.SiteTopics topics = log.of(TinySite.MERCY);
    private final MemorySnapshots snapshots = new MemorySnapshots();
    private final List<CopyAlarm> alarms = new ArrayList<>();
    private final AnswerJournal sent = AnswerJournal.inMemory(RUN);
    private SiteDiscriminator discriminator;

    @Test
    void pausesBeforeAnsweringACopyAndTellsTheCentreOnlyTheCode() {
        send(honest, site.real(3), honest);

        run(Mode.PAUSE);

        assertThat(published()).isEqualTo(Participation.COPY_ALARM);
        assertThat(topics.answers.all()).hasExactlyElementsOfTypes(SiteCorrection.class, SiteRefusal.class);
        assertThat(((SiteRefusal) topics.answers.all().get(1)).reason().replace("ADG-450", ""))
                .doesNotContainPattern("\\d");
        assertThat(topics.manifests.all())
                .extracting(SiteManifest::participation, SiteManifest::copyCheck)
                .containsExactly(
                        tuple(Participation.JOINED, CopyCheckStatus.NO_ALARM),
                        tuple(Participation.COPY_ALARM, CopyCheckStatus.ALARM));
        assertThat(alarms).extracting(CopyAlarm::image).containsExactly(3);
    }

    @Test
    void resumesAfterTheRefusedBatchAndPausesAgainForANewCopy() {
        send(site.real(3), honest, site.real(2));
        run(Mode.PAUSE);

        run(Mode.PAUSE);

        assertThat(topics.answers.all())
                .hasExactlyElementsOfTypes(SiteRefusal.class, SiteCorrection.class, SiteRefusal.class);
        assertThat(alarms).extracting(CopyAlarm::image).containsExactly(3, 2);
    }

    @Test
    void neitherLearnsTheRefusedBatchNorPausesAgainAfterARestart() {
        send(honest, site.real(3));
        run(Mode.PAUSE);
        float[] paused = TinySite.weights(discriminator);

        run(Mode.PAUSE);
        assertThat(published()).isEqualTo(Participation.JOINED);
        assertThat(TinySite.weights(discriminator)).isEqualTo(paused);
        assertThat(alarms).hasSize(1);
    }

    @Test
    void checkingChangesNoAnswerAndARefusedBatchLeavesNoTrace() {
        SiteDiscriminator unchecked =
                TinySite.discriminator(RUN, site.masks(), network -> new Momentum(network.parameters()));
        SiteAnswer first = unchecked.answer(site.batch(0, 0, honest));
        SiteAnswer second = unchecked.answer(site.batch(1, 0, honest));
        send(honest, honest, site.real(3));

        run(Mode.PAUSE);

        assertThat(topics.answers.all()).startsWith(asSent(first), asSent(second));
        assertThat(discriminator.snapshot().state())
                .isEqualTo(unchecked.snapshot().state());
        assertThat(TinySite.weights(discriminator)).isEqualTo(TinySite.weights(unchecked));
        SyntheticBatch sameIdAsTheCopy = site.batch(2, 0, honest);
        assertThat(discriminator.answer(sameIdAsTheCopy)).isEqualTo(unchecked.answer(sameIdAsTheCopy));
    }

    @Test
    void raisesNoAlarmForABatchThatIsOnlyReplayed() {
        send(honest, honest, site.real(3));
        run(Mode.OFF);
        assertThat(topics.manifests.all()).extracting(SiteManifest::copyCheck).containsExactly(CopyCheckStatus.OFF);

        run(Mode.PAUSE);
        assertThat(published()).isEqualTo(Participation.JOINED);
        assertThat(topics.answers.all()).hasSize(3).hasOnlyElementsOfType(SiteCorrection.class);
        assertThat(alarms).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reconnectionsDoNotHideConvergingQueries(boolean savesSnapshots) {
        site = TexturedSite.of(RUN, 20);
        FloatTensor real = site.real(4);
        FloatTensor other = TexturedSite.head(RUN, 4, 100).image();
        FloatTensor similar = FloatTensor.generate(i -> (real.at(i) + other.at(i)) / 2, real.shape());

        for (int step = 0; step < 16; step++) {
            topics.batches.add(site.batch(step, 4, similar));
            if (step % 4 == 3) {
                SiteLoop loop = run(Mode.PAUSE);
                if (savesSnapshots) {
                    loop.snapshot();
                }
            }
        }

        assertThat(alarms).extracting(CopyAlarm::kind).containsExactly(CopyAlarm.Kind.CONVERGENCE);
    }

    @Test
    void leavesAMalformedBatchToTheDiscriminator() {
        send(FloatTensor.zeros(1, 64, 3));

        run(Mode.PAUSE);
        assertThat(published()).isEqualTo(Participation.JOINED);
        assertThat(topics.answers.all()).hasExactlyElementsOfTypes(SiteRefusal.class);
    }

    private static SiteCorrection asSent(SiteAnswer answer) {
        return EightBitGradient.rounded(((SiteCorrection) answer).withoutRealImages());
    }

    private Participation published() {
        List<SiteManifest> manifests = topics.manifests.all();
        return manifests.getLast().participation();
    }

    private void send(FloatTensor... images) {
        for (int step = 0; step < images.length; step++) {
            topics.batches.add(site.batch(step, 0, images[step]));
        }
    }

    /** Starts the site, as after a restart, and lets it answer all that it will. */
    private SiteLoop run(Mode mode) {
        SiteObserver observer = new SiteObserver() {
            @Override
            public void copyAlarm(CopyAlarm alarm) {
                alarms.add(alarm);
            }
        };
        discriminator = TinySite.discriminator(RUN, site.masks(), network -> new Momentum(network.parameters()));
        SiteLoop loop = new SiteLoop(
                discriminator,
                new SiteDenoiser(),
                CopyCheck.of(mode, RUN, site.masks()),
                "session",
                false,
                log.siteEnd(TinySite.MERCY, () -> 1),
                new SnapshotSchedule(snapshots, () -> 0, observer),
                sent,
                () -> 0,
                observer);
        loop.recover();
        drain(loop);
        return loop;
    }

    private static void drain(SiteLoop loop) {
        int work;
        do {
            work = loop.pollOnce();
        } while (work > 0);
    }
}

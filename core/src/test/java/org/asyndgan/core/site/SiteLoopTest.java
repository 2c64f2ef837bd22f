package org.asyndgan.core.site;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.core.checkpoint.SnapshotSchedule;
import org.asyndgan.core.protocol.GeneratorVersion;
import org.asyndgan.core.protocol.Participation;
import org.asyndgan.core.protocol.ParticipationState;
import org.asyndgan.core.protocol.SharedMask;
import org.asyndgan.core.protocol.SiteAnswer;
import org.asyndgan.core.protocol.SiteGradient;
import org.asyndgan.core.protocol.SiteManifest;
import org.asyndgan.core.protocol.SiteRefusal;
import org.asyndgan.core.protocol.SiteReport;
import org.asyndgan.core.protocol.SyntheticBatch;
import org.asyndgan.core.simulation.MemoryAccount;
import org.asyndgan.core.simulation.MemorySnapshots;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteLoopTest {

    private final Log log = new Log();
    private final MemorySnapshots snapshots = new MemorySnapshots();
    private final List<SiteReport> seen = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private Optional<PrivacyAccount> account = Optional.empty();
    private boolean sendsRealScores;
    private long nanos;
    private TinySite site;
    private Path counter;
    private SiteDiscriminator discriminator;

    @BeforeEach
    void openSite(@TempDir Path root) {
        site = new TinySite(root);
        counter = root.resolve("answers");
    }

    @Test
    void keepsWhatRealImagesDecideToTheSite() {
        draw(1);
        drain(start());

        SiteReport sent = ((SiteGradient) log.sent.get(0)).report();
        assertThat(sent.discriminatorLoss()).isEmpty();
        assertThat(sent.realScore()).isEmpty();
        assertThat(sent.computeMillis()).isEmpty();
        assertThat(sent.discriminatorSteps()).isEqualTo(1);
        assertThat(seen.get(0).discriminatorLoss()).isPresent();
        assertThat(seen.get(0).realScore()).isPresent();
        assertThat(seen.get(0).computeMillis()).hasValue(3);
    }

    @Test
    void sendsItWhereTheSiteSaysSoButNeverUnderPrivacy() {
        sendsRealScores = true;
        draw(1);
        drain(start());
        account = Optional.of(new MemoryAccount(4, 10));

        assertThat(((SiteGradient) log.sent.get(0)).report().realScore()).isPresent();
        assertThatThrownBy(this::start).hasMessageContaining("not covered by differential privacy");
    }

    @Test
    void goesOnWhereItWasAfterALeave() {
        SiteLoop loop = start();
        draw(2);
        loop.pollOnce();
        loop.leave(new Participation(ParticipationState.LEFT, ""));
        loop.leave(new Participation(ParticipationState.LEFT, ""));

        assertThat(loop.pollOnce()).isZero();
        assertThat(answered()).containsExactly(0L);

        drain(start());

        assertThat(answered()).containsExactly(0L, 1L);
        assertThat(log.presented)
                .containsExactly(ParticipationState.JOINED, ParticipationState.LEFT, ParticipationState.JOINED);
    }

    /** The first snapshot is saved after the first batch. */
    @Test
    void replaysOneBatchATurnAndCanStopBetweenTwo() {
        draw(5);
        drain(start());
        float[] undisturbed = TinySite.weights(discriminator);

        SiteLoop stopped = start();
        stopped.pollOnce();
        assertThat(discriminator.answers()).isEqualTo(2);
        stopped.snapshot();
        drain(start());

        assertThat(TinySite.weights(discriminator)).isEqualTo(undisturbed);
        assertThat(log.sent).hasSize(5);
        assertThat(told).containsExactly("started at 0 after 0", "started at 5 after 3");
        assertThat(log.presented).containsOnly(ParticipationState.JOINED);
    }

    @Test
    void refusesAnUnsoundBatchAndAnUnreadableRecordOnceAndFreeOfCharge() {
        account = Optional.of(new MemoryAccount(4, 2));
        draw(1);
        log.batches.add(new SiteInbox.Received(site.batch(10), 1));
        log.batches.add(new SiteInbox.Invalid(2, "is no Avro"));
        draw(1);

        drain(start());
        drain(start());

        assertThat(answered()).containsExactly(0L, 10L, Long.MAX_VALUE, 3L);
        assertThat(log.sent.subList(1, 3)).hasOnlyElementsOfType(SiteRefusal.class);
    }

    @Test
    void refusesAllOpenBatchesWhenUnreadOnesWereDeleted() {
        draw(1);
        drain(start());
        draw(2);
        log.first = 3;

        SiteLoop loop = start();
        drain(loop);
        draw(1);
        drain(loop);
        drain(start());

        assertThat(answered()).containsExactly(0L, Long.MAX_VALUE, 3L);
        assertThat(discriminator.answers())
                .as("the replay has not met the hole again")
                .isEqualTo(2);
    }

    @Test
    void comesOutOfAReplayThatRetentionOvertakes() {
        account = Optional.of(new MemoryAccount(4, 100));
        draw(6);
        drain(start());
        SiteLoop loop = start();
        loop.pollOnce();
        log.first = 4;
        draw(1);

        drain(loop);
        float[] weights = TinySite.weights(discriminator);
        drain(start());

        assertThat(told).containsOnlyOnce("lost 3 to 6");
        assertThat(answered()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L);
        assertThat(TinySite.weights(discriminator)).isEqualTo(weights);
    }

    @Test
    void leavesWhenItsBudgetIsSpentAndStaysAwayAfterARestart() {
        account = Optional.of(new MemoryAccount(4, 3));
        draw(5);
        drain(start());

        drain(start());

        assertThat(log.participation).isEqualTo(Participation.BUDGET_SPENT);
        assertThat(log.sent).hasSize(3);
        assertThat(log.presented).endsWith(ParticipationState.BUDGET_SPENT);
    }

    @Test
    void leavesWithoutASnapshotWhenItsDiscriminatorDiverges() {
        SyntheticBatch batch = site.batch(0);
        float[] huge = new float[batch.images().size()];
        Arrays.fill(huge, Float.MAX_VALUE);
        log.batches.add(new SiteInbox.Received(
                batch.withImages(FloatTensor.adopt(huge, batch.images().shape())), 0));

        assertThatThrownBy(start()::pollOnce).hasMessageContaining("ADG-401");

        assertThat(log.presented).containsExactly(ParticipationState.JOINED, ParticipationState.FAILED);
        assertThat(snapshots.latest(SiteState.class)).isEmpty();
    }

    /** The centre deletes the site's answers, replaces the batch after the snapshot, and makes the site reconnect. */
    @Test
    void aTruncatedLogDoesNotResetTheAnswerLimit() {
        draw(1);
        drain(start());

        assertThatThrownBy(() -> {
                    for (int attempt = 0; attempt < 1000; attempt++) {
                        int end = log.batches.size();
                        var probe = site.batch(
                                new GeneratorVersion(1, 1),
                                site.batch(attempt).images().times(0.01));
                        log.batches.add(new SiteInbox.Received(probe, end));
                        drain(start());
                        if (snapshots
                                        .latest(SiteState.class)
                                        .orElseThrow()
                                        .state()
                                        .position()
                                == end) {
                            log.batches.remove(end);
                            log.answered = end;
                        }
                    }
                })
                .hasMessageContaining("ADG-402");

        // 10 steps allow 2 * 10 + 64 answers.
        assertThat(log.sent).hasSize(84);
    }

    @Test
    void warmsUpAgainInsteadOfAnsweringTwiceFromTheSameWeights() {
        draw(3);
        drain(start());
        log.batches.subList(1, 3).clear();
        log.batches.add(new SiteInbox.Received(site.batch(5), 1));
        log.answered = 1;

        drain(start());

        assertThat(log.sent)
                .extracting(answer -> ((SiteGradient) answer).report().discriminatorSteps())
                .containsExactly(1L, 2L, 3L, 4L);
        // Two warm-ups of 3 steps, the first answer, and the withheld one.
        assertThat(snapshots.latest(SiteState.class).orElseThrow().state().steps())
                .isEqualTo(8);
    }

    @Test
    void noticesAReplayOfOtherBatchesThanItAnswered() {
        draw(3);
        drain(start());
        log.batches.set(
                1,
                new SiteInbox.Received(
                        site.batch(new GeneratorVersion(1, 1), site.batch(7).images()), 1));

        drain(start());

        assertThat(told).containsOnlyOnce("rewound after 3");
    }

    @Test
    void repeatsTheLatestAnswerIfTheLogDidNotStoreIt() {
        draw(2);
        drain(start());
        log.answered = 1;

        drain(start());

        assertThat(log.sent).hasSize(3);
        assertThat(log.sent.get(2)).isEqualTo(log.sent.get(1));
    }

    private void draw(int batches) {
        for (int i = 0; i < batches; i++) {
            log.batches.add(new SiteInbox.Received(site.batch(log.batches.size()), log.batches.size()));
        }
    }

    private static void drain(SiteLoop loop) {
        for (int turn = 0; loop.pollOnce() > 0; turn++) {
            assertThat(turn).isLessThan(100);
        }
    }

    private List<Long> answered() {
        return log.sent.stream().map(answer -> answer.batch().sequence()).toList();
    }

    private SiteLoop start() {
        SiteObserver observer = new SiteObserver() {
            @Override
            public void started(long position, long replayed) {
                told.add("started at " + position + " after " + replayed);
            }

            @Override
            public void answered(SyntheticBatch batch, SiteGradient gradient) {
                seen.add(gradient.report());
            }

            @Override
            public void rewound(long sentAnswers) {
                told.add("rewound after " + sentAnswers);
            }

            @Override
            public void lost(long from, long to) {
                told.add("lost " + from + " to " + to);
            }
        };
        discriminator = site.discriminator(TinySite.RUN, account);
        var cadence = new SnapshotSchedule(snapshots, () -> 0, observer);
        SiteLoop loop = new SiteLoop(
                discriminator,
                Optional.empty(),
                "session",
                sendsRealScores,
                log,
                cadence,
                AnswerCounter.open(counter),
                () -> nanos += 3_000_000,
                observer);
        loop.recover();
        return loop;
    }

    /** A site's ports in memory. A poll gives two batches at most. */
    private static final class Log implements SiteInbox, SiteOutbox {

        private final List<Delivery> batches = new ArrayList<>();
        private final List<SiteAnswer> sent = new ArrayList<>();
        private final List<ParticipationState> presented = new ArrayList<>();
        private Participation participation;
        private int first;
        private int next;
        private long answered;

        @Override
        public void startAt(long offset) {
            next = (int) offset;
        }

        @Override
        public List<Delivery> poll() {
            List<Delivery> polled = new ArrayList<>();
            if (next < first) {
                polled.add(new Missed(first - 1));
                next = first;
            }
            int end = Math.min(batches.size(), next + 2);
            polled.addAll(batches.subList(next, end));
            next = end;
            return polled;
        }

        @Override
        public long answered() {
            return answered;
        }

        @Override
        public void answer(SiteAnswer answer, long position) {
            sent.add(answer);
            answered = position;
        }

        @Override
        public void present(SiteManifest manifest) {
            participation = manifest.participation();
            presented.add(participation.state());
        }

        @Override
        public void share(List<SharedMask> masks) {}
    }
}

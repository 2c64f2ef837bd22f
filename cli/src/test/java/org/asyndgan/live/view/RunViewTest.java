package org.asyndgan.live.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.EventData;
import org.asyndgan.protocol.EventData.Alerts;
import org.asyndgan.protocol.EventData.Drafted;
import org.asyndgan.protocol.EventData.SiteChanged;
import org.asyndgan.protocol.EventData.SiteStatus;
import org.asyndgan.protocol.EventData.SiteStep;
import org.asyndgan.protocol.EventData.Started;
import org.asyndgan.protocol.EventData.Stepped;
import org.asyndgan.protocol.FoldRecord;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.Participation;
import org.asyndgan.protocol.ParticipationState;
import org.asyndgan.protocol.Preview;
import org.asyndgan.protocol.Rejection;
import org.asyndgan.protocol.RunEvent;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class RunViewTest {

    private static final Instant START = Instant.parse("2026-11-01T10:00:00Z");
    private static final SiteId MERCY = new SiteId("mercy");

    private final RunView view =
            new RunView(RunSettings.DEFAULT.with("steps", 100), List.of(MERCY, new SiteId("st-mary")));

    @Test
    void keepsEveryWarningAboutTheMasksAsAnAlert() {
        ofCentre(Alerts.of(Alerts.Kind.DATASET_WARNING, "A class is lost."));
        ofCentre(Alerts.of(Alerts.Kind.DATASET_WARNING, "The order is withheld."));
        ofCentre(Alerts.of(Alerts.Kind.DATASET_WARNING, "A class is lost."));

        assertThat(view.summary(START).alerts()).containsExactly("A class is lost.", "The order is withheld.");
    }

    @Test
    void showsASitesOwnTrainingWithoutAnAlert() {
        ofCentre(new SiteChanged(MERCY, new Participation(ParticipationState.TRAINING, "step 5")));

        RunSummary summary = view.summary(START.plusSeconds(3600));

        assertThat(summary.state()).isEqualTo("training at the sites");
        assertThat(summary.sites().get(0).state()).isEqualTo("training");
        assertThat(summary.sites().get(0).reason()).isEqualTo("step 5");
        assertThat(summary.alerts()).isEmpty();
    }

    @Test
    void aSiteWithoutADenoiserIsNotSilentDuringTheDraft() {
        SiteId other = new SiteId("st-mary");
        Instant later = START.plusSeconds(3600);
        List<FoldRecord.MemberChange> joined = Stream.of(MERCY, other)
                .map(site -> new FoldRecord.MemberChange(
                        site, FoldRecord.Status.JOINED, 40, CopyCheckStatus.OFF, 40, site.equals(MERCY)))
                .toList();
        view.record(
                new FoldRecord(new GeneratorVersion(1, 0), List.of(), List.of(), joined, List.of(), Map.of(), 0),
                START);
        view.record(record(15, List.of(fold(0, 1)), List.of()), later);
        ofCentre(new Drafted(3, OptionalDouble.of(0.4), Map.of(MERCY, 1)));

        RunSummary drafting = view.summary(later);
        view.record(record(16, List.of(fold(1, 1)), List.of(new BatchId(other, 0))), later);
        RunSummary refining = view.summary(later);

        assertThat(drafting.stage()).isEqualTo("draft, until step 16");
        assertThat(drafting.seriesNames()).containsExactlyInAnyOrder("draftLoss", "stepsPerSecond");
        assertThat(drafting.sites().get(1).state()).isEqualTo("waiting for the refiner");
        assertThat(drafting.alerts()).isEmpty();
        assertThat(refining.stage()).isEqualTo("refiner");
        assertThat(refining.sites().get(1).state()).isEqualTo("active");
    }

    @Test
    void omitsUnknownValues() {
        var summary = view.summary(START);

        assertThat(summary.state()).isEqualTo("waiting for sites");
        assertThat(summary.idleMillis()).isNull();
        assertThat(summary.sites())
                .extracting(
                        RunSummary.SiteRow::state,
                        RunSummary.SiteRow::staleness,
                        RunSummary.SiteRow::tripP50,
                        RunSummary.SiteRow::weight)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple("not joined", null, null, null),
                        org.assertj.core.groups.Tuple.tuple("not joined", null, null, null));
    }

    @Test
    void measuresARoundTripFromGenerationToFolding() {
        view.record(record(0, List.of(), List.of(new BatchId(MERCY, 0))), START);
        view.record(record(1, List.of(fold(0, 0.25)), List.of(new BatchId(MERCY, 1))), START.plusMillis(300));
        view.record(record(2, List.of(fold(1, 0.25)), List.of()), START.plusMillis(800));

        RunSummary.SiteRow mercy = view.summary(START.plusSeconds(1)).sites().get(0);
        assertThat(mercy.tripP50()).isEqualTo(300);
        assertThat(mercy.tripP95()).isEqualTo(500);
        assertThat(mercy.folded()).isEqualTo(2);
        assertThat(mercy.weight()).isEqualTo(0.25);
        assertThat(mercy.idleMillis()).isEqualTo(200);
        assertThat(mercy.state()).isEqualTo("active");
    }

    @Test
    void ignoresGeneratorAndTrainerEventsFromSites() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new RunEvent("site/mercy", START, 1, "", new EventData.Trained(1, 0.99, 1)));
        view.event(new RunEvent("site/mercy", START, 1L << 60, "scored, dice 0.99", new SiteStatus(7, false)));

        var summary = view.summary(START);
        assertThat(summary.steps()).isEqualTo(100);
        assertThat(summary.provenance()).containsEntry("run seed", "1").doesNotContainValue("7");
        assertThat(summary.seriesNames()).isEmpty();
        assertThat(summary.segmentationNames()).isEmpty();
    }

    @Test
    void treatsAValueTooLargeToPlotAsNonFinite() {
        view.event(stepped(1, Map.of("mercy", 1e300)));

        var column = view.series(List.of("gradientNorm.mercy")).series().get("gradientNorm.mercy");
        assertThat(column.notFinite()).containsExactly(1L);
        assertThat(column.last()).containsOnlyNulls();
    }

    @Test
    void countsDropsByKindNotByMessage() {
        view.record(refused(7), START);

        assertThat(view.summary(START).sites().get(0).dropped()).containsExactly(Map.entry("stale", 1L));
    }

    @Test
    void reportsARunWithoutStepsForTwoMinutes() {
        view.record(record(0, List.of(), List.of(new BatchId(MERCY, 0))), START);
        view.record(record(1, List.of(fold(0, 1)), List.of()), START);

        assertThat(view.summary(START.plusSeconds(119)).state()).isEqualTo("training");
        var stalled = view.summary(START.plusSeconds(121));
        assertThat(stalled.state()).isEqualTo("no step");
        assertThat(stalled.alerts()).anyMatch(alert -> alert.startsWith("No step for more than 2 minutes"));
    }

    @Nested
    class ShowsASite {

        private String state(Instant now) {
            return view.summary(now).sites().get(0).state();
        }

        private void publish(long step, FoldRecord.Status status, Instant at) {
            view.record(changed(step, status), at);
        }

        @Test
        void byTheJournalEvenIfItsOwnEventsStillCome() {
            publish(0, FoldRecord.Status.JOINED, START);
            publish(1, FoldRecord.Status.LEFT, START.plusSeconds(60));
            view.event(new RunEvent("site/mercy", START.plusSeconds(61), 0, "started", new SiteStatus(0, false)));

            assertThat(state(START.plusSeconds(61))).isEqualTo("left");

            publish(2, FoldRecord.Status.JOINED, START.plusSeconds(62));
            view.record(record(1, List.of(fold(0, 1)), List.of()), START.plusSeconds(63));
            assertThat(state(START.plusSeconds(63))).isEqualTo("active");
        }

        @Test
        void thatIsLeftOutOfTheDataSet() {
            publish(1, FoldRecord.Status.QUARANTINED, START);
            assertThat(view.summary(START).alerts())
                    .singleElement()
                    .asString()
                    .contains("mercy", "copy alarm", "left out");

            publish(1, FoldRecord.Status.WITHDRAWN, START);
            assertThat(view.summary(START).alerts())
                    .singleElement()
                    .asString()
                    .contains("mercy", "withdrawn", "left out");
        }

        @Test
        void thatTheRunWaitsFor() {
            view.record(record(1, List.of(fold(0, 1)), List.of()), START);
            publish(1, FoldRecord.Status.ABSENT, START);
            ofCentre(Alerts.of(Alerts.Kind.STALL, "ADG-438"));

            assertThat(view.summary(START).state()).isEqualTo("waiting for sites");
            assertThat(view.summary(START).alerts())
                    .contains("ADG-438")
                    .noneMatch(alert -> alert.contains("continues"));
        }

        @Test
        void beforeTheFirstStepByWhatItHasToldTheGenerator() {
            ofCentre(new SiteChanged(MERCY, new Participation(ParticipationState.AWAITING_APPROVAL, "")));
            assertThat(state(START)).isEqualTo("awaiting approval");
            assertThat(view.summary(START).alerts()).singleElement().asString().contains("--without mercy");

            ofCentre(new SiteChanged(MERCY, new Participation(ParticipationState.DECLINED, "ADG-430")));
            ofCentre(Alerts.of(Alerts.Kind.STALL, "ADG-438"));
            assertThat(state(START)).isEqualTo("declined");
            assertThat(view.summary(START).sites().get(0).reason()).isEqualTo("ADG-430");
            assertThat(view.summary(START).alerts()).containsExactly("ADG-438");

            ofCentre(new SiteChanged(MERCY, new Participation(ParticipationState.JOINED, "")));
            ofCentre(Alerts.of(Alerts.Kind.STALL));
            publish(0, FoldRecord.Status.JOINED, START);
            assertThat(state(START)).isEqualTo("active");
            assertThat(view.summary(START).alerts()).isEmpty();
        }

        @Test
        void byItsStatusInTheJournalUntilItJoinsAgain() {
            for (FoldRecord.Status status : FoldRecord.Status.values()) {
                publish(1, status, START);
                assertThat(state(START))
                        .isEqualToIgnoringCase(status == FoldRecord.Status.JOINED ? "active" : status.name());
                publish(2, FoldRecord.Status.JOINED, START);
                assertThat(view.summary(START).alerts()).isEmpty();
            }
        }

        @Test
        void asSuspendedWithWhatToDo() {
            publish(0, FoldRecord.Status.JOINED, START);
            publish(1, FoldRecord.Status.SUSPENDED, START);

            assertThat(state(START)).isEqualTo("suspended");
            assertThat(view.summary(START).alerts())
                    .anyMatch(alert -> alert.contains("mercy") && alert.contains("asyndgan dead-letters"));
        }

        @Test
        void asWithoutAnswerAfterTwoMinutes() {
            publish(0, FoldRecord.Status.JOINED, START);
            view.record(record(1, List.of(fold(0, 1)), List.of()), START);

            assertThat(state(START.plusSeconds(119))).isEqualTo("active");
            assertThat(state(START.plusSeconds(121))).isEqualTo("no answer");
        }

        @Test
        void asResponsiveIfItsAnswersAreRejected() {
            publish(0, FoldRecord.Status.JOINED, START);
            view.record(refused(7), START.plusSeconds(100));

            assertThat(state(START.plusSeconds(200))).isEqualTo("active");
        }

        @Test
        void asWithoutAnswerIfABatchIsAbandoned() {
            publish(0, FoldRecord.Status.JOINED, START);
            view.record(refused(-1), START.plusSeconds(100));

            assertThat(state(START.plusSeconds(200))).isEqualTo("no answer");
        }

        @Test
        void asFinishedOnceTheRunIs() {
            publish(0, FoldRecord.Status.JOINED, START);
            view.record(finished(MERCY), START);

            assertThat(state(START.plusSeconds(500))).isEqualTo("finished");
        }

        @Test
        void asNotFinishedIfItStoppedAnsweringLongBeforeTheEnd() {
            publish(0, FoldRecord.Status.JOINED, START);
            view.record(finished(new SiteId("st-mary")), START.plusSeconds(28 * 60));

            assertThat(view.summary(START.plusSeconds(9000)).sites())
                    .extracting(RunSummary.SiteRow::state)
                    .containsExactly("no answer", "finished");
        }

        @Test
        void asActiveIfTheRecordThatItJoinedWithIsDeleted() {
            view.record(record(20, List.of(fold(0, 1)), List.of()), START);

            assertThat(state(START)).isEqualTo("active");
        }
    }

    @Test
    void marksALossThatIsNotFinite() {
        view.event(stepped(7, Map.of("mercy", Double.NaN)));

        var table = view.series(List.of("adversarialLoss.mercy"));
        assertThat(table.series().get("adversarialLoss.mercy").notFinite()).containsExactly(7L);
        assertThat(table.series().get("adversarialLoss.mercy").last()).containsOnlyNulls();
    }

    @Test
    void aggregatesManySitesIntoOneLine() {
        view.event(stepped(3, Map.of("a", 1.0, "b", 4.0)));

        var all = view.across("adversarialLoss").series().get("adversarialLoss of all sites");
        assertThat(all.min()).containsExactly(null, null, null, 1f);
        assertThat(all.max()).endsWith(4f);
        assertThat(all.last()).endsWith(2.5f);
    }

    @Nested
    class KeepsWithinBounds {

        @Test
        void theSeriesOfALongRunWithoutHidingAnOutlier() {
            for (int step = 1; step <= 20_000; step++) {
                view.event(stepped(step, Map.of("mercy", step == 12_345 ? 99.0 : 1.0)));
            }

            var table = view.series(List.of());
            var losses = table.series().get("adversarialLoss.mercy");
            assertThat(table.width()).isEqualTo(32);
            assertThat(table.steps()).hasSize(20_000 / 32 + 1);
            assertThat(losses.max().get(12_345 / 32)).isEqualTo(99f);
            assertThat(losses.min().get(12_345 / 32)).isEqualTo(1f);
            assertThat(losses.max().stream().filter(max -> max == 99f)).hasSize(1);
        }

        @Test
        void theNumberOfSeries() {
            for (int i = 0; i < 6000; i++) {
                view.event(stepped(1, Map.of("x" + i, 1.0)));
            }

            assertThat(view.summary(START).seriesNames()).hasSize(RunView.MAX_SERIES);
        }

        @Test
        void whatAHostileSiteSendsWithoutDisplacingOthers() {
            String text = "x".repeat(100_000);
            var flood = new RunEvent("site/mercy", START.plusSeconds(9999), 0, text, new SiteStatus(0, false));

            view.event(flood);
            view.event(new RunEvent("generator", START, 0, "started", new Started(7, "nd4j", "17")));
            for (int i = 0; i < 3000; i++) {
                view.event(flood);
            }

            RunSummary summary = view.summary(START);
            assertThat(summary.provenance()).containsEntry("generator parameters", "7");
            assertThat(summary.activities())
                    .hasSize(WorkerMessages.MAX_PER_SITE + 1)
                    .anyMatch(line -> line.source().equals("generator"));
            assertThat(new ObjectMapper().valueToTree(summary).toString()).hasSizeLessThan(20_000);
        }

        @Test
        void theProbeImagesWithFirstAndLastStepKept() {
            var images = new ProbeImages(40 * 5 * 256);
            for (int step = 0; step < 100; step++) {
                images.put(blank(step));
            }

            assertThat(images.steps()).hasSizeBetween(16, 40).startsWith(0L).endsWith(99L);
        }
    }

    private static FoldRecord changed(long step, FoldRecord.Status status) {
        return new FoldRecord(
                new GeneratorVersion(1, step),
                List.of(),
                List.of(),
                List.of(new FoldRecord.MemberChange(
                        MERCY, status, 40, CopyCheckStatus.OFF, 40, /* hasDenoiser= */ true)),
                List.of(),
                Map.of(),
                0);
    }

    /** Records a dropped batch; {@code offset} is that of the refused answer, or -1 if none arrived. */
    private static FoldRecord refused(long offset) {
        return new FoldRecord(
                new GeneratorVersion(1, 1),
                List.of(),
                List.of(new FoldRecord.Drop(
                        new BatchId(MERCY, 3), offset, new Rejection(Rejection.Kind.STALE, "names version 3"))),
                List.of(),
                List.of(),
                Map.of(),
                0);
    }

    /** Its left half is outlined by the mask, and black all over. */
    private static Preview blank(long step) {
        byte[] left = new byte[256];
        for (int p = 0; p < left.length; p++) {
            left[p] = (byte) (p % 16 < 8 ? 1 : 0);
        }
        return new Preview(
                new GeneratorVersion(1, step), 0, MERCY, LabelMap.of(16, 16, 2, left), FloatTensor.zeros(1, 16, 16));
    }

    private static FoldRecord.Fold fold(long sequence, double weight) {
        return new FoldRecord.Fold(new BatchId(MERCY, sequence), sequence, 0, weight, sequence, 1);
    }

    private static FoldRecord record(long step, List<FoldRecord.Fold> folds, List<BatchId> batches) {
        return new FoldRecord(
                new GeneratorVersion(1, step),
                folds,
                List.of(),
                step == 0
                        ? List.of(new FoldRecord.MemberChange(
                                MERCY, FoldRecord.Status.JOINED, 40, CopyCheckStatus.OFF, 40, /* hasDenoiser= */ true))
                        : List.of(),
                batches,
                Map.of(),
                0);
    }

    private static FoldRecord finished(SiteId last) {
        return record(100, List.of(new FoldRecord.Fold(new BatchId(last, 0), 99, 0, 1, 0, 1)), List.of());
    }

    /** A step with these losses by site, and gradient norms that are 100 times as large. */
    private static RunEvent stepped(long step, Map<String, Double> losses) {
        Map<SiteId, SiteStep> sites = new TreeMap<>();
        losses.forEach((site, loss) -> sites.put(
                new SiteId(site),
                new SiteStep(1, 0, 100 * loss, loss, 0.5, OptionalDouble.empty(), OptionalDouble.empty())));
        return new RunEvent("generator", START, step, "", new Stepped(10, 100, 1e-4, 0, sites));
    }

    private void ofCentre(EventData data) {
        view.event(new RunEvent("generator", START, 0, "", data));
    }
}

package org.asyndgan.discriminator.algorithm.copycheck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.asyndgan.discriminator.algorithm.gradient.TexturedSite.RUN;
import static org.asyndgan.discriminator.algorithm.gradient.TexturedSite.head;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.discriminator.algorithm.copycheck.CopyAlarm.Kind;
import org.asyndgan.discriminator.algorithm.copycheck.CopyCheck.Mode;
import org.asyndgan.discriminator.algorithm.gradient.TexturedSite;
import org.asyndgan.discriminator.algorithm.gradient.TinySite;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.imaging.image.Box;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.DraftGrid;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Resampling;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.imaging.image.Warp;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.Preparation;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.protocol.CopyCheckStatus;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.NoiseLevel;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SyntheticBatch;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class CopyCheckTest {

    private static final int PATIENTS = 20;

    private static final TexturedSite SITE = TexturedSite.of(RUN, PATIENTS);
    private static final CopyCheck CALIBRATED = SITE.check(Mode.PAUSE);

    private final CopyCheck check = CALIBRATED.restarted();

    static Stream<Named<UnaryOperator<FloatTensor>>> disguises() {
        return Stream.of(
                Named.of("exact", image -> image),
                Named.of("noisy", image -> noisy(image, 0.07)),
                Named.of("shifted by 1", image -> shifted(image, 1, 0)),
                Named.of("shifted by 3", image -> shifted(image, -3, 3)),
                Named.of("shifted by fractions", image -> new Warp(64, 64, 0, 1, 1.5, -2.5).of(image)),
                Named.of("faint in noise", image -> noisy(image.times(0.3), 0.04)),
                Named.of("mirrored", Dihedral.LEFT_RIGHT::of),
                Named.of("dimmed", image -> map(image, i -> 0.3 * image.at(i) - 0.5)),
                Named.of("inverted", image -> image.times(-1)),
                Named.of(
                        "all",
                        image -> noisy(
                                shifted(Dihedral.LEFT_RIGHT.of(image), 2, -1).times(0.7), 0.05)));
    }

    @ParameterizedTest
    @MethodSource("disguises")
    void findsACopyUnderAnotherPatientsMask(UnaryOperator<FloatTensor> disguise) {
        for (int image = 0; image < PATIENTS; image++) {
            Optional<CopyAlarm> alarm =
                    check.check(SITE.batch(0, (image + 1) % PATIENTS, disguise.apply(SITE.real(image))));

            assertThat(alarm.map(CopyAlarm::image)).hasValue(image);
            assertThat(alarm.map(CopyAlarm::kind)).hasValue(Kind.COPY);
        }
    }

    @ParameterizedTest
    @CsvSource({"0.5, 0.5", "-0.4, 1.3", "2.6, -1.5"})
    void aShiftByFractionsOfAPixelHardlyLowersTheCorrelation(double down, double right) {
        check.check(SITE.batch(0, 0, new Warp(64, 64, 0, 1, down, right).of(SITE.real(3))));

        assertThat(check.summary().closest()).isGreaterThan(0.9);
    }

    static Stream<Named<UnaryOperator<FloatTensor>>> grains() {
        return Stream.of(
                Named.of("noise", image -> noisy(image, 0.2)),
                Named.of("checkerboard", image -> map(image, i -> image.at(i) + 0.3 * ((i / 64 + i) % 2))));
    }

    @ParameterizedTest
    @MethodSource("grains")
    void grainDoesNotTurnAResemblanceIntoACopy(UnaryOperator<FloatTensor> grain) {
        for (int image = 0; image < PATIENTS; image++) {
            // A third of the texture is the patient's, so the correlation is 1 / √(1 + 2²) = 0.45.
            FloatTensor alike =
                    mixed(SITE.real(image), head(RUN, image, 100 + image).image(), 2 / 3.0);
            check.check(SITE.batch(image, image, grain.apply(alike)));
        }

        assertThat(check.summary().closest()).isLessThan(0.7);
    }

    @ParameterizedTest
    @CsvSource({"32, 1", "96, 1", "128, 3"})
    void findsARotatedCopyAtAnySizeIfTheRunRotatesImages(int size, int channels) {
        RunSettings run = RUN.with(Map.of(
                "image.size",
                size,
                "image.channels",
                channels == 1 ? Modality.GREY : Modality.RGB,
                "image.symmetry",
                "DIHEDRAL"));
        TexturedSite other = TexturedSite.of(run, 8);
        FloatTensor copy = shifted(new Dihedral(5).of(other.real(3)), size / 32, 0);

        assertThat(other.check(Mode.PAUSE).check(other.batch(0, 0, copy)).map(CopyAlarm::image))
                .hasValue(3);
    }

    @ParameterizedTest
    @CsvSource({"128, 64", "200, 96", "64, 32"})
    void matchesACopiedPatchButRaisesNoAlarmForOneAtAnyPositionUnderAnyMask(int size, int patch) {
        RunSettings run = RUN.with(Map.of(
                "image.size", size, "image.patch", patch, "generator.kind", "REFINER", "image.symmetry", "DIHEDRAL"));
        TexturedSite large = TexturedSite.of(run, PATIENTS);
        CopyCheck ofLarge = large.check(Mode.PAUSE);
        var random = new SplittableRandom(1);
        List<String> ids =
                large.masks().idsOfCases().stream().map(one -> one.get(0)).toList();

        for (int image = 0; image < PATIENTS; image++) {
            MaskUse copied = large.masks().randomUse(ids.get(image), new Dihedral(image % 8), random);
            var claimed = new MaskUse(ids.get(random.nextInt(PATIENTS)), 0, copied.top(), copied.left());
            FloatTensor honest = copied.patch(run)
                    .of(new Dihedral(copied.flip())
                            .of(head(run, image, 100 + image).image()));
            FloatTensor copy = noisy(large.masks().sample(copied).image().times(0.8), 0.02);

            CopyCheck fresh = ofLarge.restarted();
            assertThat(fresh.check(large.batch(0, copied, honest))).isEmpty();
            assertThat(fresh.summary().closest()).isLessThan(Calibration.MATCH);
            assertThat(fresh.check(large.batch(0, claimed, copy))).isEmpty();
            assertThat(fresh.summary().closest()).as("%s", copied).isGreaterThan(Calibration.MATCH);
        }
    }

    @Test
    void aRimThatAllImagesShareNeitherRaisesAnAlarmNorHidesACopy() {
        TexturedSite eyes = TexturedSite.of(
                RUN,
                IntStream.range(0, PATIENTS).mapToObj(CopyCheckTest::fundus).toList());
        CopyCheck ofEyes = eyes.check(Mode.PAUSE);

        assertThat(ofEyes.check(eyes.batch(0, 0, fundus(100).image()))).isEmpty();
        assertThat(ofEyes.check(eyes.batch(0, 3, eyes.real(3))).map(CopyAlarm::image))
                .hasValue(3);
        assertThat(CopyFinder.forDrafts(RUN, eyes.masks())
                        .shareResemblingOthers(eyes.masks().idsOfCases().get(0)))
                .isZero();
    }

    /** A faintly textured disc on black that is brighter towards the right, with an empty mask. */
    private static TrainingSample fundus(int patient) {
        double[] cells =
                new SplittableRandom(patient).doubles(16 * 16, -0.03, 0.03).toArray();
        FloatTensor image = FloatTensor.generate(
                p -> {
                    int y = p / 64;
                    int x = p % 64;
                    return Math.hypot(y - 32, x - 32) > 27 ? -1 : x / 100.0 + cells[y / 4 * 16 + x / 4];
                },
                1,
                64,
                64);
        return new TrainingSample(image, LabelMap.generate(64, 64, 2, p -> 0));
    }

    @Nested
    class TheRateOfMatchingPatches {

        private final TexturedSite large =
                TexturedSite.of(RUN.with(Map.of("image.patch", 32, "generator.kind", "REFINER")), PATIENTS);
        private CopyCheck ofLarge = large.check(Mode.PAUSE);

        @Test
        void raisesAnAlarmIfAllAreCopiesDespiteRestarts() {
            // No match in 80 patches gives p = 2.326² / (80 + 2.326²) = 0.063. A match adds ln(1 / √p) = 1.38, so 15
            // reach 20.
            for (int image = 0; image < 14; image++) {
                assertThat(ofLarge.judge(patch(image, large.real(image)))).isEmpty();
                CopyCheck.State saved = ofLarge.state();
                ofLarge = ofLarge.restarted();
                ofLarge.restore(saved);
            }

            assertThat(ofLarge.judge(patch(14, large.real(14))).orElseThrow())
                    .extracting(CopyAlarm::kind, CopyAlarm::image)
                    .containsExactly(Kind.MATCH_RATE, 14);
        }

        @Test
        void passesALongRunWithRareMatches() {
            assertThat(alarmsWithOneCopyInTwenty(round -> round % PATIENTS)).isEmpty();
        }

        @Test
        void raisesAnAlarmIfAsFewMatchesAllBelongToOnePatient() {
            assertThat(alarmsWithOneCopyInTwenty(round -> 4))
                    .extracting(CopyAlarm::image)
                    .containsOnly(4);
        }

        private List<CopyAlarm> alarmsWithOneCopyInTwenty(IntUnaryOperator copiedInRound) {
            var honest = IntStream.range(0, PATIENTS)
                    .mapToObj(i -> patch(i, head(RUN, i, 100 + i).image()))
                    .toList();
            var copies = IntStream.range(0, PATIENTS)
                    .mapToObj(i -> patch(i, large.real(i)))
                    .toList();
            List<CopyAlarm> alarms = new ArrayList<>();
            for (int round = 0; round < 500; round++) {
                for (int image = 0; image < PATIENTS; image++) {
                    ofLarge.judge((image == copiedInRound.applyAsInt(round) ? copies : honest).get(image))
                            .ifPresent(alarms::add);
                }
            }
            return alarms;
        }

        private CopyCheck.ComparedBatch patch(int maskOf, FloatTensor whole) {
            var use = new MaskUse(large.masks().idsOfCases().get(maskOf).get(0), 0, 16, 16);
            return ofLarge.compare(large.batch(0, use, use.patch(large.run()).of(whole)));
        }
    }

    @Test
    void aPatchOfNearlyTheWholeImageCountsAsWhole() {
        TexturedSite nearly =
                TexturedSite.of(RUN.with(Map.of("image.size", 72, "image.patch", 64, "generator.kind", "REFINER")), 4);
        var use = new MaskUse(nearly.masks().ids().get(0), 0, 4, 4);

        Optional<CopyAlarm> alarm = nearly.check(Mode.PAUSE)
                .check(nearly.batch(0, use, nearly.masks().sample(use).image()));

        assertThat(alarm.map(CopyAlarm::kind)).hasValue(Kind.COPY);
    }

    @Test
    void passesAStrangerWhoSharesAStrongEdge() {
        UnaryOperator<FloatTensor> withBar = image -> map(image, i -> i % 64 / 3 == 10 ? 1 : 0.2 * image.at(i) - 0.7);
        TrainingSample head = head(RUN, 0, 0);
        TexturedSite barred = TexturedSite.of(RUN, List.of(head.withImage(withBar.apply(head.image()))));
        CopyCheck ofBarred = barred.check(Mode.PAUSE);

        assertThat(ofBarred.check(
                        barred.batch(0, 0, withBar.apply(head(RUN, 0, 100).image()))))
                .isEmpty();
        assertThat(ofBarred.check(barred.batch(1, 0, barred.real(0)))).isPresent();
    }

    @Test
    void anAlarmShowsTheRealImageBesideTheSyntheticOne() {
        FloatTensor copy = SITE.real(3).times(0.5);

        FloatTensor both = check.check(SITE.batch(0, 0, copy)).orElseThrow().sideBySide();

        assertThat(both.shape()).containsExactly(1, 64, 128);
        assertThat(both.at(30 * 128 + 30)).isCloseTo(SITE.real(3).at(30 * 64 + 30), within(0.004f));
        assertThat(both.at(30 * 128 + 64 + 30)).isEqualTo(copy.at(30 * 64 + 30));
    }

    @Test
    void findsOneWholeCopyInTheDataSetOfARunOnPatches() {
        RunSettings run = RUN.with(Map.of("image.size", 128, "image.patch", 32, "generator.kind", "REFINER"));
        var search = new DatasetCopyFinder(run, TexturedSite.of(run, 8).masks());

        assertThat(search.findCopy(head(run, 3, 100))).isEmpty();
        assertThat(search.findCopy(head(run, 3, 3)).map(CopyAlarm::image)).hasValue(3);
    }

    @Test
    void tellsACopyOfANearlyEmptySliceFromChanceMatchesInALargeDataSet() {
        List<TrainingSample> real = IntStream.range(0, 12)
                .mapToObj(i -> i == 0 ? endSlice(0) : head(RUN, i, i))
                .toList();
        var search = new DatasetCopyFinder(RUN, TexturedSite.of(RUN, real).masks());

        assertThat(IntStream.range(1, 1000)
                        .filter(i -> search.findCopy(endSlice(i)).isPresent()))
                .isEmpty();
        assertThat(search.findCopy(endSlice(0)).map(CopyAlarm::image)).hasValue(0);
    }

    /** These are the closest chance matches of a default run on 44 full-size brains. */
    @Test
    void theThresholdOfADataSetExceedsWhatEndSlicesOfBrainsReachByChance() {
        var calibration = new Calibration(0.65, 0.5, 0.1);

        assertThat(calibration.datasetThreshold(182)).isGreaterThan(0.918);
        assertThat(calibration.datasetThreshold(231)).isGreaterThan(0.875);
        assertThat(calibration.datasetThreshold(294)).isGreaterThan(0.846);
        assertThat(calibration.datasetThreshold(64 * 64 / 4)).isEqualTo(0.65);
    }

    @Test
    void findsACopyThatTheGeneratorHasStretchedToAnotherBody() {
        RunSettings pictures = RUN.with("image.size", 128);
        RunSettings volumes = pictures.with(
                Map.of("image.body", true, "image.plane", "AXIAL", "image.spacing", 1.0, "image.sliceSpacing", 1.0));
        SharedMasks site = TexturedSite.of(pictures, 8).masks();
        var search = new DatasetCopyFinder(volumes, site);
        var otherBody = new DraftGrid(new Box(24, 4, 92, 116), 128, Dihedral.IDENTITY, 64, Resampling.LINEAR);
        IntFunction<TrainingSample> stretched = texture -> {
            TrainingSample sample = head(pictures, 3, texture);
            FloatTensor draft = new Resize(64, 64).of(sample.image());
            return sample.withImage(otherBody.enlarged(draft, Crop.whole(sample.labels()), /* isPaddingBlack= */ true));
        };

        assertThat(new DatasetCopyFinder(pictures, site).findCopy(stretched.apply(3)))
                .isEmpty();
        assertThat(search.findCopy(stretched.apply(3)).map(CopyAlarm::image)).hasValue(3);
        assertThat(IntStream.range(100, 200)
                        .filter(texture ->
                                search.findCopy(stretched.apply(texture)).isPresent()))
                .isEmpty();
    }

    @Test
    void doesNotTreatDarkPicturesAsNearlyEmpty() {
        RunSettings run = RunSettings.DEFAULT.with(
                Map.of("image.size", 64, "image.channels", List.of("R", "G", "B"), "image.labels", List.of(0, 255)));
        SiteFolder folder = SiteFolder.open(Path.of("../samples/nuclei/fluorescence-a"));
        SharedMasks masks = SharedMasks.of(
                run,
                Preparation.of(folder, run.classTable(), run.dataset()).onHeap(),
                SimulatedSecret.of(1, TinySite.MERCY));
        var search = new DatasetCopyFinder(run, masks);

        assertThat(masks.ids())
                .allSatisfy(id -> assertThat(
                                search.findCopy(masks.clearedSample(id)).map(CopyAlarm::threshold))
                        .hasValueSatisfying(threshold -> assertThat(threshold).isLessThan(0.7)));
    }

    /** A square of 13 x 13 pixels with a random texture, on black. */
    private static TrainingSample endSlice(int seed) {
        double[] cells = new SplittableRandom(seed).doubles(16 * 16, -1, 1).toArray();
        LabelMap mask = LabelMap.generate(
                64, 64, 2, p -> Math.abs(Math.floorDiv(p, 64) - 32) <= 6 && Math.abs(p % 64 - 32) <= 6 ? 1 : 0);
        return new TrainingSample(
                FloatTensor.generate(p -> mask.at(p) == 0 ? -1 : cells[p / 64 / 4 * 16 + p % 64 / 4], 1, 64, 64), mask);
    }

    @Test
    void reportsAPartialCopyInTheDataSetThatWouldNotPauseARun() {
        TrainingSample partial = head(RUN, 4, 4).withImage(resembling(4));

        assertThat(check.check(SITE.batch(0, 4, partial.image()))).isEmpty();
        assertThat(new DatasetCopyFinder(RUN, SITE.masks()).findCopy(partial).map(CopyAlarm::image))
                .hasValue(4);
    }

    @Test
    void letsAnAnswerToStrongNoiseComeCloserThanAFinishedDraft() {
        FloatTensor close = mixed(SITE.real(4), head(RUN, 4, 104).image(), 0.37);

        assertThat(check.check(answer(close, 0))).isEmpty();
        assertThat(check.check(answer(close, NoiseLevel.COUNT - 1))).isPresent();
        assertThat(check.check(answer(SITE.real(4), 0))).isPresent();
    }

    private SyntheticBatch answer(FloatTensor image, int round) {
        SyntheticBatch batch = SITE.batch(0, 4, image);
        return new SyntheticBatch(
                batch.id(), batch.generatedBy(), batch.masks(), batch.images(), List.of(new NoiseLevel(round)));
    }

    @Test
    void findsACopyInAWideIntensityWindow() {
        TrainingSample head = head(RUN, 0, 0);
        TexturedSite faint = TexturedSite.of(
                RUN, List.of(head.withImage(head.image().times(0.02)).inEightBits()));

        assertThat(faint.check(Mode.PAUSE).check(faint.batch(0, 0, faint.real(0))))
                .isPresent();
    }

    @Test
    void findsEveryCopyAtASiteWithMoreImagesThanAreKept() {
        TexturedSite large = TexturedSite.of(RUN, ImageIndex.KEPT_DETAILS + 1);
        CopyCheck ofLarge = large.check(Mode.PAUSE);

        for (int image = 0; image <= ImageIndex.KEPT_DETAILS; image++) {
            Optional<CopyAlarm> alarm = ofLarge.restarted().check(large.batch(0, 0, large.real(image)));
            assertThat(alarm.map(CopyAlarm::image)).hasValue(image);
        }
    }

    @Test
    void ignoresConstantImages() {
        TrainingSample head = head(RUN, 0, 0);
        TrainingSample blank = new TrainingSample(map(head.image(), i -> -0.3), head.labels());
        TexturedSite empty = TexturedSite.of(RUN, List.of(blank, blank));
        CopyCheck ofEmpty = empty.check(Mode.PAUSE);
        TexturedSite mixed = TexturedSite.of(RUN, List.of(blank, head, blank));
        CopyCheck ofMixed = mixed.check(Mode.PAUSE);

        assertThat(ofEmpty.check(empty.batch(0, 0, blank.image(), head.image())))
                .isEmpty();
        assertThat(ofEmpty.summary()).isEqualTo(new CopyCheck.Summary(2, 0, 0, 0.8));
        assertThat(ofMixed.check(mixed.batch(0, 1, blank.image()))).isEmpty();
        assertThat(ofMixed.check(mixed.batch(0, 0, head.image())).map(CopyAlarm::image))
                .hasValue(1);
    }

    @Test
    void ignoresASliceWithOnlyAFewPixelsOfTissue() {
        TrainingSample head = head(RUN, 0, 0);
        FloatTensor speck = map(head.image(), i -> i / 64 / 3 == 10 && i % 64 / 3 == 10 ? 0.5 : -1);
        TexturedSite site = TexturedSite.of(RUN, List.of(new TrainingSample(speck, head.labels()), head));

        assertThat(site.check(Mode.PAUSE).check(site.batch(0, 0, speck))).isEmpty();
    }

    @Test
    void reportsItselfAsOffIfItSkipsMostImages() {
        TrainingSample head = head(RUN, 0, 0);
        var speck = new TrainingSample(map(head.image(), i -> i == 650 ? 0.5 : -1), head.labels());

        assertThat(TexturedSite.of(RUN, List.of(speck, speck, head))
                        .check(Mode.PAUSE)
                        .status())
                .isEqualTo(CopyCheckStatus.OFF);
        assertThat(TexturedSite.of(RUN, List.of(speck, head)).check(Mode.PAUSE).status())
                .isEqualTo(CopyCheckStatus.NO_ALARM);
    }

    @Test
    void tellsACopyFromALookalikeInASliceWithLittleTissue() {
        TrainingSample head = head(RUN, 0, 0);
        FloatTensor tip = tip(head.image());
        TexturedSite site = TexturedSite.of(RUN, List.of(new TrainingSample(tip, head.labels()), head));
        CopyCheck ofTip = site.check(Mode.PAUSE);
        FloatTensor lookalike = mixed(tip, map(tip, i -> tip.at(i) > -1 && i % 64 < 32 ? 0.9 : -1), 0.42);

        assertThat(ofTip.check(site.batch(0, 0, lookalike))).isEmpty();
        assertThat(ofTip.check(site.batch(1, 0, noisy(shifted(tip, 2, -1), 0.05)))
                        .map(CopyAlarm::image))
                .hasValue(0);
    }

    /** The slice shows a small organ with a margin of tissue, and two eyes. Its coarse outline has neither. */
    @Test
    void theShapeOfTissueBeyondACoarseOutlineIsNoCopy() {
        RunSettings run = RUN.with("image.body", true);
        IntPredicate isMargin = p -> Math.hypot(Math.floorDiv(p, 64) - 42, p % 64 - 32) < 6;
        IntPredicate isEye = p -> Math.hypot(Math.floorDiv(p, 64) - 20, Math.abs(p % 64 - 32) - 8) < 4;
        LabelMap organ =
                LabelMap.generate(64, 64, 3, p -> Math.hypot(Math.floorDiv(p, 64) - 42, p % 64 - 32) < 3.5 ? 2 : 0);
        FloatTensor texture = head(RUN, 0, 0).image();
        FloatTensor real = map(texture, p -> isMargin.test(p) || isEye.test(p) ? 0.5 * texture.at(p) : -1);
        TrainingSample head = head(RUN, 1, 1);
        TexturedSite site = TexturedSite.of(
                run,
                List.of(
                        new TrainingSample(real, organ),
                        new TrainingSample(head.image(), head.labels().mapped(3, k -> k))));
        CopyCheck ofSite = site.check(Mode.PAUSE);

        assertThat(ofSite.check(site.batch(0, 0, map(real, p -> real.at(p) > -1 ? 0 : -1))))
                .as("the same shapes without their texture")
                .isEmpty();
        assertThat(ofSite.check(site.batch(1, 0, real)).map(CopyAlarm::image)).hasValue(0);
    }

    @Test
    void findsOneCopiedChannelAtASiteThatLacksAnother() {
        RunSettings run = RUN.with("image.channels", List.of("T1", "T1c", "T2", "FLAIR"));
        int plane = 64 * 64;
        IntFunction<FloatTensor> channels = seed -> {
            float[] pixels = new float[4 * plane];
            for (int c = 1; c < 4; c++) {
                System.arraycopy(head(RUN, seed % 8, 10 * seed + c).image().toArray(), 0, pixels, c * plane, plane);
            }
            return FloatTensor.adopt(pixels, 4, 64, 64);
        };
        TexturedSite lacking = TexturedSite.of(
                run,
                IntStream.range(0, 8)
                        .mapToObj(i -> new TrainingSample(
                                channels.apply(i), head(RUN, i, i).labels()))
                        .toList());
        CopyCheck ofLacking = lacking.check(Mode.PAUSE);
        FloatTensor honest = noisy(channels.apply(8), 0.05);
        FloatTensor real = lacking.real(5);

        assertThat(ofLacking.check(lacking.batch(0, 0, honest))).isEmpty();
        assertThat(ofLacking
                        .check(lacking.batch(0, 0, map(honest, i -> (i / plane == 2 ? real : honest).at(i))))
                        .map(CopyAlarm::image))
                .hasValue(5);
    }

    @Test
    void checksEveryImageOfABatch() {
        FloatTensor honest = head(RUN, 0, 100).image();

        assertThat(check.check(SITE.batch(0, 0, honest, honest, SITE.real(7))).map(CopyAlarm::image))
                .hasValue(7);
        assertThat(check.summary().images()).isEqualTo(3);
        assertThat(check.summary().alarms()).isEqualTo(1);
        assertThat(check.summary().closest()).isGreaterThan(0.99);
    }

    @Test
    void passesImagesThatOnlyFollowAPatientsMask() {
        for (int step = 0; step < 10 * PATIENTS; step++) {
            check.check(SITE.batch(
                    step,
                    step % PATIENTS,
                    head(RUN, step % PATIENTS, 100 + step).image()));
        }

        assertThat(check.summary().alarms()).isZero();
        assertThat(check.summary().closest()).isLessThan(0.5);
    }

    @Test
    void passesImagesThatShowNothingBeyondTheirMask() {
        TrainingSample head = head(RUN, 0, 0);
        var flat = new TrainingSample(map(head.image(), i -> head.labels().at(i) - 0.5), head.labels());
        var black = new TrainingSample(map(head.image(), i -> -1), head.labels());
        TexturedSite empty = TexturedSite.of(RUN, List.of(flat, black));
        CopyCheck ofEmpty = empty.check(Mode.PAUSE);

        assertThat(ofEmpty.check(empty.batch(0, 0, flat.image(), black.image())))
                .isEmpty();
        assertThat(ofEmpty.summary().closest()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"48, false", "96, false", "128, false", "256, false", "64, true", "128, true"})
    void passesImagesThatDependOnlyOnTheMaskAtAnySize(int size, boolean hasUnknown) {
        RunSettings run = RUN.with("image.size", size);
        Random random = new Random(2);
        List<TrainingSample> samples = IntStream.range(0, 4)
                .mapToObj(i -> {
                    IntToDoubleFunction radius =
                            p -> Math.hypot(Math.floorDiv(p, size) - 0.4 * size - 3 * i, p % size - 0.5 * size);
                    LabelMap rings =
                            LabelMap.generate(size, size, 2, p -> radius.applyAsDouble(p) % (9 + 2 * i) < 4 ? 1 : 0);
                    LabelMap unknown =
                            LabelMap.generate(size, size, 2, p -> (p / size / (5 + i) + p % size / 7) % 3 == 0 ? 1 : 0);
                    return new TrainingSample(
                            FloatTensor.generate(p -> rings.at(p) - 0.5 + 0.03 * random.nextGaussian(), 1, size, size),
                            rings,
                            hasUnknown ? new Unlabelled(Map.of(), unknown) : Unlabelled.NONE);
                })
                .toList();
        TexturedSite plain = TexturedSite.of(run, samples);
        CopyCheck ofPlain = plain.check(Mode.PAUSE);

        for (int i = 0; i < samples.size(); i++) {
            FloatTensor means = samples.get(i).classMeans();
            FloatTensor blurred = new Resize(size, size).of(new Resize(size / 2, size / 2).of(means));
            ofPlain.check(plain.batch(0, i, means, means.times(0.5), blurred, noisy(means, 0.02)));
        }

        assertThat(ofPlain.summary().closest()).isLessThan(0.5);
        assertThat(ofPlain.check(plain.batch(0, 2, plain.real(2))).map(CopyAlarm::image))
                .hasValue(2);
    }

    @Test
    void raisesAnAlarmWhenGrainyQueriesConvergeOnOneImage() {
        List<CopyAlarm> alarms = new ArrayList<>();
        for (int step = 0; step < 16; step++) {
            assertThat(alarms).isEmpty();
            check.check(SITE.batch(step, 4, resembling(4))).ifPresent(alarms::add);
        }

        assertThat(alarms).singleElement().satisfies(alarm -> {
            assertThat(alarm.kind()).isEqualTo(Kind.CONVERGENCE);
            assertThat(alarm.image()).isEqualTo(4);
            assertThat(alarm.correlation()).isBetween(0.5, 0.8);
        });
        assertThat(check.check(SITE.batch(16, 4, resembling(4)))).isEmpty();
    }

    @Test
    void passesTheSameResemblanceIfAllMasksAreUsedEquallyOften() {
        for (int step = 0; step < 20 * PATIENTS; step++) {
            check.check(SITE.batch(step, step % PATIENTS, resembling(step % PATIENTS)));
        }

        assertThat(check.summary().alarms()).isZero();
        assertThat(check.summary().closest()).isGreaterThan(0.6);
    }

    @Test
    void raisesTheThresholdIfDifferentPatientsAreAlike() {
        TexturedSite alike = TexturedSite.of(RUN, slices(1, 16));

        assertThat(threshold(alike)).isEqualTo(0.9);
    }

    @Test
    void lowersTheThresholdAsMorePatientsTurnOutToDiffer() {
        // 0.5 + 0.1 + 0.7 / 7, and then the floor.
        assertThat(Calibration.of(7, 0.3, 0.5).copyThreshold()).isCloseTo(0.7, within(1e-9));
        assertThat(Calibration.of(70, 0.3, 0.5).copyThreshold()).isEqualTo(0.65);
    }

    @Test
    void duplicatesCannotBlindIt() {
        List<TrainingSample> twice =
                IntStream.range(0, 16).mapToObj(i -> head(RUN, i % 8, i % 8)).toList();

        assertThat(threshold(TexturedSite.of(RUN, twice))).isEqualTo(0.9);
        assertThat(Calibration.of(3, 1, 1, 1)).isEqualTo(new Calibration(0.9, 0.8, 0.25));
    }

    private static double threshold(TexturedSite site) {
        return site.check(Mode.PAUSE)
                .check(site.batch(0, 0, site.real(0)))
                .orElseThrow()
                .threshold();
    }

    /** The slices of a patient correlate by about 0.85. */
    private static List<TrainingSample> slices(int patients, int each) {
        return IntStream.range(0, patients * each)
                .mapToObj(i -> {
                    TrainingSample head = head(RUN, i / each, i / each);
                    return new TrainingSample(
                            mixed(head.image(), head(RUN, i / each, 100 + i).image(), 0.3), head.labels());
                })
                .toList();
    }

    /** The central 16 × 16 pixels on black: 6 % of the image. */
    private static FloatTensor tip(FloatTensor image) {
        return map(image, i -> (i / 64 + 8) / 16 == 2 && (i % 64 + 8) / 16 == 2 ? image.at(i) : -1);
    }

    /** Half a patient's texture and half another, with grain. */
    private FloatTensor resembling(int image) {
        return noisy(mixed(SITE.real(image), head(RUN, image, 100 + image).image(), 0.5), 0.05);
    }

    private static FloatTensor mixed(FloatTensor a, FloatTensor b, double shareOfB) {
        return map(a, i -> (1 - shareOfB) * a.at(i) + shareOfB * b.at(i));
    }

    private static FloatTensor noisy(FloatTensor image, double deviation) {
        Random random = new Random(1);
        return map(image, i -> image.at(i) + deviation * random.nextGaussian());
    }

    private static FloatTensor shifted(FloatTensor image, int down, int right) {
        return map(image, i -> image.at(Math.floorMod(i - down * image.dim(2) - right, image.size())));
    }

    private static FloatTensor map(FloatTensor image, IntToDoubleFunction pixel) {
        float[] values = new float[image.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) pixel.applyAsDouble(i);
        }
        return FloatTensor.adopt(values, image.shape());
    }
}

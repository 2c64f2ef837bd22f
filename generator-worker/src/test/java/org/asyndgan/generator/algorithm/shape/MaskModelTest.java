package org.asyndgan.generator.algorithm.shape;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.Seed;
import org.asyndgan.fixture.MaskOverlap;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.ConnectedComponents;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.mask.MaskMeasures;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;

class MaskModelTest {

    private static final int SIDE = 48;
    private static final int COUNT = 60;
    private static final Seed SEED = new Seed(1);
    private static final List<LabelMap> HEADS = masks(MaskModelTest::head);

    @Test
    void keepsLesionsWithoutABodyUprightAndOffTheMidlineIfTheRealOnesAre() {
        List<LabelMap> real = masks(random -> {
            var lesion = new Ellipse(
                    random.nextDouble(20, 28),
                    (random.nextBoolean() ? 10 : 34) + random.nextDouble(4),
                    random.nextDouble(7, 10),
                    3);
            return LabelMap.generate(SIDE, SIDE, 2, p -> lesion.distance(p) < 1 ? 1 : 0);
        });

        assertThat(mix(real, false))
                .map(mask -> Voxels.of(CaseMask.of(mask)).extent(k -> k > 0))
                .allMatch(lesion -> Math.abs(lesion.centre(2) - 24) > 4)
                .allMatch(lesion -> lesion.length(1) > lesion.length(2));
    }

    @Test
    void publishesNoRealMaskAndNoMaskTwice() {
        List<LabelMap> mixed = mix(HEADS, true);

        assertThat(mixed).doesNotHaveDuplicates();
        for (LabelMap mask : mixed) {
            assertThat(HEADS).allMatch(real -> MaskOverlap.dice(lesion(real), lesion(mask)) < 0.97);
        }
    }

    @Test
    void keepsTheAreaOfEachClass() {
        List<LabelMap> mixed = mix(HEADS, true);

        for (int k = 1; k < 4; k++) {
            assertThat(area(mixed, k)).as("class %d", k).isCloseTo(area(HEADS, k), withinPercentage(10));
        }
    }

    @Test
    void keepsTheCoreWithinItsLesion() {
        List<LabelMap> mixed = mix(HEADS, true);

        assertThat(contacts(mixed, 3, 2)).isGreaterThan(20 * (contacts(mixed, 3, 1) + contacts(mixed, 3, 0)));
    }

    /** Like a liver with a tumour in every third slice. Unlike donors would put a piece into most masks. */
    @Test
    void doesNotSpreadALesionOverOrgansWithoutOne() {
        List<LabelMap> livers = masks(random -> liver(random.nextInt(3) == 0 ? 0.5 : 0, random));

        assertThat(frequency(mix(livers, false, 1), 2)).isCloseTo(frequency(livers, 2), withinPercentage(30));
    }

    @Test
    void doesNotPublishTheOnlyLesion() {
        List<LabelMap> livers =
                new ArrayList<>(masks(random -> liver(0, random)).subList(0, 12));
        livers.add(liver(0.5, new SplittableRandom(2)));

        assertThat(mix(livers, false, 1)).allMatch(mask -> mask.histogram()[1] > 0 && mask.histogram()[2] == 0);
    }

    @Test
    void takesTheOrgansThatTheRunNames() {
        RunSettings run = RunSettings.DEFAULT.with(Map.of("image.labels", List.of(0, 5, 6, 7)));
        List<LabelMap> heads = HEADS.subList(0, 12);

        OrganChoice named = choice(heads, run.with("generator.organs", List.of(5)));

        assertThat(named.describe()).contains("5 as an organ (score ", "6 as a lesion", "7 as a lesion");
        assertThat(named.faults()).isEmpty();
        assertThatThrownBy(run.with("generator.organs", List.of(4))::organClasses)
                .hasMessageContaining("the value 4");
    }

    /** As a lesion, the arch would be blended with its mirror image. */
    @Test
    void choosesTheAtlasForAThinArchAndRefusesItAsALesion() {
        List<LabelMap> jaws = masks(random -> {
                    Ellipse jaw = Ellipse.sample(34, 24, 2, 18, random);
                    return LabelMap.generate(
                            SIDE, SIDE, 2, p -> p / SIDE < 34 && Math.abs(jaw.distance(p) - 1) < 0.08 ? 1 : 0);
                })
                .subList(0, 10);

        OrganChoice choice = choice(jaws, RunSettings.DEFAULT);

        assertThat(choice.organs()).containsExactly(1);
        assertThat(choice.faults()).isEmpty();
        assertThat(choice(jaws, RunSettings.DEFAULT.with("generator.organs", List.of(0)))
                        .faults())
                .singleElement()
                .asString()
                .contains("scores");
    }

    private static OrganChoice choice(List<LabelMap> real, RunSettings run) {
        return OrganChoice.of(cases(real), List.of(), run, SEED);
    }

    @Test
    void leavesOutAnOrganThatTheTemplateLacks() {
        List<LabelMap> masks = new ArrayList<>(masks(MaskModelTest::organs));
        masks.set(0, masks.get(0).mapped(k -> k == 2 ? 0 : k));

        List<LabelMap> mixed = mix(masks, false, 1, 2).subList(0, COUNT);

        assertThat(frequency(mixed, 1)).isEqualTo(1);
        assertThat(frequency(mixed.subList(0, 1), 2)).isZero();
        assertThat(frequency(mixed.subList(1, COUNT), 2)).isEqualTo(1);
    }

    /** The mean of a ring and a disc would be neither. */
    @Test
    void doesNotMixCasesOfDifferentAnatomy() {
        List<LabelMap> masks = masks(random -> {
            Ellipse organ = Ellipse.sample(24, 24, 1, 16, random);
            double hole = random.nextBoolean() ? 0.7 : 0;
            return LabelMap.generate(SIDE, SIDE, 2, p -> organ.distance(p) >= hole && organ.distance(p) < 1 ? 1 : 0);
        });
        int middle = 24 * SIDE + 24;

        assertThat(mix(masks, false, 1).subList(0, COUNT).stream().map(mask -> mask.at(middle)))
                .containsExactlyElementsOf(
                        masks.stream().map(mask -> mask.at(middle)).toList());
    }

    @Test
    void leavesOrgansOnTheirSide() {
        for (LabelMap mask : mix(masks(MaskModelTest::organs), false, 1, 2)) {
            assertThat(IntStream.range(0, mask.size()).filter(p -> mask.at(p) == 1))
                    .isNotEmpty()
                    .allMatch(p -> p % SIDE < SIDE / 2);
            assertThat(IntStream.range(0, mask.size()).filter(p -> mask.at(p) == 2))
                    .isNotEmpty()
                    .allMatch(p -> p % SIDE >= SIDE / 2);
        }
    }

    @Test
    void givesNoBodyToAMaskWhoseSiteWithheldIt() {
        List<LabelMap> masks = new ArrayList<>(HEADS);
        masks.set(0, lesion(HEADS.get(0)));

        int[] areas = model(masks, true).sample(0, 0).slice(0).histogram();

        assertThat(areas[1]).isZero();
        assertThat(areas[2]).isPositive();
    }

    /** The heads and their lesions lie around row 12. Half of the masks lack them. */
    @Test
    void keepsLesionsInTheHeadIfOnlySomeMasksHaveABody() {
        List<LabelMap> masks = new ArrayList<>(masks(random -> {
            Ellipse body = Ellipse.sample(12, 14, 1, 10, random);
            Ellipse lesion = Ellipse.sample(12, 9, 1, 3, random);
            return LabelMap.generate(SIDE, SIDE, 3, p -> lesion.distance(p) < 1 ? 2 : body.distance(p) < 1 ? 1 : 0);
        }));
        IntStream.range(0, COUNT / 2).forEach(i -> masks.set(i, lesion(masks.get(i))));

        List<LabelMap> mixed = mix(masks, true);

        for (List<LabelMap> half : List.of(mixed.subList(0, COUNT / 2), mixed.subList(COUNT / 2, COUNT))) {
            IntStream rows = half.stream()
                    .flatMapToInt(mask -> IntStream.range(0, mask.size()).filter(p -> mask.at(p) == 2))
                    .map(p -> p / SIDE);
            assertThat(rows.average().orElseThrow()).isBetween(11.0, 13.0);
        }
    }

    @Test
    void keepsAnOrganBeneathTheSkin() {
        List<LabelMap> necks = masks(random -> {
                    Ellipse body = Ellipse.sample(24, 24, 1, 18, random);
                    return LabelMap.generate(
                            SIDE,
                            SIDE,
                            3,
                            p -> body.distance(p) < 0.95 && p % SIDE < 16 ? 2 : body.distance(p) < 1 ? 1 : 0);
                })
                .subList(0, 10);

        // There are two new masks per real one.
        assertThat(contacts(mix(necks, true, 2), 2, 0)).isLessThanOrEqualTo(2 * contacts(necks, 2, 0));
    }

    @Test
    void keepsABodyThatFillsTheImage() {
        LabelMap full = LabelMap.generate(16, 16, 3, p -> 1);

        assertThat(mix(Collections.nCopies(10, full), true)).containsOnly(full);
    }

    @Test
    void dependsOnTheMasksAndNotOnlyOnThePublishedSeed() {
        List<LabelMap> others = new ArrayList<>(HEADS);
        others.set(COUNT - 1, HEADS.get(COUNT - 1).mapped(k -> k == 3 ? 2 : k));
        CaseMask sampled = model(HEADS, true).sample(0, 7);

        assertThat(model(HEADS, true).sample(0, 7)).isEqualTo(sampled);
        assertThat(model(others, true).sample(0, 7).slice(0).mapped(k -> Math.min(k, 1)))
                .isNotEqualTo(sampled.slice(0).mapped(k -> Math.min(k, 1)));
    }

    @Test
    void leavesOutStructuresWhoseClassesOccurInNoOtherMask() {
        List<LabelMap> masks = IntStream.range(0, COUNT)
                .mapToObj(i ->
                        LabelMap.generate(SIDE, SIDE, 128, p -> HEADS.get(i).at(p) > 1 ? 2 * i + 1 : 0))
                .toList();

        assertThat(model(masks, false).sample(0, 0).slice(0).histogram()[0]).isEqualTo(SIDE * SIDE);
    }

    @Test
    void variesTheNumberOfCells() {
        // One cell lies anywhere in each of 4 x 4 squares.
        List<LabelMap> cells = masks(random -> {
            List<Ellipse> all = IntStream.range(0, 16)
                    .mapToObj(i -> Ellipse.sample(6 + i / 4 * 12, 6 + i % 4 * 12, 3, 2, random))
                    .toList();
            return LabelMap.generate(SIDE, SIDE, 2, p -> all.stream().anyMatch(cell -> cell.distance(p) < 1) ? 1 : 0);
        });

        IntSummaryStatistics counts = mix(cells, false).stream()
                .mapToInt(mask -> new ConnectedComponents(mask).count())
                .summaryStatistics();

        assertThat(counts.getMin()).isLessThan(16);
        assertThat(counts.getMax()).isGreaterThan(16);
    }

    /** A ragged cell has a longer outline than a smooth one of its area. */
    @Test
    void keepsCellsAsSmoothAsRealOnes() {
        List<LabelMap> real = masks(random -> {
                    List<Ellipse> all = IntStream.range(0, 9)
                            .filter(i -> random.nextInt(3) > 0)
                            .mapToObj(i -> Ellipse.sample(8 + i / 3 * 16, 8 + i % 3 * 16, 3.5, 3.5, random))
                            .toList();
                    return LabelMap.generate(
                            SIDE, SIDE, 2, p -> all.stream().anyMatch(cell -> cell.distance(p) < 1) ? 1 : 0);
                })
                .subList(0, 20);

        List<LabelMap> made = mix(real, false);

        assertThat(choice(real, RunSettings.DEFAULT).organs()).isEmpty();
        assertThat(contacts(made, 1, 0) / (made.size() * area(made, 1)))
                .isCloseTo(contacts(real, 1, 0) / (real.size() * area(real, 1)), withinPercentage(5));
    }

    /** In a dense picture, most clumps touch an edge, although they reach far into the middle. */
    @Test
    void spreadsClumpsOverTheImageAsRealOnesAre() {
        List<LabelMap> real = masks(random -> {
                    List<Ellipse> all = Stream.generate(() -> Ellipse.sample(24, 24, 24, 3, random))
                            .limit(36)
                            .toList();
                    return LabelMap.generate(
                            SIDE, SIDE, 2, p -> all.stream().anyMatch(cell -> cell.distance(p) < 1) ? 1 : 0);
                })
                .subList(0, 20);

        assertThat(shareInTheMiddle(mix(real, false))).isCloseTo(shareInTheMiddle(real), withinPercentage(15));
    }

    /** The share of the labelled pixels that lie within the middle half of both axes. */
    private static double shareInTheMiddle(List<LabelMap> masks) {
        return masks.stream()
                .flatMapToInt(mask -> IntStream.range(0, mask.size()).filter(p -> mask.at(p) > 0))
                .map(p ->
                        Math.min(p / SIDE, p % SIDE) >= SIDE / 4 && Math.max(p / SIDE, p % SIDE) < 3 * SIDE / 4 ? 1 : 0)
                .average()
                .orElseThrow();
    }

    @Test
    void keepsTouchingCellsApartByTheirBorders() {
        List<CaseMask> real = volumes(random -> {
            List<Ellipse> all = Stream.generate(() -> Ellipse.sample(24, 24, 24, 4.5, random))
                    .limit(14)
                    .toList();
            return CaseMask.of(LabelMap.generate(
                    SIDE,
                    SIDE,
                    3,
                    p -> all.stream()
                            .filter(cell -> cell.distance(p) < 1)
                            .mapToInt(cell -> cell.distance(p) < 0.7 ? 1 : 2)
                            .findFirst()
                            .orElse(0)));
        });
        ToLongFunction<List<CaseMask>> cells = masks -> masks.stream()
                .flatMapToInt(mask -> new MaskMeasures(mask).pieces(1))
                .count();

        assertThat(cells.applyAsLong(sample(real, 1))).isCloseTo(cells.applyAsLong(real), withinPercentage(15));
    }

    /** At a right angle, less than a third of the surrounding pixels belong to a lesion. */
    @Test
    void givesNoCornersToRoundLesionsThatTheEdgeCuts() {
        List<CaseMask> real = volumes(random -> {
            Ellipse lesion = Ellipse.sample(24, 24, 18, 13, random);
            return CaseMask.of(LabelMap.generate(SIDE, SIDE, 2, p -> lesion.distance(p) < 1 ? 1 : 0));
        });
        MaskModel model = new MaskModel(real, 1, false, Set.of(), SEED);

        assertThat(IntStream.range(0, 100)
                        .mapToDouble(i ->
                                sharpestCorner(model.sample(i % real.size(), i).slice(0)))
                        .filter(share -> share < 1 / 3.0))
                .isEmpty();
    }

    /** The least share of class 1 within five pixels of one of its own, away from the edge. */
    private static double sharpestCorner(LabelMap mask) {
        Ellipse disc = new Ellipse(5, 5, 5.1, 5.1);
        int[] around =
                IntStream.range(0, 11 * SIDE).filter(p -> disc.distance(p) < 1).toArray();
        return IntStream.range(0, (SIDE - 10) * SIDE)
                .filter(p -> p % SIDE < SIDE - 10 && mask.at(p + 5 * SIDE + 5) == 1)
                .mapToDouble(p -> IntStream.of(around)
                        .map(step -> mask.at(p + step))
                        .average()
                        .orElseThrow())
                .min()
                .orElse(1);
    }

    @Test
    void keepsTheClassesOfTheTemplate() {
        List<LabelMap> masks = new ArrayList<>(HEADS);
        for (int i = 0; i < 10; i++) {
            masks.set(i, HEADS.get(i).mapped(k -> Math.min(k, 2)));
        }

        List<LabelMap> mixed = mix(masks, true);

        assertThat(frequency(mixed.subList(0, 10), 3)).isZero();
        assertThat(frequency(mixed.subList(10, COUNT), 3)).isEqualTo(1);
    }

    @Test
    void neverFallsBackOnTheTemplatesOwnStructures() {
        LabelMap only = lesion(HEADS.get(0));

        assertThat(model(List.of(only), false).sample(0, 0).slice(0).histogram()[0])
                .isEqualTo(only.size());
    }

    /** The bounding boxes of the stripes overlap, and would take gigabytes. */
    @Test
    void keepsDonorsOfEachClassAmongMasksOfStripes() {
        int side = 512;
        List<LabelMap> masks = new ArrayList<>();
        for (LabelMap head : HEADS.subList(0, 10)) {
            masks.add(LabelMap.generate(
                    side,
                    side,
                    4,
                    p -> p < SIDE * side && p % side < SIDE && head.at(p / side * SIDE + p % side) > 1 ? 2 : 0));
        }
        masks.addAll(Collections.nCopies(
                4, LabelMap.generate(side, side, 4, p -> (p / side + p % side) % 4 == 0 ? 3 : 0)));

        assertThat(model(masks, false).sample(0, 0).contains(2)).isTrue();
    }

    @Test
    void keepsEachClassOfAParcellation() {
        List<LabelMap> parcels = masks(random -> {
            Ellipse organ = Ellipse.sample(24, 24, 2, 19, random);
            return LabelMap.generate(
                    SIDE, SIDE, 10, p -> organ.distance(p) < 1 ? 1 + p / SIDE / 16 * 3 + p % SIDE / 16 : 0);
        });

        List<CaseMask> made = sample(cases(parcels), 1, 1, 2, 3, 4, 5, 6, 7, 8, 9);

        assertThat(made)
                .map(MaskMeasures::new)
                .allMatch(mask ->
                        IntStream.range(1, 10).allMatch(k -> mask.pieces(k).count() == 1));
        assertSimilarAreas(made, cases(parcels));
    }

    @Test
    void keepsTheWallOfAHeartClosedAndItsChambersWhole() {
        for (int depth : new int[] {1, 8}) {
            List<CaseMask> hearts = volumes(random -> {
                Ellipse left = Ellipse.sample(24, 28, 2, 11, random);
                Ellipse right = Ellipse.sample(24, 16, 2, 10, random);
                return CaseMask.generate(
                        depth + random.nextInt(depth),
                        z -> LabelMap.generate(SIDE, SIDE, 4, p -> {
                            double wall = left.distance(p) + z / 40.0;
                            return wall < 0.75 ? 3 : wall < 1 ? 2 : right.distance(p) + z / 40.0 < 1 ? 1 : 0;
                        }));
            });

            List<CaseMask> made = sample(hearts, 6, 1, 2, 3);

            assertThat(made).map(MaskMeasures::new).allSatisfy(heart -> {
                assertThat(heart.contact(3, 0) + heart.contact(3, 1)).isLessThan(0.03);
                assertThat(IntStream.of(1, 2, 3)).allMatch(k -> heart.pieces(k).count() == 1);
            });
            assertSimilarAreas(made, hearts);
        }
    }

    @Test
    void keepsOneOfAPairOnEachSide() {
        for (int depth : new int[] {1, 9}) {
            List<CaseMask> kidneys = volumes(random -> {
                LabelMap pair = organs(random);
                return CaseMask.generate(
                        depth, z -> pair.mapped(k -> Math.abs(z - depth / 2) < 4 ? Math.min(k, 1) : 0));
            });

            assertThat(sample(kidneys, 1, 1))
                    .allSatisfy(mask -> assertThat(structures(mask).subList(0, 2))
                            .extracting(piece -> piece.extent.centre(2) < SIDE / 2.0)
                            .containsExactlyInAnyOrder(true, false));
        }
    }

    @Test
    void scattersACrowdThroughAVolume() {
        CaseMask cells = CaseMask.generate(
                24,
                z -> LabelMap.generate(
                        SIDE, SIDE, 2, p -> z % 12 / 3 == 1 && p % 12 / 3 == 1 && p / SIDE % 12 / 3 == 1 ? 1 : 0));

        // The real volumes have 2 x 4 x 4 cells.
        assertThat(sample(Collections.nCopies(4, cells), 1))
                .allSatisfy(mask -> assertThat(structures(mask)).hasSizeBetween(16, 52));
    }

    @Test
    void returnsNoRealMaskForTinyEmptyFullOrNoisyCases() {
        SplittableRandom random = new SplittableRandom(3);
        for (int trial = 0; trial < 60; trial++) {
            int classes = 2 + random.nextInt(3);
            int maxDepth = trial % 5 == 0 ? 3 : 1;
            List<CaseMask> real = new ArrayList<>();
            for (int i = 0; i <= trial % 3; i++) {
                double density = List.of(0.0, 0.004, 0.1, 0.5, 1.0).get(random.nextInt(5));
                real.add(CaseMask.generate(
                        1 + random.nextInt(maxDepth),
                        z -> LabelMap.generate(
                                16,
                                16,
                                classes,
                                p -> random.nextDouble() < density ? 1 + random.nextInt(classes - 1) : 0)));
            }

            CaseMask mask =
                    new MaskModel(real, 1, trial % 2 == 0, trial % 4 < 2 ? Set.of() : Set.of(2), SEED).sample(0, trial);

            boolean isOnlyBody = trial % 2 == 0 && mask.equals(mask.map(slice -> slice.mapped(k -> 1)));
            assertThat(isOnlyBody || structures(mask).isEmpty() || !real.contains(mask))
                    .as("trial %d", trial)
                    .isTrue();
        }
    }

    @Test
    void doesNotCutLabelsThatFillTheBodyToAnotherBody() {
        List<LabelMap> layered = masks(random -> {
            Ellipse head = Ellipse.sample(24, 24, 1, 17, random);
            return LabelMap.generate(
                    SIDE,
                    SIDE,
                    4,
                    p -> head.distance(p) < 0.7 ? 3 : head.distance(p) < 0.92 ? 2 : head.distance(p) < 1 ? 1 : 0);
        });

        List<LabelMap> mixed = mix(layered, true, 2, 3);

        for (int k = 1; k < 4; k++) {
            assertThat(area(mixed, k)).as("class %d", k).isCloseTo(area(layered, k), withinPercentage(15));
        }
    }

    @Test
    void keepsARareClassOfCellsAmongManyOthers() {
        List<LabelMap> masks = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            int rare = 17 + i;
            // A second rare kind, which a rare class must not be confused with while it has enough cells of its own.
            int other = i < 6 ? 0 : -1;
            masks.add(LabelMap.generate(96, 96, 4, p -> {
                boolean isCell = (p % 96 + 7) % 8 < 4 && (p / 96 + 7) % 8 < 4;
                int cell = p / 96 / 8 * 12 + p % 96 / 8;
                return !isCell ? 0 : cell == rare ? 2 : cell == other ? 3 : 1;
            }));
        }

        assertThat(mix(masks, false)).allMatch(mask -> mask.histogram()[2] > 0);
    }

    @Test
    void takesNoDonorFromAMaskOfSpecks() {
        List<LabelMap> masks = new ArrayList<>(masks(MaskModelTest::organs));
        masks.add(LabelMap.generate(SIDE, SIDE, 3, p -> p % 2 == 0 && p / SIDE % 2 == 0 ? 1 : 0));

        assertThat(area(mix(masks, false, 1, 2).subList(0, COUNT), 1))
                .isCloseTo(area(masks.subList(0, COUNT), 1), withinPercentage(10));
    }

    /** Scaled to the area of the square, a diagonal would be thousands of pixels long. */
    @Test
    void boundsTheSizeOfAnEnlargedDonor() {
        int side = 256;
        List<LabelMap> masks = new ArrayList<>(Collections.nCopies(
                8, LabelMap.generate(side, side, 2, p -> p / side == p % side ? 1 : 0)));
        masks.add(LabelMap.generate(
                side,
                side,
                2,
                p -> Math.min(p / side, p % side) > 0 && Math.max(p / side, p % side) < side - 1 ? 1 : 0));

        assertThat(model(masks, false).sample(8, 0).slice(0).histogram()[1]).isPositive();
    }

    private static List<Piece> structures(CaseMask mask) {
        return Piece.cutFrom(Voxels.of(mask), k -> true);
    }

    private static List<CaseMask> volumes(Function<SplittableRandom, CaseMask> mask) {
        return IntStream.range(0, 12)
                .mapToObj(i -> mask.apply(SEED.at(i).random()))
                .toList();
    }

    private static List<CaseMask> sample(List<CaseMask> real, double sliceDistance, Integer... organs) {
        MaskModel model = new MaskModel(real, sliceDistance, false, Set.of(organs), SEED);
        return IntStream.range(0, real.size()).mapToObj(i -> model.sample(i, i)).toList();
    }

    private static void assertSimilarAreas(List<CaseMask> made, List<CaseMask> real) {
        real.get(0).foregroundClasses().stream()
                .forEach(k -> assertThat(areaPerSlice(made, k)).isCloseTo(areaPerSlice(real, k), withinPercentage(20)));
    }

    private static double areaPerSlice(List<CaseMask> masks, int k) {
        return masks.stream()
                .mapToDouble(mask -> (double) new MaskMeasures(mask).volume(k) / mask.depth())
                .average()
                .orElseThrow();
    }

    private static List<CaseMask> cases(List<LabelMap> pictures) {
        return pictures.stream().map(CaseMask::of).toList();
    }

    private static MaskModel model(List<LabelMap> real, boolean hasBody, Integer... organs) {
        return new MaskModel(cases(real), 1, hasBody, Set.of(organs), SEED);
    }

    private static List<LabelMap> mix(List<LabelMap> real, boolean hasBody, Integer... organs) {
        MaskModel model = model(real, hasBody, organs);
        return IntStream.range(0, 2 * real.size())
                .mapToObj(i -> model.sample(i % real.size(), i).slice(0))
                .toList();
    }

    private static double area(List<LabelMap> masks, int k) {
        return masks.stream().mapToInt(mask -> mask.histogram()[k]).average().orElseThrow();
    }

    private static double frequency(List<LabelMap> masks, int k) {
        return (double) masks.stream().filter(mask -> mask.histogram()[k] > 0).count() / masks.size();
    }

    private static long contacts(List<LabelMap> masks, int one, int other) {
        return masks.stream()
                .flatMapToInt(mask ->
                        IntStream.range(1, mask.size()).filter(p -> mask.at(p) == one && mask.at(p - 1) == other))
                .count();
    }

    private static LabelMap lesion(LabelMap mask) {
        return mask.mapped(k -> k == 1 ? 0 : k);
    }

    private static List<LabelMap> masks(Function<SplittableRandom, LabelMap> mask) {
        SplittableRandom random = new SplittableRandom(1);
        return Stream.generate(() -> mask.apply(random)).limit(COUNT).toList();
    }

    /** A body (1) with a lesion (2) that has a core (3). */
    private static LabelMap head(SplittableRandom random) {
        Ellipse body = Ellipse.sample(24, 24, 1, 19, random);
        Ellipse lesion = Ellipse.sample(24, 24, 7, 6, random);
        return LabelMap.generate(
                SIDE,
                SIDE,
                4,
                p -> lesion.distance(p) < 0.5 ? 3 : lesion.distance(p) < 1 ? 2 : body.distance(p) < 1 ? 1 : 0);
    }

    /** An organ (1) with a lesion (2) of this relative radius. */
    private static LabelMap liver(double lesion, SplittableRandom random) {
        Ellipse organ = Ellipse.sample(24, 24, 1, 7, random);
        return LabelMap.generate(SIDE, SIDE, 3, p -> organ.distance(p) < lesion ? 2 : organ.distance(p) < 1 ? 1 : 0);
    }

    private static LabelMap organs(SplittableRandom random) {
        Ellipse left = Ellipse.sample(24, 10, 1, 5, random);
        Ellipse right = Ellipse.sample(24, 37, 1, 5, random);
        return LabelMap.generate(SIDE, SIDE, 3, p -> left.distance(p) < 1 ? 1 : right.distance(p) < 1 ? 2 : 0);
    }

    private record Ellipse(double row, double column, double height, double width) {

        static Ellipse sample(int row, int column, double shift, double radius, SplittableRandom random) {
            return new Ellipse(
                    row + random.nextDouble(-shift, shift),
                    column + random.nextDouble(-shift, shift),
                    radius * random.nextDouble(0.85, 1.15),
                    radius * random.nextDouble(0.85, 1.15));
        }

        double distance(int position) {
            int line = position / SIDE;
            return Math.hypot((line - row) / height, (position % SIDE - column) / width);
        }
    }
}

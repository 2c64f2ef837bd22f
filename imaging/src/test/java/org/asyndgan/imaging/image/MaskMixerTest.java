package org.asyndgan.imaging.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.base.Seed;
import org.junit.jupiter.api.Test;

class MaskMixerTest {

    private static final int SIDE = 48;
    private static final int COUNT = 60;
    private static final Seed SEED = new Seed(1);
    private static final List<LabelMap> HEADS = masks(MaskMixerTest::head);

    @Test
    void publishesNoRealMaskAndNoMaskTwice() {
        List<LabelMap> mixed = mix(HEADS, true);

        assertThat(mixed).doesNotHaveDuplicates();
        for (LabelMap mask : mixed) {
            assertThat(HEADS).allMatch(real -> lesion(real).dice(lesion(mask)) < 0.97);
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

    /** Like a liver with a tumour in every third slice. Sectors of unlike donors would put a piece into most masks. */
    @Test
    void doesNotSpreadALesionOverOrgansWithoutOne() {
        List<LabelMap> livers = masks(random -> liver(random.nextInt(3) == 0 ? 0.5 : 0, random));

        assertThat(frequency(mix(livers, false), 2)).isCloseTo(frequency(livers, 2), withinPercentage(30));
    }

    @Test
    void doesNotTakeEverySectorFromTheOnlyOrganWithALesion() {
        List<LabelMap> livers =
                new ArrayList<>(masks(random -> liver(0, random)).subList(0, 12));
        livers.add(liver(0.5, new SplittableRandom(2)));
        MaskMixer mixer = new MaskMixer(livers, false, SEED);

        // The sources are the template, the donors of the sectors, and the donor of the position.
        long fewSources = IntStream.range(0, 1000)
                .mapToObj(i -> mixer.mix(0, i))
                .filter(mixed ->
                        mixed.mask().histogram()[2] > 0 && mixed.structures().size() <= 3)
                .count();

        assertThat(fewSources).isLessThan(10);
    }

    @Test
    void treatsAClassThatEnclosesTheOthersAsTheBody() {
        assertThat(new MaskMixer(HEADS, false, SEED).body()).isEqualTo(1);
        assertThat(new MaskMixer(masks(MaskMixerTest::organs), false, SEED).body())
                .isZero();
    }

    @Test
    void leavesOrgansOnTheirSide() {
        for (LabelMap mask : mix(masks(MaskMixerTest::organs), false)) {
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

        int[] areas = new MaskMixer(masks, true, SEED).mix(0, 0).mask().histogram();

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
    void findsTheBodyIfFewMasksHaveOne() {
        List<LabelMap> masks = new ArrayList<>(HEADS);
        IntStream.range(3, COUNT).forEach(i -> masks.set(i, lesion(masks.get(i))));

        assertThat(new MaskMixer(masks, true, SEED).body()).isEqualTo(1);
        assertThat(new MaskMixer(masks.subList(3, COUNT), true, SEED).body()).isZero();
    }

    @Test
    void dependsOnTheMasksAndNotOnlyOnThePublishedSeed() {
        List<LabelMap> others = new ArrayList<>(HEADS);
        others.set(COUNT - 1, HEADS.get(COUNT - 1).mapped(k -> k == 3 ? 2 : k));
        MaskMixer.Mixed mixed = new MaskMixer(HEADS, true, SEED).mix(0, 7);

        assertThat(new MaskMixer(HEADS, true, SEED).mix(0, 7)).isEqualTo(mixed);
        assertThat(new MaskMixer(others, true, SEED).mix(0, 7).bodies()).isNotEqualTo(mixed.bodies());
    }

    @Test
    void mixesStructuresWhoseClassesOccurInNoOtherMask() {
        List<LabelMap> masks = IntStream.range(0, COUNT)
                .mapToObj(i ->
                        LabelMap.generate(SIDE, SIDE, 128, p -> HEADS.get(i).at(p) > 1 ? 2 * i + 1 : 0))
                .toList();

        assertThat(new MaskMixer(masks, false, SEED).mix(0, 0).structures()).hasSizeGreaterThan(2);
    }

    @Test
    void variesTheNumberOfCells() {
        LabelMap cells = LabelMap.generate(SIDE, SIDE, 2, p -> p % 12 / 3 == 1 && p / SIDE % 12 / 3 == 1 ? 1 : 0);

        IntSummaryStatistics counts = mix(Collections.nCopies(COUNT, cells), false).stream()
                .mapToInt(mask -> new ConnectedComponents(mask).count())
                .summaryStatistics();

        assertThat(counts.getMin()).isLessThan(16);
        assertThat(counts.getMax()).isGreaterThan(16);
    }

    @Test
    void doesNotKeepARareCombinationOfClasses() {
        List<LabelMap> masks = new ArrayList<>(HEADS);
        for (int i = 0; i < 10; i++) {
            masks.set(i, HEADS.get(i).mapped(k -> Math.min(k, 2)));
        }

        assertThat(area(mix(masks, true).subList(0, 10), 3)).isPositive();
    }

    @Test
    void neverFallsBackOnTheTemplatesOwnStructures() {
        LabelMap only = lesion(HEADS.get(0));

        assertThat(new MaskMixer(List.of(only), false, SEED).mix(0, 0).mask().histogram()[0])
                .isEqualTo(only.size());
    }

    /** The bounding boxes of the stripes in one mask take more than the heap for all donors. */
    @Test
    void keepsDonorsOfEachClassWhenAnotherFillsTheHeap() {
        int side = 512;
        List<LabelMap> masks = new ArrayList<>();
        for (LabelMap head : HEADS.subList(0, 10)) {
            masks.add(LabelMap.generate(
                    side,
                    side,
                    4,
                    p -> p < SIDE * side && p % side < SIDE && head.at(p / side * SIDE + p % side) > 1 ? 2 : 0));
        }
        masks.addAll(
                Collections.nCopies(30, LabelMap.generate(side, side, 4, p -> (p / side + p % side) % 4 == 0 ? 3 : 0)));

        MaskMixer.Mixed mixed = new MaskMixer(masks, false, SEED).mix(0, 0);

        assertThat(mixed.structures()).hasSizeGreaterThan(2).allMatch(source -> source < 10);
    }

    /** As in a parcellation, all structures have the same largest class, and exceed its part of the heap. */
    @Test
    void takesDonorsFromManyMasksWhenThereAreManyClasses() {
        int side = 256;
        LabelMap square = LabelMap.generate(
                side, side, 128, p -> Math.min(p / side, p % side) > 9 && Math.max(p / side, p % side) < 200 ? 1 : 0);
        MaskMixer mixer = new MaskMixer(Collections.nCopies(COUNT, square), false, SEED);

        assertThat(IntStream.range(0, 8)
                        .boxed()
                        .flatMap(i -> mixer.mix(0, i).structures().stream())
                        .distinct())
                .hasSizeGreaterThan(15);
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

        List<LabelMap> mixed = mix(layered, true);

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
        List<LabelMap> masks = new ArrayList<>(masks(MaskMixerTest::organs));
        masks.add(LabelMap.generate(SIDE, SIDE, 3, p -> p % 2 == 0 && p / SIDE % 2 == 0 ? 1 : 0));

        assertThat(area(mix(masks, false).subList(0, COUNT), 1))
                .isCloseTo(area(masks.subList(0, COUNT), 1), withinPercentage(10));
    }

    /** Scaled to the area of the square, a diagonal would be thousands of pixels long. */
    @Test
    void boundsTheSizeOfAnEnlargedDonor() {
        int side = 256;
        List<LabelMap> masks = new ArrayList<>(
                Collections.nCopies(8, LabelMap.generate(side, side, 2, p -> p / side == p % side ? 1 : 0)));
        masks.add(LabelMap.generate(
                side,
                side,
                2,
                p -> Math.min(p / side, p % side) > 0 && Math.max(p / side, p % side) < side - 1 ? 1 : 0));

        assertThat(new MaskMixer(masks, false, SEED).mix(8, 0).mask().histogram()[1])
                .isPositive();
    }

    private static List<LabelMap> mix(List<LabelMap> real, boolean hasBody) {
        MaskMixer mixer = new MaskMixer(real, hasBody, SEED);
        return IntStream.range(0, 2 * real.size())
                .mapToObj(i -> mixer.mix(i % real.size(), i).mask())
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

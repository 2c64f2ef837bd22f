package org.asyndgan.generator.algorithm.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.mask.MaskLimits;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Real cases have an organ of class 1 with one to four lesions of class 2, and a separate organ of class 3. */
class CheckedMasksTest {

    private static final int SIDE = 48;
    private static final RunSettings RUN =
            RunSettings.DEFAULT.with(Map.of("image.size", SIDE, "image.labels", List.of(0, 1, 2, 3)));
    private static final Box ORGAN = new Box(1, 2, 2, 25, 44);
    private static final Box OTHER = new Box(3, 30, 4, 10, 10);
    private static final Box LESION = new Box(2, 8, 8, 4, 4);
    private static final List<Integer> ALL = IntStream.range(0, 40).boxed().toList();
    private static final List<CaseMask> REAL =
            ALL.stream().map(i -> withLesions(1 + i % 4, 4 + i % 5)).toList();

    static Stream<Arguments> faultyMasks() {
        return Stream.of(
                Arguments.of("is missing", mask(ORGAN, OTHER)),
                Arguments.of("number of voxels", mask(ORGAN, LESION, new Box(3, 30, 4, 14, 14))),
                Arguments.of("thickness", mask(ORGAN, LESION, new Box(3, 30, 4, 3, 33))),
                Arguments.of("number of pieces", mask(ORGAN, LESION, OTHER, new Box(3, 30, 20, 3, 3))),
                Arguments.of(
                        RUN.className(3) + " touches " + RUN.className(1),
                        mask(ORGAN, LESION, new Box(3, 27, 4, 10, 10))),
                Arguments.of("touches the edge", mask(ORGAN, LESION, new Box(3, 38, 4, 10, 10))),
                Arguments.of("does not touch", mask(ORGAN, OTHER, new Box(2, 30, 30, 4, 4))));
    }

    @ParameterizedTest
    @MethodSource("faultyMasks")
    void refusesAModelWhoseMasksAllHaveAFault(String fault, CaseMask faulty) {
        assertThatThrownBy(() -> sample((template, number) -> faulty))
                .hasMessageContainingAll("Only 0 of", fault, "Advice.", "ADG-312");
    }

    @ParameterizedTest
    @MethodSource("faultyMasks")
    void samplesAFaultyMaskAgain(String fault, CaseMask faulty) {
        assertThat(sample((template, number) -> number % 3 < 2 ? faulty : REAL.get(template)))
                .as(fault)
                .isEqualTo(REAL);
    }

    @Test
    void followsAnotherCaseIfOneKeepsFailing() {
        assertThat(sample((template, number) -> template == 0 ? mask() : REAL.get(template)))
                .hasSize(40)
                .isSubsetOf(REAL);
    }

    @Test
    void refusesASetWithTooFewLesionsAlthoughEachMaskPasses() {
        assertThatThrownBy(() -> sample((template, number) -> withLesions(1, 6)))
                .hasMessageContainingAll("As a set", "has 1 pieces per case (real: 2.5)", "ADG-312");
    }

    @Test
    void refusesASetOfLargeLesionsAlthoughEachMaskPasses() {
        assertThatThrownBy(() -> sample((template, number) -> withLesions(1 + template % 4, 8)))
                .hasMessageContainingAll("As a set", "has 64 voxels per piece (real: 34)", "ADG-312");
    }

    @Test
    void namesTheSiteWhoseMasksKeepFailing() {
        assertThatThrownBy(() ->
                        sample((template, number) -> template < 20 || number % 5 > 0 ? mask() : REAL.get(template)))
                .hasMessageFindingMatch("mercy (\\d+) of \\1, north \\d+ of \\d+");
    }

    @ParameterizedTest
    @CsvSource({"0, mercy", "1, north"})
    void namesTheSiteWhoseMasksDifferAsASet(int half, String site) {
        assertThatThrownBy(() ->
                        sample((template, number) -> template / 20 == half ? withLesions(4, 8) : REAL.get(template)))
                .hasMessageContainingAll("As a set", "cases of site " + site + " differ most");
    }

    @Test
    void exchangesMasksUntilTheSetResemblesTheRealOne() {
        List<CaseMask> masks = sample((template, number) -> number < 40 ? withLesions(1, 6) : REAL.get(template));

        assertThat(masks).filteredOn(REAL::contains).hasSizeGreaterThan(30);
    }

    @Test
    void refusesOpenLinesInPlaceOfClosedMembranes() {
        Box square = new Box(1, 4, 4, 30, 30);
        Box inside = new Box(0, 6, 6, 26, 26);
        List<CaseMask> closed = Collections.nCopies(12, mask(square, inside));

        assertThatThrownBy(() -> sample(closed, (template, number) -> mask(square, inside, new Box(0, 4, 9, 2, 2))))
                .hasMessageContainingAll("encloses 0 voxels per case (real: 680)", "ADG-312");
    }

    @Test
    void refusesMergedCellsAlthoughTheyHaveABorder() {
        List<CaseMask> real =
                IntStream.range(0, 12).mapToObj(i -> cells(i == 0 ? 4 : 0)).toList();

        assertThatThrownBy(() -> sample(real, (template, number) -> cells(5)))
                .hasMessageContainingAll("has 11 pieces per case (real: 16)", "ADG-312");
    }

    /** 4 x 4 cells within borders, of which some pairs are merged. */
    private static CaseMask cells(int merged) {
        Stream<Box> cells = IntStream.range(0, 16)
                .mapToObj(i -> new Box(1, 3 + i / 4 * 8, 3 + i % 4 * 8, 7, i % 2 == 0 && i < 2 * merged ? 8 : 7));
        return mask(Stream.concat(Stream.of(new Box(2, 2, 2, 33, 33)), cells).toArray(Box[]::new));
    }

    @Test
    void refusesStructuresThatHaveLostTheirOrder() {
        List<CaseMask> real =
                IntStream.range(0, 12).mapToObj(i -> column(2 + i, 1, 2, 3)).toList();

        assertThatThrownBy(() -> sample(real, (template, number) -> column(2 + template, 2, 1, 3)))
                .hasMessageContainingAll("misses its usual distance from the nearest class by 12 pixels", "ADG-312");
        assertThat(sample(real, (template, number) -> column(20, 3, 2, 1))).hasSize(12);
        assertThat(sample(Collections.nCopies(12, real.get(0)), (template, number) -> column(2, 2, 1, 3)))
                .as("one case shows no usual distance")
                .hasSize(12);
    }

    private static CaseMask column(int left, int... labels) {
        return mask(IntStream.range(0, labels.length)
                .mapToObj(i -> new Box(labels[i], 4 + 12 * i, left + (labels[i] == 2 ? left % 6 : 0), 8, 10))
                .toArray(Box[]::new));
    }

    private static List<CaseMask> sample(BiFunction<Integer, Long, CaseMask> model) {
        return sample(REAL, model);
    }

    private static List<CaseMask> sample(List<CaseMask> real, BiFunction<Integer, Long, CaseMask> model) {
        List<Integer> all = ALL.subList(0, real.size());
        Map<SiteId, List<CaseMask>> bySite = new TreeMap<>(Map.of(
                new SiteId("mercy"),
                real.subList(0, real.size() / 2),
                new SiteId("north"),
                real.subList(real.size() / 2, real.size())));
        var sites = new RealMasks(bySite, List.of(), false, false, List.of(), List.of());
        return new CheckedMasks(RUN, new Templates(real), MaskLimits.of(real, false), model, sites::siteOf)
                .sample(all, all, mask -> () -> mask, MaskProgress.NONE, "Advice.");
    }

    private static CaseMask withLesions(int count, int side) {
        Stream<Box> lesions = IntStream.range(0, count).mapToObj(i -> new Box(2, 8, 6 + 9 * i, side, side));
        return mask(Stream.concat(Stream.of(ORGAN, OTHER), lesions).toArray(Box[]::new));
    }

    /** Later boxes cover earlier ones. */
    private static CaseMask mask(Box... boxes) {
        byte[] pixels = new byte[SIDE * SIDE];
        for (Box box : boxes) {
            for (int p = 0; p < box.height() * box.width(); p++) {
                pixels[(box.top() + p / box.width()) * SIDE + box.left() + p % box.width()] = (byte) box.label();
            }
        }
        return CaseMask.of(LabelMap.of(SIDE, SIDE, 4, pixels));
    }

    private record Box(int label, int top, int left, int height, int width) {}
}

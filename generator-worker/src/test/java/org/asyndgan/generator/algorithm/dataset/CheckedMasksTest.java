package org.asyndgan.generator.algorithm.dataset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.asyndgan.generator.algorithm.shape.MaskCheck;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.mask.MaskLimits;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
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
    void reportsTheTemplateThatASubstituteFollows() {
        assertThat(checked(REAL, (template, number) -> template == 0 ? mask() : REAL.get(template)))
                .allMatch(mask -> mask.labels().equals(REAL.get(mask.template())));
    }

    @Test
    void refusesASetInWhichSubstitutesHaveLostAClass() {
        List<CaseMask> real =
                ALL.stream().map(i -> i < 36 ? mask(ORGAN, OTHER) : REAL.get(i)).toList();

        assertThatThrownBy(() -> checked(real, (template, number) -> real.get(0)))
                .hasMessageContainingAll("Too few new masks with class 2", "ADG-312");
    }

    private static List<CaseMask> sample(BiFunction<Integer, Long, CaseMask> model) {
        return checked(REAL, model).stream().map(CheckedMasks.Mask::labels).toList();
    }

    private static List<CheckedMasks.Mask> checked(List<CaseMask> real, BiFunction<Integer, Long, CaseMask> model) {
        var check = new MaskCheck(RUN, real, List.of(), MaskLimits.of(real, false));
        return new CheckedMasks(RUN, new Templates(real), check, model)
                .sample(ALL, ALL, mask -> () -> mask, MaskProgress.NONE, misfits -> "Advice.");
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

package org.asyndgan.generator.algorithm.shape;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.IntBinaryOperator;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.mask.MaskLimits;
import org.asyndgan.protocol.RunSettings;
import org.junit.jupiter.api.Test;

/** Patient i has three boxes of different classes in a column, whose width is 8 + 2i. */
class MaskTrialTest {
    private static final int SIDE = 48;
    private static final RunSettings RUN = RunSettings.DEFAULT.with("image.labels", List.of(0, 1, 2, 3));
    private static final List<CaseMask> COLUMNS = cases(12, i -> column(8 + 2 * i, 1, 2, 3));

    @Test
    void givesFurtherPatientsAScoreOfOne() {
        MaskTrial trial = trial(COLUMNS, i -> column(9 + 2 * i, 1, 2, 3));

        assertThat(trial.scores()).isEqualTo(Map.of(1, 1.0, 2, 1.0, 3, 1.0));
    }

    @Test
    void refusesStructuresThatHaveLostTheirOrder() {
        assertThat(trial(COLUMNS, i -> column(9 + 2 * i, 2, 1, 3)).faults())
                .first()
                .asString()
                .startsWith("class 1 scores");
    }

    @Test
    void rejectsANearCopyAlthoughPatientsHaveEqualFramesAndOneHasHalfOfAll() {
        MaskCheck check = check(cases(25, i -> column(8 + 8 * Math.min(4, i / 3), 1, 2, 3)));

        LabelMap patient = column(16, 1, 2, 3).slice(0);
        CaseMask notched = picture((y, x) -> y == 4 && x < 4 ? 0 : patient.at(y * SIDE + x));

        assertThat(check.apply(notched, 0).faults()).contains("1 nearly copies a patient's");
        assertThat(check.apply(column(2, 1, 2, 3), 0).faults()).noneMatch(fault -> fault.contains("copies"));
    }

    @Test
    void rejectsAnOrganThatSticksOutOfTheBodyAlthoughRealOnesTouchTheAir() {
        RunSettings run = RUN.with(Map.of("image.labels", List.of(0, 1, 2), "image.body", true));
        IntFunction<CaseMask> bodyUpTo = end -> picture((y, x) -> y / 10 == 2 && x / 10 == 2 ? 2 : x < end ? 1 : 0);
        List<CaseMask> real = List.of(bodyUpTo.apply(30));
        var check = new MaskCheck(run, real, List.of(), MaskLimits.of(real, true));

        assertThat(check.applyWithBody(bodyUpTo.apply(29), 0).faults()).isEmpty();
        assertThat(check.applyWithBody(bodyUpTo.apply(24), 0).faults()).contains("1 protrudes from the body");
    }

    @Test
    void refusesFusedPiecesButNotAnOccasionalMissingOne() {
        assertThat(trial(cases(12, i -> row(5)), i -> row(2)).faults())
                .containsExactly("class 1 fuses into too few pieces");
        // 1 piece against 1.4.
        assertThat(trial(cases(10, i -> row(i < 4 ? 2 : 1)), i -> row(1)).faults())
                .isEmpty();
    }

    @Test
    void refusesACoreThatHasLostItsCover() {
        CaseMask covered = picture((y, x) -> y < 10 || y > 20 ? 0 : y == 10 || y == 20 ? 2 : 1);
        CaseMask bare = picture((y, x) -> y == 9 || y == 21 ? 2 : y > 10 && y < 20 ? 1 : 0);

        assertThat(trial(cases(6, i -> covered), i -> bare).faults())
                .first()
                .asString()
                .startsWith("class 1 touches the background");
    }

    private static MaskTrial trial(List<CaseMask> real, IntFunction<CaseMask> model) {
        return new MaskTrial((template, number) -> model.apply(template), check(real), real.size());
    }

    private static MaskCheck check(List<CaseMask> real) {
        return new MaskCheck(RUN, real, IntStream.range(0, real.size()).boxed().toList(), MaskLimits.of(real, false));
    }

    private static List<CaseMask> cases(int count, IntFunction<CaseMask> mask) {
        return IntStream.range(0, count).mapToObj(mask).toList();
    }

    private static CaseMask column(int width, int... labels) {
        return picture((y, x) -> y % 16 > 3 && y % 16 < 14 && x > 0 && x <= width ? labels[y / 16] : 0);
    }

    /** A bar that narrow gaps divide. */
    private static CaseMask row(int pieces) {
        return picture((y, x) -> y / 4 == 5 && x < 40 && x % (40 / pieces) > 0 ? 1 : 0);
    }

    private static CaseMask picture(IntBinaryOperator classAt) {
        return CaseMask.of(LabelMap.generate(SIDE, SIDE, 4, p -> classAt.applyAsInt(p / SIDE, p % SIDE)));
    }
}

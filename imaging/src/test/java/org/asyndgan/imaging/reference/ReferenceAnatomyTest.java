package org.asyndgan.imaging.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.dataset.Augmentation;
import org.asyndgan.imaging.dataset.ClassTable;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.Test;

/** Band b is class 2 + b in a reference slice, and class 3 + b in a filled mask. */
class ReferenceAnatomyTest {

    private static final int SIDE = 32;
    private static final Seed SEED = new Seed(1);
    private static final ClassTable LABELS = new ClassTable(List.of(0, 1), Map.of(1, "spot"));
    private static final int LESION = 20 * SIDE + 5;
    private static final LabelMap MASK = triangle(28, 3, p -> p == LESION ? 2 : 1);

    /** A large slice with band 0 above band 5, and a small one with band 2. */
    private final ReferenceAnatomy anatomy = new ReferenceAnatomy(
            Collections.nCopies(3, scan(triangle(24, 8, p -> p / SIDE < 12 ? 2 : 7), triangle(12, 8, p -> 4))),
            Augmentation.DIHEDRAL);

    @Test
    void scalesTheSliceIntoTheBodyAndKeepsAllOtherClasses() {
        LabelMap filled = anatomy.fill(MASK, SEED);

        // The border at row 12 of 24 moves to row 14 of 28.
        assertThat(filled.at(13 * SIDE + 2)).isEqualTo(3);
        assertThat(filled.at(14 * SIDE + 2)).isEqualTo(8);
        assertThat(filled.mapped(k -> k > 2 ? 1 : k).toArray()).isEqualTo(MASK.toArray());
    }

    @Test
    void choosesASliceOfSimilarSize() {
        assertThat(anatomy.fill(triangle(14, 3, p -> 1), SEED).toArray()).containsOnly(0, 1, 5);
    }

    @Test
    void followsTheOrientationOfTheMask() {
        for (Dihedral turn : Augmentation.DIHEDRAL.symmetries()) {
            assertThat(anatomy.fill(turn.of(MASK), SEED)).isEqualTo(turn.of(anatomy.fill(MASK, SEED)));
        }
    }

    @Test
    void variesTheScanWithTheSeed() {
        List<ReferenceScan> scans = IntStream.range(2, 8)
                .mapToObj(k -> scan(triangle(28, 8, p -> k)))
                .toList();
        ReferenceAnatomy varied = new ReferenceAnatomy(scans, Augmentation.NONE);

        assertThat(IntStream.range(0, 60)
                        .mapToObj(i -> varied.fill(MASK, SEED.at(i)))
                        .distinct())
                .hasSize(6);
    }

    @Test
    void onlyAddsEmptyClassesToAMaskWithoutABody() {
        LabelMap lesion = MASK.mapped(k -> k == 1 ? 0 : k);

        assertThat(anatomy.fill(lesion, SEED)).isEqualTo(LabelMap.of(SIDE, SIDE, 9, lesion.toArray()));
        assertThatCode(() -> ReferenceFit.require(anatomy, List.of(lesion), LABELS))
                .doesNotThrowAnyException();
    }

    @Test
    void refusesBodiesOfAnotherShapeOrSize() {
        for (LabelMap other : List.of(LabelMap.generate(24, 12, 3, p -> 1), triangle(6, 3, p -> 1))) {
            assertThatThrownBy(() -> ReferenceFit.require(anatomy, List.of(other), LABELS))
                    .hasMessageContainingAll("size or shape", "ADG-225");
        }
    }

    @Test
    void refusesALabelOnlyIfItIsAlwaysInTheSamePlace() {
        List<LabelMap> lesions = IntStream.range(0, 60)
                .mapToObj(i -> triangle(24, 3, p -> p / SIDE == 10 + i % 10 ? 2 : 1))
                .toList();

        assertThatCode(() -> ReferenceFit.require(anatomy, lesions, LABELS)).doesNotThrowAnyException();
        assertThatThrownBy(() -> ReferenceFit.require(anatomy, Collections.nCopies(60, lesions.get(0)), LABELS))
                .hasMessageContainingAll("spot", "normal anatomy", "ADG-225");
    }

    private static ReferenceScan scan(LabelMap... slices) {
        return new ReferenceScan(Path.of("scan"), "", List.of(), List.of(slices));
    }

    /** A body without any symmetry. */
    private static LabelMap triangle(int height, int classes, IntUnaryOperator inside) {
        return LabelMap.generate(
                SIDE, SIDE, classes, p -> p / SIDE < height && 2 * (p % SIDE) <= p / SIDE ? inside.applyAsInt(p) : 0);
    }
}

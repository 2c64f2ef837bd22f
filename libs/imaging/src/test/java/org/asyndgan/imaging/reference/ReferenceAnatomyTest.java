package org.asyndgan.imaging.reference;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.asyndgan.base.Seed;
import org.asyndgan.imaging.dataset.Augmentation;
import org.asyndgan.imaging.dataset.ClassTable;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;
import org.junit.jupiter.api.Test;

/** Band b is class 2 + b in a reference slice, and class 3 + b in a filled mask. */
class ReferenceAnatomyTest {

    private static final int SIDE = 32;
    private static final Seed SEED = new Seed(1);
    private static final ClassTable LABELS = new ClassTable(List.of(0, 1), Map.of(1, "spot"));
    private static final int CENTRE = 16 * SIDE + 16;
    private static final int LESION = 20 * SIDE + 5;
    private static final LabelMap MASK = triangle(28, 3, p -> p == LESION ? 2 : 1);

    /** A large slice with band 0 above band 5, and a small one with band 2. */
    private final ReferenceAnatomy anatomy = new ReferenceAnatomy(
            Collections.nCopies(3, scan(triangle(24, 8, p -> p / SIDE < 12 ? 2 : 7), triangle(12, 8, p -> 4))),
            Augmentation.DIHEDRAL,
            1);

    @Test
    void scalesTheSliceIntoTheBodyAndKeepsAllOtherClasses() {
        LabelMap filled = fill(anatomy, MASK, SEED);

        // The border at row 12 of 24 moves to row 14 of 28.
        assertThat(filled.at(13 * SIDE + 2)).isEqualTo(3);
        assertThat(filled.at(14 * SIDE + 2)).isEqualTo(8);
        assertThat(filled.mapped(k -> k > 2 ? 1 : k).toArray()).isEqualTo(MASK.toArray());
    }

    @Test
    void choosesASliceOfSimilarSize() {
        assertThat(fill(anatomy, triangle(14, 3, p -> 1), SEED).toArray()).containsOnly(0, 1, 5);
    }

    @Test
    void followsTheOrientationOfTheMask() {
        for (Dihedral turn : Augmentation.DIHEDRAL.symmetries()) {
            assertThat(fill(anatomy, turn.of(MASK), SEED)).isEqualTo(turn.of(fill(anatomy, MASK, SEED)));
        }
    }

    @Test
    void variesTheScanWithTheSeed() {
        List<ReferenceScan> scans = IntStream.range(2, 8)
                .mapToObj(k -> scan(triangle(28, 8, p -> k)))
                .toList();
        ReferenceAnatomy varied = new ReferenceAnatomy(scans, Augmentation.NONE, 1);

        assertThat(IntStream.range(0, 60)
                        .mapToObj(i -> fill(varied, MASK, SEED.at(i)))
                        .distinct())
                .hasSize(6);
    }

    @Test
    void onlyAddsEmptyClassesToAMaskWithoutABody() {
        LabelMap lesion = MASK.mapped(k -> k == 1 ? 0 : k);

        assertThat(fill(anatomy, lesion, SEED)).isEqualTo(LabelMap.of(SIDE, SIDE, 9, lesion.toArray()));
        assertThatCode(() -> ReferenceFit.require(anatomy, Map.of("mercy", List.of(lesion)), LABELS))
                .doesNotThrowAnyException();
    }

    @Test
    void refusesBodiesOfAnotherShapeOrSize() {
        for (LabelMap other : List.of(LabelMap.generate(24, 12, 3, p -> 1), triangle(6, 3, p -> 1))) {
            assertThatThrownBy(() -> ReferenceFit.require(
                            anatomy, Map.of("alpha", Collections.nCopies(5, MASK), "mercy", List.of(other)), LABELS))
                    .hasMessageContainingAll("site mercy", "size or shape", "ADG-225");
        }
    }

    @Test
    void refusesALabelOnlyIfItIsAlwaysInTheSamePlace() {
        List<LabelMap> lesions = IntStream.range(0, 60)
                .mapToObj(i -> triangle(24, 3, p -> p / SIDE == 10 + i % 10 ? 2 : 1))
                .toList();

        assertThatCode(() -> ReferenceFit.require(anatomy, Map.of("mercy", lesions), LABELS))
                .doesNotThrowAnyException();
        assertThatThrownBy(() ->
                        ReferenceFit.require(anatomy, Map.of("mercy", Collections.nCopies(60, lesions.get(0))), LABELS))
                .hasMessageContainingAll("spot", "normal anatomy", "ADG-225");
    }

    @Test
    void refusesALabelThatIsAlwaysInTheSamePlaceWithoutBodies() {
        List<LabelMap> organs = Collections.nCopies(60, triangle(8, 3, p -> 2));

        assertThatThrownBy(() -> ReferenceFit.require(anatomy, Map.of("mercy", organs), LABELS))
                .hasMessageContaining("normal anatomy");
    }

    @Test
    void keepsGasInsideTheReference() {
        var withGas = anatomyOf(scan(triangle(28, 8, p -> p / SIDE == 24 ? 1 : 4)));

        assertThat(fill(withGas, MASK, SEED).at(24 * SIDE + 4)).isEqualTo(1);
    }

    @Test
    void aVolumeHasOneScanAndOrientation() {
        ReferenceScan[] scans = IntStream.range(2, 6)
                .mapToObj(k -> scan(8, z -> disc(10, 8, p -> p % SIDE < 16 ? k : 7)))
                .toArray(ReferenceScan[]::new);
        var varied = new ReferenceAnatomy(List.of(scans), Augmentation.DIHEDRAL, 1);

        CaseMask filled = varied.fill(CaseMask.generate(8, z -> disc(10, 3, p -> 1)), SEED);
        CaseMask surrounded = varied.surround(CaseMask.generate(8, z -> disc(2, 3, p -> 2)), SEED);

        for (CaseMask volume : List.of(filled, surrounded)) {
            assertThat(volume.contains(8)).isTrue();
            assertThat(volume.packed()).containsOnly(volume.packed().get(0));
        }
    }

    @Test
    void slicesFollowTheScanInOrderAndEmptyOnesStayEmpty() {
        // Each outline occurs twice, so only the order tells the slices apart.
        int[] radii = {5, 9, 13, 13, 9, 5, 0, 0, 0};
        var ball = anatomyOf(scan(6, z -> disc(radii[z], 8, p -> 2 + z)));

        CaseMask filled = ball.fill(CaseMask.generate(9, z -> disc(radii[8 - z], 3, p -> 1)), SEED);

        assertThat(centres(filled)).containsExactly(0, 0, 0, 3, 4, 5, 6, 7, 8);
    }

    @Test
    void aBumpInOneOutlineDoesNotShiftThatSlice() {
        var halves = anatomyOf(scan(20, z -> disc(10, 8, p -> p % SIDE < 16 ? 2 : 7)));
        LabelMap round = disc(10, 3, p -> 1);
        // The bump moves the centre of the bounding box by 1.5 pixels.
        LabelMap bumped = LabelMap.generate(SIDE, SIDE, 3, p -> p == CENTRE + 12 ? 1 : round.at(p));

        CaseMask filled = halves.fill(CaseMask.generate(20, z -> z == 10 ? bumped : round), SEED);

        assertThat(centres(filled)).containsOnly(8);
    }

    @Test
    void aWithheldBodyIsAScanAtItsTrueSizeInTheCentre() {
        var thin = new ReferenceAnatomy(List.of(scan(5, z -> disc(8, 8, p -> 2 + z))), Augmentation.NONE, 2);

        CaseMask filled = thin.surround(CaseMask.generate(5, z -> disc(0, 3, p -> 0)), SEED);

        assertThat(centres(filled)).containsExactly(0, 3, 5, 7, 0);
        assertThat(filled.slice(1)).isEqualTo(disc(8, 9, p -> 3));
    }

    @Test
    void aWithheldBodyMovesToContainTheLabels() {
        var small = new ReferenceAnatomy(List.of(scan(4, z -> disc(6, 8, p -> 4))), Augmentation.DIHEDRAL, 1);
        LabelMap lesion = LabelMap.generate(SIDE, SIDE, 3, p -> p == LESION ? 2 : 0);

        for (int depth = 1; depth <= 12; depth++) {
            CaseMask mask = CaseMask.generate(depth, z -> z == 0 ? lesion : lesion.mapped(k -> 0));
            LabelMap filled = small.surround(mask, SEED.at(depth)).slice(0);

            assertThat(filled.at(LESION)).isEqualTo(2);
            assertThat(filled.at(LESION + 1)).isEqualTo(5);
            // The disc has 112 pixels. Growth alone would need about 400.
            assertThat(filled.histogram()[5]).isBetween(100, 170);
        }
    }

    private static LabelMap fill(ReferenceAnatomy anatomy, LabelMap mask, Seed seed) {
        return anatomy.fill(CaseMask.of(mask), seed).slice(0);
    }

    private static int[] centres(CaseMask mask) {
        return IntStream.range(0, mask.depth())
                .map(z -> mask.slice(z).at(CENTRE))
                .toArray();
    }

    private static ReferenceAnatomy anatomyOf(ReferenceScan scan) {
        return new ReferenceAnatomy(List.of(scan), Augmentation.NONE, 1);
    }

    private static LabelMap disc(int radius, int classes, IntUnaryOperator inside) {
        return LabelMap.generate(SIDE, SIDE, classes, p -> {
            int row = p / SIDE;
            return Math.hypot(row - 15.5, p % SIDE - 15.5) < radius ? inside.applyAsInt(p) : 0;
        });
    }

    private static ReferenceScan scan(int depth, IntFunction<LabelMap> slice) {
        return scan(IntStream.range(0, depth).mapToObj(slice).toArray(LabelMap[]::new));
    }

    private static ReferenceScan scan(LabelMap... slices) {
        return new ReferenceScan(Path.of("scan"), "", List.of(1000L, 1000L, 1000L), List.of(slices));
    }

    /** A body without any symmetry. */
    private static LabelMap triangle(int height, int classes, IntUnaryOperator inside) {
        return LabelMap.generate(
                SIDE, SIDE, classes, p -> p / SIDE < height && 2 * (p % SIDE) <= p / SIDE ? inside.applyAsInt(p) : 0);
    }
}

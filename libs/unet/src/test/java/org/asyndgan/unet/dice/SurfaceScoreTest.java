package org.asyndgan.unet.dice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.asyndgan.base.format.Json;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.Unlabelled;
import org.asyndgan.imaging.image.VoxelCentres;
import org.asyndgan.imaging.image.VoxelCentres.LengthUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The values "of MONAI" are from version 1.5.2: {@code compute_hausdorff_distance(percentile=95, spacing=…)} and {@code
 * compute_surface_dice(class_thresholds=[2], spacing=…)} on the same ellipsoids.
 */
class SurfaceScoreTest {

    private static final int DEPTH = 12;
    private static final int HEIGHT = 24;
    private static final int WIDTH = 28;

    private static final Shape TRUTH = ellipsoid(5, 11, 13, 4.2, 8.3, 9.4);
    private static final Shape SHIFTED = ellipsoid(6, 13, 12, 3.6, 7.1, 10.2);
    private static final Shape STRAY = (z, y, x) ->
            TRUTH.has(z, y, x) || ellipsoid(10, 21, 25, 1.5, 3.2, 3.2).has(z, y, x);
    private static final Shape AT_EDGE = ellipsoid(1, 3, 13, 6.3, 14.2, 9.4);

    private final SegmentationScorer scorer = new SegmentationScorer(Map.of("organ", Set.of(1)), 1);

    @ParameterizedTest
    @CsvSource({
        "shifted, 1,   1,   1,   3.0,       0.8765306",
        "shifted, 3,   0.7, 0.9, 4.1036568, 0.6581632",
        "shifted, 0.8, 2.5, 1.1, 5.5398445, 0.8397959",
        "stray,   1,   1,   1,   8.3485413, 0.9477478",
        "stray,   3,   0.7, 0.9, 10.005069, 0.9477478",
        "stray,   0.8, 2.5, 1.1, 11.737708, 0.9477478",
        "at edge, 1,   1,   1,   5.3851647, 0.4995898",
        "at edge, 3,   0.7, 0.9, 7.2062473, 0.2584085",
        "at edge, 0.8, 2.5, 1.1, 9.1181135, 0.5143560"
    })
    void givesTheValuesOfMonai(String prediction, double slice, double row, double column, double hd95, double dice) {
        Shape found =
                Map.of("shifted", SHIFTED, "stray", STRAY, "at edge", AT_EDGE).get(prediction);

        scorer.add("p", mask(DEPTH, TRUTH), Unlabelled.NONE, mask(DEPTH, found), grid(DEPTH, slice, row, column));

        assertScore(hd95, dice);
    }

    @Test
    void givesASingleSliceTheValuesOfMonaiInTwoDimensions() {
        scorer.add(
                "p",
                mask(1, (_, y, x) -> TRUTH.has(5, y, x)),
                Unlabelled.NONE,
                mask(1, (_, y, x) -> SHIFTED.has(5, y, x)),
                grid(1, 3, 0.7, 0.9));

        assertScore(2.8, 0.7391304);
    }

    @Test
    void givesTheValuesOfMonaiForTheAnnotatedSlicesAloneIfTheOthersAreIgnored() {
        var everySecond = new Unlabelled(Map.of(), mask(11, (z, _, _) -> z % 2 == 1));

        scorer.add("p", mask(11, TRUTH), everySecond, mask(11, SHIFTED), grid(11, 1.5, 0.7, 0.9));

        assertScore(3, 0.7359813);
    }

    @Test
    void givesTheValuesOfMonaiForOneVolumeThatHoldsAllCasesOfAPatientFarApart() {
        scorer.add("p", mask(DEPTH, TRUTH), Unlabelled.NONE, mask(DEPTH, SHIFTED), grid(DEPTH, 3, 0.7, 0.9));
        scorer.add("p", mask(DEPTH, TRUTH), Unlabelled.NONE, mask(DEPTH, STRAY), grid(DEPTH, 3, 0.7, 0.9));

        assertScore(7.7852426, 0.8119617);
    }

    @Test
    void measuresBetweenUnevenSlicesAtTheirPositions() {
        var grid = new VoxelCentres(new double[] {0, 1, 8}, new double[] {0}, new double[] {0}, LengthUnit.MILLIMETRES);

        scorer.add("p", Masks.labels(2, ".", "1", "."), Unlabelled.NONE, Masks.labels(2, ".", ".", "1"), grid);

        assertScore(7, 0);
    }

    @Test
    void countsADistanceOfExactlyTheToleranceAsNearDespiteARoundedSpacing() {
        var grid = new VoxelCentres(
                new double[] {0}, new double[] {0}, VoxelCentres.evenly(6, 0.4f), LengthUnit.MILLIMETRES);

        scorer.add("p", Masks.labels(2, "1....."), Unlabelled.NONE, Masks.labels(2, ".....1"), grid);

        assertScore(2, 1);
    }

    @Test
    void keepsAMissAndASpuriousFindingInTheMeansWithTheDiagonal() {
        LabelMap empty = Masks.labels(2, ".....", ".....", ".....", ".....");
        LabelMap lesion = Masks.labels(2, ".....", ".11..", ".....", ".....");

        addPicture("exact", lesion, lesion);
        addPicture("missed", lesion, empty);
        addPicture("missed too", lesion, empty);
        addPicture("spurious", empty, lesion);
        addPicture("healthy", empty, empty);

        // The diagonal of 3 x 4 pixels is 5, for three of four patients.
        assertThat(scorer.score().surface()).contains(new SurfaceScore(0.25, 3.75, LengthUnit.PIXELS, 2, 1));
        assertThat(scorer.patients().getLast().surface()).isEmpty();
    }

    @Test
    void givesAMissNoSurfaceDiceEvenIfTheImageIsSmallerThanTheTolerance() {
        addPicture("p", Masks.labels(2, "1."), Masks.labels(2, ".."));

        assertScore(1, 0);
    }

    @Test
    void findsTheOutlineBehindAnIgnoredRim() {
        var rim = new Unlabelled(Map.of(), Masks.labels(2, "1111....", "1..1....", "1111...."));
        LabelMap truth = Masks.labels(2, "........", ".11.....", "........");
        LabelMap found = Masks.labels(2, "1111....", "1111...1", "1111....");

        scorer.add("p", truth, rim, found, VoxelCentres.inPixels(1, 3, 8));

        // Only the right pixel has an annotated outside. The distances from the prediction are 0 and 5.
        assertScore(0.95 * 5, 2.0 / 3);
    }

    @Test
    void scoresAMaskThatFillsAllThatIsAnnotated() {
        var rim = new Unlabelled(Map.of(), Masks.labels(2, "111111", "1....1", "111111"));
        LabelMap truth = Masks.labels(2, "......", ".1111.", "......");
        LabelMap found = Masks.labels(2, "......", ".1....", "......");

        scorer.add("p", truth, rim, found, VoxelCentres.inPixels(1, 3, 6));

        // The distances from the truth are 0, 1, 2 and 3.
        assertScore(0.95 * 3, 0.8);
    }

    @Test
    void measuresARegionAsOneShapeAndSkipsAClassThatIsNotAnnotated() {
        Map<String, Set<Integer>> targets = new LinkedHashMap<>();
        targets.put("liver", Set.of(1));
        targets.put("tumour", Set.of(2));
        targets.put("whole", Set.of(1, 2));
        var organs = new SegmentationScorer(targets, 2);
        VoxelCentres grid = VoxelCentres.inPixels(1, 1, 4);

        organs.add("swapped", Masks.labels(3, "1..2"), Unlabelled.NONE, Masks.labels(3, "2..1"), grid);
        organs.add(
                "partial", Masks.labels(3, "1..1"), new Unlabelled(Map.of(2, 1), null), Masks.labels(3, "1..2"), grid);

        assertThat(organs.score().classes().values())
                .extracting(target -> target.surface().orElseThrow().hd95())
                .containsExactly(1.5, 3.0, 0.0);
        assertThat(organs.score().surface().orElseThrow().hd95()).isEqualTo(2.25);
    }

    @Test
    void survivesBeingStored() {
        addPicture("p", Masks.labels(2, "11...."), Masks.labels(2, "....1."));

        String stored = Json.MAPPER.writeValueAsString(scorer.score());

        assertThat(Json.MAPPER.readValue(stored, SegmentationScore.class)).isEqualTo(scorer.score());
    }

    @Test
    void readsAPatientThatWasStoredWithoutDistances() {
        PatientScore patient = Json.MAPPER.readValue("""
                {"targets": {"organ": {"pixels":
                  {"truePositive": 3, "falsePositive": 1, "falseNegative": 1, "trueNegative": 9}}}, "classes": 1}
                """, PatientScore.class);

        assertThat(patient.dice()).isEqualTo(0.75);
        assertThat(PatientScore.mean(List.of(patient)).surface()).isEmpty();
    }

    private void addPicture(String patient, LabelMap truth, LabelMap found) {
        scorer.add(patient, truth, Unlabelled.NONE, found, VoxelCentres.inPixels(1, truth.height(), truth.width()));
    }

    private void assertScore(double hd95, double dice) {
        SurfaceScore score = scorer.score().surface().orElseThrow();
        assertThat(score.hd95()).as("HD95").isCloseTo(hd95, within(1e-5));
        assertThat(score.dice()).as("surface Dice").isCloseTo(dice, within(1e-6));
    }

    private static VoxelCentres grid(int depth, double slice, double row, double column) {
        return new VoxelCentres(
                VoxelCentres.evenly(depth, slice),
                VoxelCentres.evenly(HEIGHT, row),
                VoxelCentres.evenly(WIDTH, column),
                LengthUnit.MILLIMETRES);
    }

    private static LabelMap mask(int depth, Shape shape) {
        return LabelMap.generate(
                depth * HEIGHT, WIDTH, 2, p -> shape.has(p / WIDTH / HEIGHT, p / WIDTH % HEIGHT, p % WIDTH) ? 1 : 0);
    }

    private static Shape ellipsoid(int cz, int cy, int cx, double rz, double ry, double rx) {
        return (z, y, x) -> Math.pow((z - cz) / rz, 2) + Math.pow((y - cy) / ry, 2) + Math.pow((x - cx) / rx, 2) <= 1;
    }

    private interface Shape {
        boolean has(int z, int y, int x);
    }
}

package org.asyndgan.imaging.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.asyndgan.imaging.image.Augmentation;
import org.asyndgan.imaging.image.RawImage;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.junit.jupiter.api.Test;

class OrientationEvidenceTest {

    private static final int SIDE = 40;

    private final SplittableRandom random = new SplittableRandom(3);

    /** What an image shows at a place, from -1 to 1. */
    private interface Scene {
        double at(double y, double x);
    }

    @Test
    void bodiesAllowOnlyMirroring() {
        assertThat(symmetryOf(60, (y, x) -> y * 0.4 + Math.abs(x))).isEqualTo(Augmentation.MIRROR);
    }

    /** Slices of a head at many heights: what is bright in front at one is bright in the back at another. */
    @Test
    void bodiesAreComparedWithSlicesOfTheSameHeight() {
        OrientationSurvey survey = new OrientationSurvey();
        for (int i = 0; i < 60; i++) {
            double sign = i % 2 == 0 ? 1 : -1;
            survey.add(
                    "patient " + i / 4,
                    OrientationSurvey.thumbnail(
                            image((y, x) -> sign * y - sign * 2 * Math.abs(x) + 3 * x * x * (y - 0.4))));
        }

        assertThat(OrientationEvidence.symmetryOf(List.of(survey.found()))).isEqualTo(Augmentation.MIRROR);
    }

    @Test
    void elongatedShapesAllowHalfRotations() {
        assertThat(symmetryOf(60, (y, x) -> y * y - x * x)).isEqualTo(Augmentation.FLIPS);
    }

    @Test
    void cellsAlsoAllowRotations() {
        assertThat(symmetryOf(60, (y, x) -> 0)).isEqualTo(Augmentation.DIHEDRAL);
        assertThat(DatasetSummary.of(DatasetFolder.open(Path.of("../../samples/nuclei")))
                        .profile()
                        .symmetry())
                .isEqualTo(Augmentation.DIHEDRAL);
    }

    /** Neighbouring slices are alike whichever way up they are. */
    @Test
    void imagesOfOnePatientAreNotEvidence() {
        OrientationSurvey survey = new OrientationSurvey();
        for (int i = 0; i < 20; i++) {
            survey.add("one", OrientationSurvey.thumbnail(image((y, x) -> y)));
        }

        assertThat(survey.found().images()).isZero();
        assertThat(OrientationEvidence.symmetryOf(List.of(survey.found()))).isEqualTo(Augmentation.DIHEDRAL);
    }

    @Test
    void fewImagesThatAgreeMayDoSoByChance() {
        assertThat(OrientationEvidence.symmetryOf(List.of(new OrientationEvidence(6, 5, 5))))
                .isEqualTo(Augmentation.DIHEDRAL);
        assertThat(OrientationEvidence.symmetryOf(List.of(new OrientationEvidence(60, 50, 50))))
                .isEqualTo(Augmentation.MIRROR);
    }

    @Test
    void aSubsetOfManyImagesIsEnough() {
        assertThat(symmetryOf(2000, (y, x) -> y)).isEqualTo(Augmentation.MIRROR);
    }

    private Augmentation symmetryOf(int images, Scene scene) {
        OrientationSurvey survey = new OrientationSurvey();
        for (int i = 0; i < images; i++) {
            survey.add("patient " + i, OrientationSurvey.thumbnail(image(scene)));
        }
        return OrientationEvidence.symmetryOf(List.of(survey.found()));
    }

    /** The scene overlaid with random blobs of equal brightness. */
    private RawImage image(Scene scene) {
        double phase = random.nextDouble(7);
        double turn = random.nextDouble(7);
        return RawImage.grey(SIDE, SIDE, 8, p -> {
            int row = p / SIDE;
            double y = 2.0 * row / SIDE - 1;
            double x = 2.0 * (p % SIDE) / SIDE - 1;
            double blobs = Math.sin(3 * (y * Math.cos(turn) + x * Math.sin(turn)) + phase);
            return (int) (128 + 50 * scene.at(y, x) + 50 * blobs);
        });
    }
}

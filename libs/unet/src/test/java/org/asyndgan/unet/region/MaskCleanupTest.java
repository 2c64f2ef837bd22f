package org.asyndgan.unet.region;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.asyndgan.unet.region.Drawing.REGULAR;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.FieldOfView;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.unet.region.Drawing.Cuboid;
import org.asyndgan.unet.region.TrainedRegion.Organ;
import org.asyndgan.unet.region.TrainedRegion.Span;
import org.junit.jupiter.api.Test;

/** A neck of 20 slices with a gland, a stem, a cord that leaves the first slice, and one lesion of a regular size. */
class MaskCleanupTest {

    private static final RunSettings RUN = Drawing.run(
            List.of("background", "gland", "stem", "cord", "spot"),
            REGULAR,
            REGULAR,
            REGULAR,
            "size=6~0 width=6~0 x=0.5~0.2 y=0.5~0.2");

    private static final Cuboid GLAND = new Cuboid(1, 8, 4, 4, 6, 6);
    private static final Cuboid STEM = new Cuboid(2, 12, 20, 14, 7, 4);
    private static final Cuboid CORD = new Cuboid(3, 0, 20, 14, 12, 4);
    private static final Drawing NECK = new Drawing(20, 32, GLAND, STEM, CORD, new Cuboid(4, 5, 5, 24, 2, 3));
    private static final TrainedRegion REGION = regionOf(RUN, NECK);

    /** The neck is in slices 30 to 49. */
    private static final Drawing WHOLE = whole(NECK);

    @Test
    void measuresTheRegionFromTheMeanOfTheOrgansCentres() {
        // Across the slices they are at 44, 62 and 24 mm of 80.
        Span span = REGION.spans().getFirst();

        assertThat(List.of(span.min(), span.from(), span.to(), span.max()))
                .containsExactly(-51.33, -43.33, 36.67, 44.67);
        assertThat(REGION.organs()).extracting(Organ::volume).containsExactly(3456.0, 1792.0, 3072.0);
        assertThat(REGION.organs()).extracting(Organ::passesFirstSlice).containsExactly(false, false, true);
        assertThat(REGION.organs()).noneMatch(Organ::passesLastSlice).allMatch(Organ::isOnePiece);
    }

    @Test
    void onlyATubeLeavesTheRegion() {
        List<CaseMask> masks = new ArrayList<>(Collections.nCopies(
                3, NECK.with(new Cuboid(2, 19, 20, 14, 1, 4)).mask()));
        masks.addAll(Collections.nCopies(3, new Drawing(20, 32, GLAND, STEM, new Cuboid(3, 1, 20, 14, 11, 4)).mask()));

        List<Organ> organs = RegionSurvey.of(RUN, () -> masks).orElseThrow().organs();

        assertThat(organs.get(1).passesLastSlice()).isFalse();
        assertThat(organs.get(2).passesFirstSlice()).isTrue();
    }

    @Test
    void paddingIsNoPartOfTheRegion() {
        CaseMask padded = NECK.mask().within(FieldOfView.whole(32, 26));

        assertThat(RegionSurvey.of(RUN, () -> Collections.nCopies(5, padded))
                        .orElseThrow()
                        .spans()
                        .get(2)
                        .length())
                .isCloseTo(52, within(0.01));
    }

    @Test
    void fewerThanFiveVolumesGiveNoRegion() {
        assertThat(RegionSurvey.of(RUN, () -> Collections.nCopies(4, NECK.mask())))
                .isEqualTo(Optional.empty());
    }

    @Test
    void removesSpecksFromACroppedScan() {
        assertThat(NECK.with(new Cuboid(1, 8, 11, 4, 1, 1), new Cuboid(3, 3, 2, 28, 1, 2))
                        .cleaned(REGION)
                        .mask())
                .isEqualTo(NECK.stacked());
    }

    @Test
    void keepsThePieceAtAnOrgansPlaceAndNotTheLargest() {
        var found =
                (RegionMask.Found) WHOLE.with(new Cuboid(1, 3, 30, 40, 12, 9)).cleaned(REGION);

        assertThat(found.mask()).isEqualTo(WHOLE.stacked());
        assertThat(found.displaced()).containsExactly(1);
        assertThat(found.place()).extracting(span -> Math.round(span.from())).containsExactly(120L, 20L, 40L);
    }

    @Test
    void keepsBothHalvesOfAnOrganThatLacksASlice() {
        var split = new Drawing(20, 32, new Cuboid(1, 8, 4, 4, 3, 6), new Cuboid(1, 12, 4, 4, 2, 6), STEM, CORD);

        assertThat(split.cleaned(REGION).mask()).isEqualTo(split.stacked());
    }

    @Test
    void cutsAnOrganThatRunsOnWhereTheRegionEnds() {
        var found = (RegionMask.Found)
                whole(NECK.with(new Cuboid(2, 19, 20, 14, 15, 4))).cleaned(REGION);

        assertThat(found.mask())
                .isEqualTo(whole(NECK.with(new Cuboid(2, 19, 20, 14, 1, 4))).stacked());
        assertThat(found.cut()).containsExactly(2);
    }

    @Test
    void cutsNothingInAScanOfTheUsualLength() {
        Drawing shifted = NECK.with(new Cuboid(2, 19, 20, 14, 5, 4)).placed(20, 32, -4, 0, 0);

        assertThat(shifted.cleaned(REGION))
                .isInstanceOf(RegionMask.Found.class)
                .extracting(RegionMask::mask)
                .isEqualTo(shifted.stacked());
    }

    @Test
    void followsATubeThatLeavesTheRegion() {
        Drawing longer = whole(NECK.with(new Cuboid(3, -6, 21, 14, 3, 3), new Cuboid(3, -10, 23, 14, 1, 2)));

        var found =
                (RegionMask.Found) longer.with(new Cuboid(3, 28, 30, 46, 1, 1)).cleaned(REGION);

        assertThat(found.mask()).isEqualTo(longer.stacked());
        assertThat(found.outside()).containsExactly(3);
    }

    @Test
    void aLesionThatIsSingleInEveryTrainingMaskKeepsAllItsPieces() {
        Drawing lesions = WHOLE.with(new Cuboid(4, 40, 35, 22, 1, 1), new Cuboid(4, 2, 2, 2, 2, 2));

        var found = (RegionMask.Found) lesions.cleaned(REGION);

        assertThat(found.mask()).isEqualTo(lesions.stacked());
        assertThat(found.outside()).containsExactly(3, 4);
    }

    @Test
    void oneTrainingMaskWithASecondPieceKeepsAllPiecesInTheRegion() {
        List<CaseMask> masks = new ArrayList<>(Collections.nCopies(30, NECK.mask()));
        masks.add(NECK.with(new Cuboid(1, 2, 14, 26, 1, 2)).mask());
        Drawing two = whole(NECK.with(new Cuboid(1, 16, 2, 26, 1, 1)));

        RegionMask cleaned = two.with(new Cuboid(1, 3, 30, 40, 2, 2))
                .cleaned(RegionSurvey.of(RUN, () -> masks).orElseThrow());

        assertThat(cleaned.mask()).isEqualTo(two.stacked());
    }

    @Test
    void aPairInOneClassKeepsAShrunkenPartner() {
        Drawing shrunken = NECK.with(new Cuboid(1, 10, 12, 24, 2, 2));

        assertThat(shrunken.cleaned(regionOf(RUN, NECK.with(new Cuboid(1, 8, 10, 22, 6, 6)))))
                .isInstanceOf(RegionMask.Found.class)
                .extracting(RegionMask::mask)
                .isEqualTo(shrunken.stacked());
    }

    @Test
    void theOnlyOrganKeepsEveryPieceThatCouldBeIt() {
        var rivals = new Drawing(70, 64, GLAND, new Cuboid(1, 40, 40, 40, 8, 8));

        assertThat(rivals.with(new Cuboid(1, 60, 2, 2, 2, 2))
                        .cleaned(regionOf(RUN.with("generator.organs", List.of(1)), NECK))
                        .mask())
                .isEqualTo(rivals.stacked());
    }

    @Test
    void organsInAnotherArrangementAreNotTheRegion() {
        var scattered = new Drawing(70, 64, GLAND, new Cuboid(2, 60, 20, 14, 7, 4), new Cuboid(3, 30, 50, 50, 12, 4));

        assertThat(scattered.cleaned(REGION)).isEqualTo(new RegionMask.Missed(scattered.stacked(), true));
        assertThat(new Drawing(20, 32).cleaned(REGION))
                .isEqualTo(new RegionMask.Missed(new Drawing(20, 32).stacked(), false));
    }

    private static Drawing whole(Drawing neck) {
        return neck.placed(70, 64, 30, 10, 20);
    }

    private static TrainedRegion regionOf(RunSettings run, Drawing usual) {
        return RegionSurvey.of(run, () -> Collections.nCopies(5, usual.mask())).orElseThrow();
    }
}

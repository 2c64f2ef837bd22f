package org.asyndgan.generator.algorithm.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.fixture.FakeDenoiser;
import org.asyndgan.fixture.WatchedNetwork;
import org.asyndgan.imaging.image.BodyMask;
import org.asyndgan.imaging.image.CaseMask;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.networks.RunNetworks;
import org.asyndgan.nn.diffusion.NoiseSchedule;
import org.asyndgan.nn.network.Network;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A grey body on black nearly fills slices of 64 x 64 mm, so a pixel of the draft has 4 mm. */
class CaseDraftsTest {

    private static final double CONTRAST = 0.6;

    @RegisterExtension
    static final FakeDenoiser DENOISER = new FakeDenoiser(CONTRAST);

    private static final int SIDE = 64;
    private static final int LESION = 2;
    private static final RunSettings RUN = RunSettings.DEFAULT
            .with(Map.of("image.size", SIDE, "draft.size", 16, "generator.width", 4, "image.body", true))
            .with(Map.of("image.plane", "AXIAL", "image.spacing", 1.0, "image.sliceSpacing", 1.0));
    private static final Style STYLE =
            new Style(new SiteId("east"), true, new DraftStyle(0, 1, List.of(-1f, 0f), true, true, true, false));

    private static final LabelMap AIR = LabelMap.generate(SIDE, SIDE, 3, p -> 0);
    private static final LabelMap HEALTHY = LabelMap.generate(SIDE, SIDE, 3, p -> isIn(p, 2, 62) ? BodyMask.BODY : 0);
    private static final LabelMap ILL = LabelMap.generate(SIDE, SIDE, 3, p -> isIn(p, 16, 32) ? LESION : HEALTHY.at(p));

    private final DraftNetworks networks = DraftNetworks.open(RUN).orElseThrow();

    @AfterEach
    void closeNetworks() {
        networks.close();
    }

    @Test
    void samplesThinSlicesAboutOnePixelOfTheDraftApartAndInterpolatesTheOthers() {
        List<Integer> sampled = sampled(drafts(RUN, 40, z -> HEALTHY).tied());

        assertThat(sampled).hasSizeBetween(10, 12);
        assertThat(IntStream.range(1, sampled.size()).map(i -> sampled.get(i) - sampled.get(i - 1)))
                .allMatch(gap -> gap <= 4);
    }

    @Test
    void samplesEveryThickSlice() {
        assertThat(sampled(drafts(RUN.with("image.sliceSpacing", 5.0), 6, z -> HEALTHY)
                        .tied()))
                .hasSize(6);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 8, 9, 10, 11, 19})
    void givesALesionOfOneThinSliceItsFullContrast(int slice) {
        List<Draft> drafts = drafts(RUN, 20, z -> z == slice ? ILL : HEALTHY).tied();

        // The lesion covers the rows and columns 4 to 7 of the draft.
        FloatTensor image = drafts.get(slice).image();
        assertThat(mean(image, 4) - mean(image, 9)).isCloseTo(CONTRAST, within(0.1));
    }

    @Test
    void tiesNeighbouringSlicesTogether() {
        CaseDrafts drafts = drafts(RUN.with("image.sliceSpacing", 4.0), 12, z -> HEALTHY);

        assertThat(roughness(drafts.tied())).isPositive().isLessThan(0.98 * roughness(drafts.untied()));
    }

    @Test
    void showsOnlyASmallBodyUnlessTheSiteWithholdsTheSliceOrder() {
        LabelMap small = LabelMap.generate(SIDE, SIDE, 3, p -> isIn(p, 8, 32) ? BodyMask.BODY : 0);
        var unordered = new Style(STYLE.site(), true, new DraftStyle(0, 1, List.of(-1f, 0f), true, true, false, false));
        var whole = new CaseDrafts(
                RUN,
                networks,
                NoiseSchedule.DEFAULT,
                unordered,
                CaseMask.generate(2, z -> small),
                new Seed(1),
                Steering.NONE);

        assertThat(drafts(RUN, 2, z -> small).tied().get(0).grid().box().width())
                .isBetween(24, 40);
        assertThat(whole.tied().get(0).grid().box().width()).isEqualTo(SIDE);
    }

    /** A sampled slice has its own noise, and pulls at its neighbours, so an empty one would change the drafts. */
    @Test
    void emptySlicesAroundABodyAreNotSampled() {
        List<Draft> alone = List.copyOf(drafts(RUN, 9, z -> HEALTHY).tied());

        List<Draft> inAir =
                drafts(RUN, 30, z -> z >= 7 && z < 16 ? HEALTHY : AIR).tied();

        assertThat(inAir.subList(7, 16)).isEqualTo(alone);
    }

    @Test
    void emptySlicesAreBlackAndReachNeitherTheUpscalerNorTheRefiner() {
        RunSettings thick = RUN.with("image.sliceSpacing", 5.0);
        List<FloatTensor> upscaled = new ArrayList<>();
        List<FloatTensor> refined = new ArrayList<>();
        var watched = new DraftNetworks(networks.denoiser(), new WatchedNetwork(networks.upscaler(), upscaled::add));
        try (Network refiner =
                new WatchedNetwork(new RunNetworks(thick).generator().open(0), refined::add)) {
            var renderer = new CaseRenderer(thick, refiner, Optional.of(watched), NoiseSchedule.DEFAULT);

            List<TrainingSample> slices =
                    renderer.render(CaseMask.generate(7, z -> z == 1 || z == 4 ? ILL : AIR), STYLE, new Seed(1));
            renderer.render(CaseMask.generate(3, z -> AIR), STYLE, new Seed(1));

            assertThat(upscaled).hasSize(2);
            assertThat(refined).hasSize(2 * refiner.inputNames().size());
            assertThat(IntStream.range(0, 7)
                            .filter(z -> slices.get(z).image().equals(FloatTensor.generate(i -> -1, 1, SIDE, SIDE))))
                    .containsExactly(0, 2, 3, 5, 6);
        }
    }

    private CaseDrafts drafts(RunSettings run, int depth, IntFunction<LabelMap> slice) {
        return new CaseDrafts(
                run,
                networks,
                NoiseSchedule.DEFAULT,
                STYLE,
                CaseMask.generate(depth, slice),
                new Seed(1),
                Steering.NONE);
    }

    /** The slices that are not the mean of their two neighbours, as interpolated ones are. */
    private static List<Integer> sampled(List<Draft> lazy) {
        List<FloatTensor> images = lazy.stream().map(Draft::image).toList();
        return IntStream.range(0, images.size())
                .filter(z -> z == 0
                        || z == images.size() - 1
                        || images.get(z - 1)
                                        .plus(1, images.get(z + 1))
                                        .plus(-2, images.get(z))
                                        .norm()
                                > 1e-4)
                .boxed()
                .toList();
    }

    private static double roughness(List<Draft> drafts) {
        return IntStream.range(1, drafts.size())
                .mapToDouble(z -> drafts.get(z - 1)
                        .image()
                        .plus(-1, drafts.get(z).image())
                        .norm())
                .sum();
    }

    /** The mean of 4 x 4 pixels of a draft, from this row and column on. */
    private static double mean(FloatTensor draft, int first) {
        return IntStream.range(0, 16)
                .mapToDouble(i -> draft.at((first + i / 4) * 16 + first + i % 4))
                .average()
                .orElseThrow();
    }

    private static boolean isIn(int p, int from, int to) {
        return p / SIDE >= from && p / SIDE < to && p % SIDE >= from && p % SIDE < to;
    }
}

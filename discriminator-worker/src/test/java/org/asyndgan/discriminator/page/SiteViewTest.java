package org.asyndgan.discriminator.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.base.Seed;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.prepared.SiteDataset;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.protocol.BatchId;
import org.asyndgan.protocol.GeneratorVersion;
import org.asyndgan.protocol.MaskUse;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SyntheticBatch;
import org.junit.jupiter.api.Test;

class SiteViewTest {

    private static final Instant NOW = Instant.parse("2026-11-01T10:00:00Z");
    private static final int SIDE = 16;

    private final SiteView view = new SiteView();
    private static final RunSettings RUN = RunSettings.DEFAULT.with("image.size", SIDE);

    private final SharedMasks masks = masks();

    @Test
    void showsTheLatestBatchAndCountsRefusals() {
        opened();
        answer(1, 4);
        answer(2, 4);
        view.refused();

        SiteView.Summary summary = view.summary(NOW);
        assertThat(summary.refused()).isEqualTo(1);
        assertThat(summary.judged().number()).isEqualTo(2);
        assertThat(summary.judged().rows()).containsExactly(0, 1, 2, 3);
        assertThat(view.series().series().get("discriminatorLoss").last()).containsExactly(null, 0.02f, 0.02f);
    }

    @Test
    void keepsItsCurvesOverAReconnectionButNotIntoAnotherRun() {
        opened();
        answer(1, 1);
        opened();
        assertThat(view.summary(NOW).judged().number()).isEqualTo(1);

        opened("second");

        assertThat(view.summary(NOW).seriesNames()).isEmpty();
        assertThat(view.image(1, 0)).isEmpty();
    }

    @Test
    void keepsBatchesAnnouncedToPagesAndFewOthers() {
        opened();
        answer(1, 2);
        view.summary(NOW);
        for (int number = 2; number <= 1 + Gallery.PINNED; number++) {
            answer(number, 2);
            view.summary(NOW);
        }
        answer(1000, 2);

        long latest = 1 + Gallery.PINNED;
        assertThat(view.image(latest, 1)).isPresent();
        assertThat(view.image(latest, 2)).isEmpty();
        assertThat(view.image(1000, 1)).as("no page knows of it").isEmpty();
    }

    @Test
    void keepsAGalleryOfTheWholeRunWithinItsBound() {
        opened();
        for (int number = 1; number <= 5000; number++) {
            answer(number, 3);
        }

        List<SiteView.Judged> gallery = view.summary(NOW).gallery();
        assertThat(gallery).hasSizeBetween(Gallery.MAX_COUNT / 2, Gallery.MAX_COUNT);
        assertThat(gallery.get(0).number()).isLessThan(500);
        assertThat(gallery.getLast().number()).isGreaterThan(4500);
        assertThat(gallery)
                .allSatisfy(one ->
                        assertThat(view.image(one.number(), one.rows().get(0))).isPresent());
    }

    @Test
    void findsTheRealImageThatASyntheticOneRepeats() {
        opened();
        String third = masks.ids().get(2);
        TrainingSample turned = masks.sample(new MaskUse(third, 3));

        TrainingSample nearest = view.real()
                .orElseThrow()
                .nearest(new ScoredImage(new MaskUse(masks.ids().get(0), 3), turned.image()));

        assertThat(nearest.image()).isEqualTo(turned.image());
    }

    private void opened() {
        opened("nuclei");
    }

    private void opened(String name) {
        view.opened(RUN.with("name", name), masks, 10, false, "");
    }

    private void answer(int number, int size) {
        List<MaskUse> uses = new java.util.ArrayList<>();
        for (int row = 0; row < size; row++) {
            uses.add(new MaskUse(masks.ids().get(row % masks.count()), 0));
        }
        view.answered(
                new SyntheticBatch(
                        new BatchId(new SiteId("mercy"), number),
                        new GeneratorVersion(1, number),
                        uses,
                        FloatTensor.zeros(size, 1, SIDE, SIDE)),
                number,
                Map.of("discriminatorLoss", 0.02),
                NOW);
    }

    private static SharedMasks masks() {
        List<TrainingSample> samples = new java.util.ArrayList<>();
        for (int sample = 0; sample < 4; sample++) {
            float[] pixels = new float[SIDE * SIDE];
            for (int i = 0; i < pixels.length; i++) {
                pixels[i] = i / SIDE < 4 * (sample + 1) ? 0.5f : -1 + i % SIDE / 16f;
            }
            samples.add(new TrainingSample(
                    FloatTensor.of(pixels, 1, SIDE, SIDE), LabelMap.of(SIDE, SIDE, 2, new byte[SIDE * SIDE])));
        }
        return new SharedMasks(
                new SiteId("mercy"),
                SiteDataset.of("mercy", DatasetSettings.resized(SIDE, Modality.GREY), samples),
                "a secret of the test".getBytes(StandardCharsets.UTF_8),
                RUN,
                new Seed(1));
    }
}

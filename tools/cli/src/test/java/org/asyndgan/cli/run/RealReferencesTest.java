package org.asyndgan.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import javax.imageio.ImageIO;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.cli.plan.LocalData;
import org.asyndgan.discriminator.algorithm.outgoing.SharedMasks;
import org.asyndgan.discriminator.algorithm.secret.SimulatedSecret;
import org.asyndgan.imaging.dataset.DatasetFolder;
import org.asyndgan.imaging.dataset.Fit;
import org.asyndgan.imaging.dataset.SiteFolder;
import org.asyndgan.imaging.dataset.TrainingSample;
import org.asyndgan.imaging.image.Dihedral;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.inspect.Inspection;
import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.SharedMask;
import org.asyndgan.protocol.SiteId;
import org.asyndgan.protocol.SiteShare;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RealReferencesTest {

    private static final int SIDE = 16;
    private static final RunSettings RUN = RunSettings.DEFAULT.with("image.size", SIDE);

    @TempDir
    Path folder;

    /** Non-square images are padded or cropped; the crops depend on the seed and the site. */
    @ParameterizedTest
    @EnumSource(Fit.class)
    void findsEachImageOfASiteAfterItWasMirroredAndDimmed(Fit fit) throws IOException {
        writeCases("mercy", 3);
        writeCases("north", 3);
        LocalData data = data();
        RunSettings run = RUN.with("image.fit", fit).with("image.views", 2);
        RealReferences partners = load(data, run);

        for (SiteFolder site : data.sites()) {
            byte[] secret = SimulatedSecret.of(run.seed(), new SiteId(site.name()));
            SharedMasks masks = SharedMasks.of(run, data.load(site, run), secret);
            for (SharedMask mask : masks.all()) {
                FloatTensor mirrored =
                        new Dihedral(1).of(masks.clearedSample(mask.id()).image());
                RealReferences.Partner partner = partners.nearest(mirrored.times(0.9));
                assertThat(partner.site()).isEqualTo(site.name());
                assertThat(partner.sample().image()).isEqualTo(mirrored);
            }
        }
    }

    @Test
    void includesASiteOfOneImageBesideALargeOne() throws IOException {
        writeCases("mercy", 1);
        writeCases("north", 20);
        RealReferences partners = load(data(), RUN);

        var shares = Map.of(
                new SiteId("left-out"),
                new SiteShare(0.5, 0, 0, 0),
                new SiteId("mercy"),
                new SiteShare(0.1, 0, 0, 1.0 / partners.samples().size()),
                new SiteId("north"),
                new SiteShare(0.4, 0, 0, 1 - 1.0 / partners.samples().size()));

        assertThat(RealReferences.partsOf(partners.samples(), shares))
                .hasSize(2)
                .allSatisfy((site, part) ->
                        assertThat(part).isEqualTo(partners.bySite().get(site.slug())));
        assertThat(partners.picturesBySite(partners.samples(), shares, RUN))
                .containsSubsequence("site mercy", "from mercy", "site north", "from north");
    }

    @Test
    void prefersExamplesWhoseMasksAreNotEmpty() throws IOException {
        writeCases("mercy", 32);
        RealReferences partners = load(data(), RUN);
        List<TrainingSample> synthetic = new ArrayList<>(partners.samples());
        var empty = new TrainingSample(synthetic.get(0).image(), LabelMap.of(SIDE, SIDE, 2, new byte[SIDE * SIDE]));
        for (int i = 0; i < synthetic.size(); i += 2) {
            synthetic.set(i, empty);
        }

        assertThat(RealReferences.examplesOf(synthetic, 8)).hasSize(8).doesNotContain(empty);
    }

    private LocalData data() {
        DatasetFolder files = DatasetFolder.open(folder);
        DatasetSummary summary = DatasetSummary.of(files);
        return new LocalData(files, summary, Inspection.of(files, summary));
    }

    /** Noise, whose windows are all different. */
    private void writeCases(String site, int cases) throws IOException {
        SplittableRandom random = new SplittableRandom(site.hashCode());
        for (int index = 0; index < cases; index++) {
            BufferedImage image = new BufferedImage(2 * SIDE, 3 * SIDE, BufferedImage.TYPE_BYTE_GRAY);
            BufferedImage labels = new BufferedImage(2 * SIDE, 3 * SIDE, BufferedImage.TYPE_BYTE_GRAY);
            for (int y = 0; y < 3 * SIDE; y++) {
                for (int x = 0; x < 2 * SIDE; x++) {
                    image.getRaster().setSample(x, y, 0, random.nextInt(256));
                    labels.getRaster().setSample(x, y, 0, random.nextBoolean() ? 255 : 0);
                }
            }
            for (var one : Map.of("images", image, "labels", labels).entrySet()) {
                Path file = folder.resolve(site).resolve(one.getKey()).resolve(index + ".png");
                Files.createDirectories(file.getParent());
                assertThat(ImageIO.write(one.getValue(), "png", file.toFile())).isTrue();
            }
        }
    }

    private static RealReferences load(LocalData data, RunSettings run) {
        return RealReferences.of(
                data.sites().stream().map(site -> data.load(site, run)).toList(), run);
    }
}

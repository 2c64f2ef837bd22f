package org.asyndgan.imaging.prepared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.asyndgan.base.CodedException;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Crop;
import org.asyndgan.imaging.image.LabelMap;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.labels.ClassTable;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.scan.DatasetSettings;
import org.asyndgan.imaging.scan.Fit;
import org.asyndgan.imaging.scan.Modality;
import org.asyndgan.imaging.volume.Plane;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteDatasetTest {

    static final ClassTable TABLE = new ClassTable(List.of(0, 255));
    static final DatasetSettings PLAIN = settings(8, Fit.CROP, "grey:none");

    @TempDir
    Path root;

    @Nested
    class OfEightByTwelvePixels {

        // Image: column number times 20, so a window shows where it lies; label: 255 in column 5.
        @BeforeEach
        void writeFiveCases() {
            int[] image = new int[96];
            int[] label = new int[96];
            Arrays.setAll(image, p -> p % 12 * 20);
            Arrays.setAll(label, p -> p % 12 == 5 ? 255 : 0);
            for (int i = 0; i < 5; i++) {
                TestImages.grey(root.resolve("images/" + i + ".png"), 12, image);
                TestImages.grey(root.resolve("labels/" + i + ".png"), 12, label);
            }
            TestImages.text(
                    root.resolve("manifest.csv"),
                    "file,split",
                    "0.png,train",
                    "1.png,train",
                    "2.png,train",
                    "3.png,train",
                    "4.png,test");
        }

        @Test
        void cropsImageAndLabelsTogether() {
            SiteDataset site = load(PLAIN);

            for (long seed = 0; seed < 20; seed++) {
                TrainingSample example = site.sample(0, seed);
                for (int p = 0; p < 64; p++) {
                    // Column 5 holds 100, which is 100 / 127.5 - 1.
                    boolean isColumn5 = Math.abs(example.image().at(p) - (100 / 127.5 - 1)) < 1e-4;
                    assertThat(example.labels().at(p) == 1)
                            .as("seed %d, pixel %d", seed, p)
                            .isEqualTo(isColumn5);
                }
            }
        }

        @Test
        void returnsTheSameSampleForTheSameSeed() {
            assertThat(load(PLAIN).sample(2, 7)).isEqualTo(load(PLAIN).sample(2, 7));
        }

        @Test
        void separatesValidationFromTrainingAndTestCases() throws IOException {
            Files.writeString(
                    root.resolve("manifest.csv"),
                    "file,split\n0.png,train\n1.png,Validation\n2.png,val\n3.png,test\n4.png,train\n");

            SiteDataset site = load(PLAIN);

            assertThat(site.trainSize()).isEqualTo(2);
            assertThat(site.testSamples()).hasSize(2);
            // Two windows of 8 x 8 cover an image of 8 x 12.
            assertThat(site.validationSamples()).hasSize(4);
        }

        @Test
        void returnsAMaskWithoutItsImage() {
            SiteDataset site = load(PLAIN);

            for (long seed = 0; seed < 20; seed++) {
                LabelMap labels = site.sample(1, seed).labels();
                assertThat(site.mask(1, seed, Crop.whole(labels))).isEqualTo(labels);
            }
        }

        @Test
        void samplesEveryCrop() {
            SiteDataset site = load(PLAIN);
            Set<FloatTensor> seen = new HashSet<>();
            for (long seed = 0; seed < 500; seed++) {
                seen.add(site.sample(0, seed).image());
            }

            // 5 crops along the longer side.
            assertThat(seen).hasSize(5);
        }

        @Test
        void testsOnTheFewestWindowsThatCoverAnImage() {
            List<TrainingSample> samples = load(PLAIN).testSamples();

            // 12 columns take two windows of 8, at 0 and 4: the first begins with 0, the second with 80.
            assertThat(samples).extracting(SiteDatasetTest::firstSample).containsExactly(0L, 80L);
        }

        @Test
        void scalesTheLongerSideWithResize() {
            TestImages.grey(root.resolve("images/4.png"), 32, new int[32 * 16]);
            TestImages.grey(root.resolve("labels/4.png"), 32, new int[32 * 16]);

            // 16 x 32 pixels become 4 x 8, which one tile covers.
            assertThat(load(settings(8, Fit.RESIZE, "grey")).testSamples()).hasSize(1);
        }

        @Test
        void repeatsGreyInThreeChannelsIfTheRunIsInColour() {
            SiteDataset site = load(settings(8, Fit.CROP, "R:none", "G:none", "B:none"));

            FloatTensor image = site.sample(0, 0).image();
            assertThat(image.shape()).containsExactly(3, 8, 8);
            assertThat(image.rows(0, 1)).isEqualTo(image.rows(2, 3));
        }
    }

    @Nested
    class Refuses {

        @Test
        void anUnknownLabelValue() {
            int[] label = new int[64];
            label[3] = 128;
            TestImages.grey(root.resolve("images/a.png"), 8, new int[64]);
            TestImages.grey(root.resolve("labels/a.png"), 8, label);

            refused(
                    () -> load(PLAIN),
                    "Label " + root.resolve("labels/a.png")
                            + " contains the value 128, which is not among the run's label"
                            + " values 0, 255. Map it to one of them with --label-map 128=VALUE, or train a run whose"
                            + " --image-labels include it. (ADG-207)");
        }

        @Test
        void anImageAndLabelOfDifferentSizes() {
            TestImages.grey(root.resolve("images/a.png"), 8, new int[64]);
            TestImages.grey(root.resolve("labels/a.png"), 8, new int[72]);

            refused(
                    () -> load(PLAIN),
                    "Image " + root.resolve("images/a.png") + " is 8 x 8 pixels, but its label "
                            + root.resolve("labels/a.png")
                            + " is 8 x 9. Export both at the same size. (ADG-205)");
        }

        @Test
        void aHugeLabelBeforeDecodingIt() throws IOException {
            TestImages.site(root, 1);
            Path label = root.resolve("labels/00.png");
            byte[] png = Files.readAllBytes(label);
            ByteBuffer.wrap(png).putInt(16, 16_000).putInt(20, 16_000); // width and height in IHDR
            Files.write(label, png);

            refused(
                    () -> load(PLAIN),
                    "Image " + root.resolve("images/00.png") + " is 8 x 8 pixels, but its label " + label
                            + " is 16000 x 16000. Export both at the same size. (ADG-205)");
        }

        @Test
        void colourIfTheRunIsGrey() {
            int[] colour = new int[192];
            colour[0] = 9;
            TestImages.rgb(root.resolve("images/a.png"), 8, colour);
            TestImages.grey(root.resolve("labels/a.png"), 8, new int[64]);

            assertThatThrownBy(() -> load(PLAIN)).hasMessageContainingAll("a.png", "--image-channels R,G,B", "ADG-210");
        }

        @Test
        void anUnreadableImage() {
            TestImages.site(root, 1);
            TestImages.text(root.resolve("images/00.png"), "gone");

            refused(
                    () -> load(PLAIN),
                    "File " + root.resolve("images/00.png")
                            + " cannot be read: it is not a PNG, TIFF, JPEG, BMP or GIF. Save it again"
                            + " as PNG, TIFF or JPEG with 8 or 16 bits per sample. (ADG-206)");
        }

        private void refused(ThrowingCallable call, String message) {
            assertThatThrownBy(call).isInstanceOf(CodedException.class).hasMessage(message);
        }
    }

    @Test
    void keepsThinMarksOfALabelWhenItShrinks() {
        int[] label = new int[32 * 32];
        // Two of the 16 source pixels under an output pixel: an eighth, below a quarter, so noise.
        label[0] = 255;
        label[1] = 255;
        // Four of 16: kept.
        for (int p : new int[] {20 * 32 + 20, 20 * 32 + 21, 21 * 32 + 20, 21 * 32 + 21}) {
            label[p] = 255;
        }
        TestImages.grey(root.resolve("images/a.png"), 32, new int[1024]);
        TestImages.grey(root.resolve("labels/a.png"), 32, label);

        LabelMap mask = load(settings(8, Fit.RESIZE, "grey:none")).sample(0, 0).labels();

        assertThat(mask.histogram()).containsExactly(63, 1);
        assertThat(mask.at(5 * 8 + 5)).isEqualTo(1);
    }

    private static long firstSample(TrainingSample example) {
        return Math.round((example.image().at(0) + 1) * 127.5);
    }

    @Test
    void estimatesItsHeapUsage() {
        TestImages.site(root, 3);
        SiteFolder folder = SiteFolder.open(root);

        // Stored: 3 cases of 64 pixels at 2 + 1 bytes. While reading one: twice 64 values, and 8 bytes per label pixel.
        assertThat(CaseMemory.of(folder, PLAIN)).isEqualTo(new CaseMemory(3 * 64 * 3, 2 * 64 + 8 * 64));
        // At 16 pixels per side the stored cases are four times as large.
        DatasetSettings scaled = settings(16, Fit.RESIZE, "grey:none");
        assertThat(CaseMemory.of(folder, scaled)).isEqualTo(new CaseMemory(3 * 256 * 3, 2 * 64 + 8 * 64));
    }

    private SiteDataset load(DatasetSettings settings) {
        return Preparation.of(SiteFolder.open(root), TABLE, settings).onHeap();
    }

    @Test
    void padsAnImageSmallerThanTheCrop() {
        TestImages.site(root, 1);

        TrainingSample sample = load(settings(16, Fit.CROP, "grey:none")).sample(0, 0);

        // The mark at row 1, column 1 moves by the margin of 4 pixels.
        assertThat(sample.labels().histogram()).containsExactly(255, 1);
        assertThat(sample.labels().at(5 * 16 + 5)).isEqualTo(1);
        assertThat(sample.image().at(5 * 16 + 5)).isPositive();
        assertThat(sample.image().at(0)).isEqualTo(-1);
    }

    static DatasetSettings settings(int size, Fit fit, String... channels) {
        return DatasetSettings.of(
                size, fit, 0, Arrays.stream(channels).map(Modality::parse).toList(), 0, Plane.NONE);
    }
}

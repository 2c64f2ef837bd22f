package org.asyndgan.imaging.labels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriter;
import org.asyndgan.imaging.file.ImageDecoder;
import org.asyndgan.imaging.file.TiffBytes;
import org.asyndgan.imaging.inspect.DatasetSummary;
import org.asyndgan.imaging.layout.DatasetFolder;
import org.asyndgan.imaging.layout.SiteFolder;
import org.asyndgan.imaging.prepared.ImageFileTest;
import org.asyndgan.imaging.prepared.TestImages;
import org.asyndgan.imaging.problem.DatasetException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LabelReaderTest {

    // The palette of PASCAL VOC at 0, 1 and 7: black, maroon, and a grey; 2 to 6 are coloured too.
    private static final int[] VOC = {0, 0x800000, 0x008000, 0x808000, 0x000080, 0x800080, 0x008080, 0x808080};

    @TempDir
    private Path root;

    @Test
    void keepsTheIndicesOfAllFilesIfThePaletteHasColours() {
        writeCase("a", TestImages.indexed(2, VOC, 0, 1, 7, 7));
        writeCase("b", TestImages.indexed(2, VOC, 0, 0, 7, 7));

        DatasetSummary.Site site = summary(LabelMapping.NONE);

        assertThat(site.labelValues()).containsExactly(0, 1, 7);
        assertThat(site.notes()).containsExactly("labels are read as palette indices");
    }

    @Test
    void keepsIndicesAlsoIfTheFirstFileHasNoColour() {
        writeCase("a", TestImages.indexed(2, new int[] {0, 0, 0xFFFFFF}, 0, 0, 2, 2));
        writeCase("b", TestImages.indexed(2, new int[] {0, 0xFF0000, 0xFFFFFF}, 0, 1, 2, 2));

        assertThat(summary(LabelMapping.NONE).labelValues()).containsExactly(0, 1, 2);
    }

    @Test
    void readsGreyPalettesAsGreyValues() {
        // Index 0 is white, 1 black, as converters from GIF write.
        writeCase("a", TestImages.indexed(2, new int[] {0xFFFFFF, 0}, 1, 1, 1, 0));

        DatasetSummary.Site site = summary(LabelMapping.NONE);

        assertThat(site.labelValues()).containsExactly(0, 255);
        assertThat(site.foreground()).isEqualTo(0.25);
    }

    @Test
    void refusesPalettesThatShowAnIndexInTwoColours() {
        writeCase("a", TestImages.indexed(2, new int[] {0, 0xFF0000, 0x00FF00}, 0, 1, 0, 0));
        writeCase("b", TestImages.indexed(2, new int[] {0, 0x00FF00, 0xFF0000}, 0, 0, 1, 0));

        refused("Label " + label("b") + " shows index 1 of its palette as #00ff00, but " + label("a")
                + " shows it as #ff0000. An index is a class and must mean the same in all files: save the site's labels"
                + " with one palette, or as grey. (ADG-215)");
    }

    /** Some tools store only the colours that a file uses; decoders pad the palette. */
    @Test
    void takesTheLongestPaletteIfSomeAreCutShort() {
        writeCase("a", TestImages.indexed(2, new int[] {0, 0xFF0000, 0xFF0000, 0xFF0000}, 0, 1, 0, 0));
        writeCase("b", TestImages.indexed(2, new int[] {0, 0xFF0000, 0x00FF00}, 0, 1, 2, 0));

        assertThat(summary(LabelMapping.NONE).labelValues()).containsExactly(0, 1, 2);
    }

    @Test
    void numbersTheColoursOfRgbMasksInAscendingOrder() {
        writeCase("a", rgb(0, 0xFA3253, 0x3DF53D, 0));
        writeCase("b", rgb(0, 0, 0, 0xFFFFFF));
        pairOfGrey("c", 255, 0, 0, 0);
        writeCase("d", rgb(0, 0, 0, 0));

        assertThat(reader().colours()).containsExactly("#3df53d", "#fa3253", "#ffffff");
        assertThat(values(label("a"))).containsExactly(0, 2, 1, 0);
        assertThat(values(label("b"))).containsExactly(0, 0, 0, 3);
        assertThat(values(label("c"))).containsExactly(3, 0, 0, 0);
        assertThat(values(label("d"))).containsExactly(0, 0, 0, 0);
        assertThat(ColourTable.in(root.resolve("mercy"))).isEmpty();
    }

    @Test
    void takesValuesAndNamesFromALabelMapEvenIfTheSiteHasOnlyWhite() {
        writeCase("a", rgb(0, 0xFFFFFF, 0, 0));
        TestImages.text(
                root.resolve("labelmap.txt"),
                "# label:color_rgb:parts:actions",
                "artery:250,50,83::",
                "background:0,0,0::",
                "vein:255,255,255::");

        assertThat(values(label("a"))).containsExactly(0, 2, 0, 0);
        assertThat(reader().colours()).isEmpty();
        assertThat(ColourTable.in(root.resolve("mercy")).orElseThrow().names())
                .isEqualTo(Map.of("background", 0, "artery", 1, "vein", 2));

        writeCase("b", rgb(0, 0xFA3253, 0x010203, 0));
        assertThatThrownBy(() -> values(label("b"))).hasMessageContainingAll("#010203", "ADG-215");
    }

    @Test
    void refusesALabelMapWithAnInvalidOrRepeatedColour() {
        for (String line : List.of("vein:256,0,0::", "vein:1,2,3::")) {
            TestImages.text(root.resolve("labelmap.txt"), "artery:1,2,3::", line);

            assertThatThrownBy(() -> ColourTable.in(root)).hasMessageContainingAll("Line 2", "ADG-215");
        }
    }

    @Test
    void refusesAnAntiAliasedColourMask() {
        writeCase("a", rgb(IntStream.range(0, 64).map(shade -> shade << 18).toArray()));

        assertThatThrownBy(this::reader).hasMessageContainingAll("anti-aliasing", "ADG-215");
    }

    /** Files written by Pillow. The palettes are white, black, grey; and black, maroon, green. */
    @ParameterizedTest
    @CsvSource({
        "bmp, 0 128 0 255, Qk1KAAAAAAAAAEIAAAAoAAAAAgAAAAIAAAABAAgAAAAAAAgAAADEDgAAxA4AAAMAAAADAAAA////AAAAAACAgIAAAQAAAAECAAA=",
        "gif, 0 128 0 255, R0lGODdhAgACAIEAAP///wAAAICAgAAAACwAAAAAAgACAAAIBwADCAgAICAAOw==",
        "bmp, 0 1 2 2, Qk1KAAAAAAAAAEIAAAAoAAAAAgAAAAIAAAABAAgAAAAAAAgAAADEDgAAxA4AAAMAAAADAAAAAAAAAAAAgAAAgAAAAgIAAAABAAA=",
        "gif, 0 1 2 2, R0lGODdhAgACAIEAAAAAAIAAAACAAAAAACwAAAAAAgACAAAIBwABBBAgICAAOw=="
    })
    void readsBmpAndGifWithTheirPalettes(String type, String expected, String base64) throws IOException {
        Path image = root.resolve("mercy/images/a.bmp");
        TestImages.write(image, rgb(0x010203, 0, 0, 0));
        Path label = Files.createDirectories(root.resolve("mercy/labels")).resolve("a." + type);
        Files.write(label, Base64.getDecoder().decode(base64));

        assertThat(values(label))
                .containsExactly(Arrays.stream(expected.split(" "))
                        .mapToInt(Integer::parseInt)
                        .toArray());
        assertThat(ImageFileTest.samples(ImageDecoder.read(image).shown()))
                .containsExactly(1, 0, 0, 0, 2, 0, 0, 0, 3, 0, 0, 0);
    }

    @Test
    void refusesAnAnimatedGifAndABmpOfPackedColours() throws IOException {
        Path gif = root.resolve("a.gif");
        ImageWriter writer = ImageIO.getImageWritersByFormatName("gif").next();
        try (var out = ImageIO.createImageOutputStream(gif.toFile())) {
            writer.setOutput(out);
            writer.prepareWriteSequence(null);
            for (int frame = 0; frame < 2; frame++) {
                writer.writeToSequence(new IIOImage(TestImages.indexed(2, VOC, 0, 1, 0, frame), null, null), null);
            }
            writer.endWriteSequence();
        }
        TestImages.write(root.resolve("a.bmp"), new BufferedImage(2, 2, BufferedImage.TYPE_USHORT_565_RGB));

        assertThatThrownBy(() -> ImageDecoder.read(gif)).hasMessageContainingAll("2 images", "ADG-206");
        assertThatThrownBy(() -> ImageDecoder.read(root.resolve("a.bmp")))
                .hasMessageContainingAll("16 bits per pixel", "ADG-206");
    }

    @ParameterizedTest
    @CsvSource({
        "true, 1 1 0 255 255 0, true",
        "false, 0 255 255 1 1 0, true",
        "false, 1 1 0 255 255 0, true",
        "false, 0 1 255 255 1 0, true",
        "false, 0 255 255 128 128 0, false",
        "true, 0 128 255 255 0 0, false"
    })
    void warnsOfVoidBesideSmallClassNumbers(boolean hasPalette, String row, boolean warns) {
        int[] samples =
                Arrays.stream(row.split(" ")).mapToInt(Integer::parseInt).toArray();
        writeCase(
                "a",
                hasPalette
                        ? TestImages.indexed(6, Arrays.copyOf(VOC, 256), samples)
                        : TestImages.filled(BufferedImage.TYPE_BYTE_GRAY, 6, 1, samples));

        assertThat(summary(LabelMapping.NONE).warnings())
                .filteredOn(warning -> warning.spoilsScores() && warning.text().contains("--label-map 255=ignore"))
                .hasSize(warns ? 1 : 0);
        assertThat(summary(LabelMapping.parse(List.of("255=0"))).warnings())
                .noneMatch(warning -> warning.text().contains("--label-map 255=ignore"));
    }

    @Test
    void refusesAJpeg() {
        TestImages.grey(image("a"), 2, 0, 0, 0, 0);
        Path jpeg = root.resolve("mercy/labels/a.jpg");
        TestImages.grey(jpeg, 2, 0, 0, 255, 255);

        refused("Label " + jpeg
                + " is compressed as a JPEG, which corrupts label values near edges."
                + " Export the labels again as PNG or TIFF. If only JPEGs exist, convert them to grey PNG;"
                + " inspect then prints the thresholds for --label-map. (ADG-215)");
    }

    @Test
    void dropsAnUninformativeAlphaChannel() {
        TestImages.grey(image("a"), 2, 0, 0, 0, 0);
        TestImages.rgba(label("a"), 2, 0, 0, 0, 255, 0, 0, 0, 255, 9, 9, 9, 255, 0, 0, 0, 255);

        assertThat(summary(LabelMapping.NONE).labelValues()).containsExactly(0, 9);
    }

    @Test
    void takesATransparentBackgroundForBackground() {
        TestImages.grey(image("a"), 2, 0, 0, 0, 0);
        TestImages.rgba(label("a"), 2, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255, 255, 255, 0, 0, 0, 0);

        assertThat(summary(LabelMapping.NONE).labelValues()).containsExactly(0, 255);
    }

    @Test
    void refusesMarksInTheAlphaChannelAlone() {
        TestImages.grey(image("a"), 2, 0, 0, 0, 0);
        TestImages.rgba(label("a"), 2, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 255, 0, 0, 0, 0);

        refused("Label " + label("a") + " has its mask only in the alpha channel; its colour is the same everywhere."
                + " Flatten it onto black and save it as grey without alpha. (ADG-215)");
    }

    @Test
    void refusesMarksThatAreHalfTransparent() {
        TestImages.grey(image("a"), 2, 0, 0, 0, 0);
        TestImages.rgba(label("a"), 2, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255, 255, 128, 0, 0, 0, 0);

        refused("Label " + label("a") + " is partly transparent where it has values, so its classes are"
                + " ambiguous. Flatten it onto black and save it as grey without alpha. (ADG-215)");
    }

    @Test
    void takesMasksWithWhiteZeroAsStoredAndReportsIt() {
        TestImages.grey(image("a"), 8, new int[16]);
        TiffBytes.of(2, 8, 1, 0b0100_0000, 0).tag(262, 0).write(root.resolve("mercy/labels/a.tif"));

        DatasetSummary.Site site = summary(LabelMapping.NONE);

        assertThat(site.foreground()).isEqualTo(1.0 / 16);
        assertThat(site.notes()).containsExactly("1 labels are WhiteIsZero TIFFs and are read without inversion");
    }

    @Test
    void appliesTheLabelMapBeforeAssigningClasses() {
        pairOfGrey("a", 0, 255, 7, 9);

        assertThat(summary(LabelMapping.parse(List.of("255=1", "7-9=2"))).labelValues())
                .containsExactly(0, 1, 2);
    }

    @Test
    void mapsManyNumberedObjectsToOneClass() {
        int[] numbers = new int[400];
        Arrays.setAll(numbers, p -> p);
        TestImages.grey(image("a"), 20, new int[400]);
        TestImages.grey16(label("a"), 20, numbers);

        assertThat(summary(LabelMapping.parse(List.of("1-65535=1"))).labelValues())
                .containsExactly(0, 1);
    }

    @Test
    void mapsTheValuesOfOneSiteAlone() {
        pairOfGrey("a", 0, 255, 255, 255);
        TestImages.site(root.resolve("st-mary"), 1);

        DatasetSummary summary =
                DatasetSummary.of(DatasetFolder.open(root).with(LabelMapping.parse(List.of("mercy:255=1"))));

        assertThat(summary.sites())
                .extracting(DatasetSummary.Site::labelValues)
                .containsExactly(List.of(0, 1), List.of(0, 255));
    }

    @Test
    void refusesRulesForASiteThatIsMissing() {
        TestImages.site(root.resolve("mercy"), 1);

        assertThatThrownBy(() -> DatasetFolder.open(root).with(LabelMapping.parse(List.of("merci:255=1"))))
                .hasMessage("The label mapping names the site merci, but " + root + " has only mercy. Use the"
                        + " site's folder name in --label-map. (ADG-218)");
    }

    @Test
    void refusesAnInvalidRule() {
        assertThatThrownBy(() -> LabelMapping.parse(List.of("255:1")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(
                        "\"255:1\" is not a valid --label-map rule; use VALUE=CLASS, such as 255=1, FROM-TO=CLASS for"
                                + " a range, VALUE=ignore, gaps=ignore or CLASS=unlabelled for what is not annotated, and the prefix SITE: for a single site");
    }

    private void writeCase(String name, BufferedImage label) {
        TestImages.grey(image(name), label.getWidth(), new int[label.getWidth() * label.getHeight()]);
        TestImages.write(label(name), label);
    }

    private void pairOfGrey(String name, int... label) {
        TestImages.grey(image(name), 2, new int[4]);
        TestImages.grey(label(name), 2, label);
    }

    private Path image(String name) {
        return root.resolve("mercy/images").resolve(name + ".png");
    }

    private Path label(String name) {
        return root.resolve("mercy/labels").resolve(name + ".png");
    }

    private DatasetSummary.Site summary(LabelMapping mapping) {
        return DatasetSummary.of(DatasetFolder.open(root).with(mapping)).sites().get(0);
    }

    private void refused(String message) {
        assertThatThrownBy(() -> summary(LabelMapping.NONE))
                .isInstanceOf(DatasetException.class)
                .hasMessage(message);
    }

    private static BufferedImage rgb(int... colours) {
        BufferedImage image = new BufferedImage(2, colours.length / 2, BufferedImage.TYPE_INT_RGB);
        image.setRGB(0, 0, 2, colours.length / 2, colours, 0, 2);
        return image;
    }

    private LabelReader reader() {
        return SiteFolder.open(root.resolve("mercy")).labelReader();
    }

    private int[] values(Path label) {
        return ImageFileTest.samples(reader().numbers(ImageDecoder.read(label), label));
    }
}
